package io.kha.internal.recipe.foreign;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.adoption.ForeignKubelet;
import io.kha.internal.adoption.NodeFiles;
import io.kha.internal.adoption.ReplacedFlags;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.endpoint.EndpointReached;
import io.kha.internal.recipe.kubeadm.InstallersProxy;
import io.kha.internal.recipe.kubeadm.NodeAdopted;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.Trait;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses work that would not reach the kubelets, or not fit the proxies, that another installer has set up. adopt/node reads for it. */
public final class OtherInstallers {
    private OtherInstallers() {}

    public static List<Diagnostic> problems(Draft plan) {
        var fleet = plan.fleet();
        var steps = plan.steps();
        var problems = new ArrayList<Diagnostic>();
        var converted = steps.stream()
                .filter(step -> NodeAdopted.writes(plan, step, ForeignKubelet.UNIT.path()))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
        var others =
                steps.stream().filter(step -> !converted.contains(step.host())).toList();
        var moved = hosts(fleet, others, Trait.INSTALLS_PROGRAMS, host -> {
            var seen = fleet.seen(host);
            return !new NodeFiles(seen).takesKhasPrograms()
                    && !(Roles.isNode(seen) && new ForeignKubelet(seen).exists());
        });
        if (!moved.isEmpty()) {
            problems.add(Reported.error(
                    fleet,
                    "programs",
                    "kha would install the Kubernetes binaries in /usr/bin, but another installer's systemd unit starts the kubelet on "
                            + moved,
                    Remedies.of("keep ", Remedy.PROGRAMS_PRESENT).or("or first ", NodeFiles.HAND_OVER)));
        }
        hosts(fleet, others, Trait.INSTALLS_PROGRAMS, host -> isUnitReplaced(fleet.seen(host), fleet.cluster()))
                .forEach(host ->
                        Known.orEmpty(() -> lostFlags(fleet.seen(host), fleet)).ifPresent(problems::add));
        var deaf = hosts(fleet, others, Trait.SETS_KUBELET, host -> new NodeFiles(fleet.seen(host)).ignoresKubeadm());
        if (!deaf.isEmpty()) {
            problems.add(Reported.error(
                            fleet,
                            "kubeadm",
                            "the plan gives kubelets new settings, but these kubelets do not read kubeadm's configuration",
                            Remedies.of("first " + NodeFiles.HAND_OVER))
                    .withDetail(": ", deaf.toString()));
        }
        if (EndpointReached.isForeignProxy(fleet.cluster())) {
            proxies(fleet, steps, problems);
        }
        return problems;
    }

    /** A package replaces only its own drop-in, which one in /etc hides. */
    private static boolean isUnitReplaced(Seen seen, Cluster cluster) {
        return KubeletSkew.wasAdopted(seen)
                && Pending.isUpgradable(cluster)
                && !KeptPrograms.on(seen, cluster)
                && (KubernetesFiles.sent(cluster)
                        || !seen.get(ForeignKubelet.DROP_IN).exists());
    }

    /** The adoption has copied what it could to kubeadm's file. A flag that the definition has changed since may go. */
    private static Optional<Diagnostic> lostFlags(Seen seen, Fleet fleet) {
        var names = new ArrayList<>(new ReplacedFlags(seen).names());
        Stream.concat(
                        SettingNotes.wanted(SettingGroup.KUBELET_FLAGS, seen.host(), fleet).stream(),
                        SettingNotes.original(SettingGroup.KUBELET_FLAGS, seen, fleet).orElse(Set.of()).stream())
                .map(SettingLines::name)
                .forEach(names::remove);
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Reported.error(
                        fleet,
                        seen.host().name(),
                        "the plan replaces the kubelet's unit, and the kubelet would lose these arguments",
                        Remedies.of(
                                "move them to KUBELET_EXTRA_ARGS in /etc/default/kubelet or /etc/sysconfig/kubelet, or remove them (",
                                Remedies.inspect(seen.host(), "systemctl cat kubelet"),
                                " shows the unit)"))
                .withDetail(": ", String.join(", ", names)));
    }

    private static void proxies(Fleet fleet, List<PlannedStep> steps, List<Diagnostic> problems) {
        var cluster = fleet.cluster();
        var endpoint = "the endpoint " + cluster.endpoint().hostPort()
                + " is a local proxy on each node, which kha does not manage";
        var without = hosts(
                fleet,
                steps,
                Trait.JOINS,
                host -> ControlPlane.existing(fleet).isPresent()
                        && (cluster.masters().contains(host)
                                || InstallersProxy.of(fleet).isEmpty())
                        && !fleet.seen(host)
                                .get(EndpointReached.connecting(cluster))
                                .ok());
        if (!without.isEmpty()) {
            problems.add(Reported.error(
                    fleet,
                    "endpoint",
                    endpoint + ", and these hosts cannot join without one: " + without,
                    Remedies.of(
                            "first apply the definition with ",
                            Remedy.SET_NODE_PROXY,
                            Remedy.FORGET.on(without).and(Remedy.APPLY).as(" and without these hosts"))));
        }
        var joining =
                hosts(fleet, steps, Trait.JOINS, _ -> InstallersProxy.of(fleet).isPresent());
        if (cluster.kubernetes().minor() < 27 && without.isEmpty() && !joining.isEmpty()) {
            problems.add(
                    Diagnostic.warning(
                            "endpoint",
                            "before Kubernetes 1.27, kubeadm joins through the server in the ConfigMap cluster-info, usually the first master",
                            "if that master is gone, first set another one with `kubectl -n kube-public edit configmap cluster-info`"));
        }
        if (Trait.DELETES_NODES.isAmong(steps)) {
            problems.add(Diagnostic.warning(
                    "endpoint",
                    endpoint + ", so a removed master stays in the proxies' lists",
                    "remove such a master from the proxies' configuration yourself"));
        }
    }

    /** On a node that exists, init and join remove no more than credentials that kubeadm has left. */
    private static boolean onlyCleansUp(PlannedStep step) {
        return Trait.RUNS_KUBEADM.isOf(step.id())
                && step.ops().stream().allMatch(op -> op.kind().equals("remove"));
    }

    /** The nodes with such a step for which a test holds. A recipe without adopt/node has not read what the tests need. */
    private static List<Host> hosts(Fleet fleet, List<PlannedStep> steps, Trait trait, Predicate<Host> test) {
        Set<String> names = steps.stream()
                .filter(step -> trait.isOf(step.id()) && !onlyCleansUp(step))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
        return Where.adoptable(Where::nodes).apply(fleet.cluster()).stream()
                .filter(host -> names.contains(host.name()))
                .filter(host ->
                        Known.orEmpty(() -> Optional.of(test.test(host))).orElse(false))
                .toList();
    }
}
