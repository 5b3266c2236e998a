package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.Unrepaired;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.node.NodeFilesWhole;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.ContainerdConfig;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Keeps work that needs running nodes from being planned on nodes that have lost their files. */
public final class FilesFirst {
    private static final Unrepaired LOST =
            (host, fleet) -> Known.asked(() -> lost(fleet.advisory().seen(host), fleet.cluster()))
                    .orElse(List.of());

    /** A renewal restarts the control plane, which would not come back without a certificate or a kubeconfig either. */
    public static final Unrepaired FOR_RENEWAL = (host, fleet) -> Lists.concat(
            LOST.files(host, fleet),
            Known.orElse(() -> lostCredentials(host, fleet.advisory()), List.<String>of()),
            lostRuntimeConfig(host, fleet),
            Known.orElse(() -> lostUnit(fleet.advisory().seen(host), fleet.cluster()), List.<String>of()));

    private FilesFirst() {}

    /** The key of an external CA is on no master, and is not lost. */
    private static List<String> lostCredentials(Host host, Fleet fleet) {
        var seen = fleet.seen(host);
        return NodeFile.of(seen, fleet.cluster()).stream()
                .filter(file -> switch (file.kind()) {
                    case CERTIFICATE, KUBECONFIG -> true;
                    case KUBELET, MANIFEST ->
                        List.of(NodeFile.CA, NodeFile.FLAGS).contains(file.path());
                    case SHARED ->
                        fleet.answering(fleet.cluster().masters()).stream()
                                .anyMatch(it -> !isLost(file.path(), LostFiles.listed(fleet.seen(it), "whole")));
                })
                .filter(file -> !file.isOnlyForKubeadm())
                .map(NodeFile::path)
                .filter(path -> isLost(path, LostFiles.listed(seen, "whole")))
                .toList();
    }

    private static boolean isLost(String path, List<String> whole) {
        return !whole.contains(path) && !whole.contains(Notes.BEFORE_KUBEADM + path);
    }

    /** A renewal goes around such nodes, as long as most masters can serve. What is due there is postponed. */
    public static List<Diagnostic> ofRenewal(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        var masters = fleet.cluster().masters();
        var stopped = fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(host -> FOR_RENEWAL.stops(host, fleet))
                .toList();
        boolean serves = 2 * stopped.stream().filter(masters::contains).count() < masters.size();
        var disks = masters.stream()
                .filter(it -> !stopped.isEmpty() && DiskFault.isOn(it, fleet))
                .map(Host::name)
                .toList();
        var first = Remedies.of(Remedy.REPAIR_DISK.on(disks), " of ", Lists.few(disks), ", then ");
        return stopped.stream()
                .map(host -> {
                    var what = host.name() + " lacks " + Lists.few(FOR_RENEWAL.files(host, fleet))
                            + ", so the renewal of its certificates cannot be completed";
                    var remedy = Remedies.of(
                            first.when(!disks.isEmpty()),
                            "apply ",
                            Remedy.NEW_PLAN,
                            ", which writes lost files and renews certificates, even expired ones");
                    return serves && isRenewalDue(host, plan)
                            ? plan.skipped(what, remedy)
                            : problem(!serves, host, what, remedy, fleet);
                })
                .toList();
    }

    private static Diagnostic problem(boolean refuses, Host host, String what, Remedies remedy, Fleet fleet) {
        return refuses
                ? Reported.error(fleet, host.name(), what, remedy)
                : Reported.warning(fleet, host.name(), what, remedy);
    }

    /** Asks the steps as if the node had its files. A certificate that this plan issues is not read without a restart either. */
    private static boolean isRenewalDue(Host host, Reviewer.Draft plan) {
        var fleet = plan.fleet();
        return plan.steps().stream()
                        .anyMatch(step -> StepId.RENEW_CERTIFICATES.is(step)
                                && step.host().equals(host.name()))
                || plan.recipe().placements().stream()
                        .flatMap(it -> Stream.ofNullable(
                                it.step() instanceof Unrepaired.Skipping own ? own.inRenewal(Unrepaired.NONE) : null))
                        .anyMatch(step -> !Known.orElse(
                                () -> step.decide(fleet.seen(host), fleet) instanceof Decision.Satisfied, false));
    }

    public static List<Diagnostic> review(Reviewer.Draft plan) {
        var fleet = plan.fleet();
        var steps = plan.recipe().placements().stream().map(Placement::step).toList();
        var problems = new ArrayList<Diagnostic>();
        // Resets and restores need no running nodes.
        if (Lists.only(NodeFilesWhole.class, steps).isEmpty() || Trait.ENDS_RESTORE.isIn(plan.recipe())) {
            return problems;
        }
        boolean repairs = !Lists.only(FilesRewritten.class, steps).isEmpty();
        for (var host : fleet.answering(Where.nodes(fleet.cluster()))) {
            var lost =
                    (repairs && !fleet.cluster().etcdMembers().contains(host) ? LOST : FOR_RENEWAL).files(host, fleet);
            if (lost.isEmpty()) {
                continue;
            }
            boolean master = fleet.cluster().masters().contains(host);
            var what = host.name() + " lacks " + Lists.few(lost);
            if (!repairs) {
                var remedy = Remedies.of("first apply ", Remedy.NEW_PLAN, ", which writes lost files");
                problems.add(Reported.error(fleet, host.name(), what, remedy));
                continue;
            }
            var stopsApi = Stream.of(Apiservers.MANIFEST.path(), NodeFile.CONFIG, Roles.KUBELET.path())
                    .anyMatch(lost::contains);
            if (stopsApi && Known.orElse(() -> Pending.upgrade(fleet) && !Pending.hasBegun(fleet), false)) {
                problems.add(problem(
                        master,
                        host,
                        "the node lacks " + Lists.few(lost),
                        Remedies.of(
                                        VersionSkew.running(fleet)
                                                .map(Remedy.SET_VERSION::of)
                                                .orElse(Remedies.NONE),
                                        Remedy.APPLY)
                                .as(
                                        "first apply the definition with the version that is running, which recreates lost files"),
                        fleet));
            }
            var kubeconfig = lost.contains(Roles.KUBELET.path());
            plan.steps().stream()
                    .filter(step -> Trait.NEEDS_NODE_FILES.isOf(step.id())
                            || (kubeconfig
                                    && (StepId.DRAINS_PACED.is(step)
                                            || !HostScript.subjects(
                                                            "drain", plan.ops().apply(step))
                                                    .isEmpty())))
                    .forEach(step -> plan.postpone(
                            step.id(),
                            what + ", which this plan writes first",
                            Remedies.of("then apply ", Remedy.NEW_PLAN)));
        }
        return problems;
    }

    private static List<String> lostRuntimeConfig(Host host, Fleet fleet) {
        var seen = fleet.advisory().seen(host);
        return Known.asked(() -> ConfigsRewritten.lacksContainerd(seen, fleet.cluster()))
                        .orElse(false)
                ? List.of(ContainerdConfig.PATH)
                : List.of();
    }

    /** A unit whose file is gone is neither enabled nor disabled, and cannot be restarted. */
    private static List<String> lostUnit(Seen seen, Cluster cluster) {
        boolean sent = KubernetesFiles.sent(cluster) && NodeFile.areKnown(cluster) && Roles.isNode(seen);
        return sent && seen.unit(Names.KUBELET).enabled().isEmpty() ? List.of(KubernetesFiles.UNIT) : List.of();
    }

    /** The files without which a program does not run, except those that come back from the copy of an interrupted kubeadm. */
    private static List<String> lost(Seen seen, Cluster cluster) {
        var paths = NodeFile.of(seen, cluster).stream()
                .filter(file ->
                        file.kind() == NodeFile.Kind.MANIFEST || file.path().equals(NodeFile.CONFIG))
                .map(NodeFile::path)
                .toList();
        var whole = paths.isEmpty() ? List.<String>of() : LostFiles.listed(seen, "whole");
        if (!whole.contains(NodeFile.CLIENT)) {
            return List.of();
        }
        return Lists.with(paths, Roles.KUBELET.path()).stream()
                .filter(path -> isLost(path, whole))
                .toList();
    }
}
