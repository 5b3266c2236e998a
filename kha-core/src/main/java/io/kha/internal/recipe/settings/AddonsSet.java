package io.kha.internal.recipe.settings;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.adoption.AddonEdits;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.model.ReadyWorkloads;
import io.kha.internal.recipe.base.AddonScripts;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.kubeadm.SettingNotes;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.releases.SystemAddon;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.Patches;
import io.kha.internal.render.SettingGroup;
import io.kha.internal.render.SettingLines;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Rewrite;
import io.kha.internal.step.SecondTry;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives kube-proxy and the cluster's DNS their settings, and puts back their missing objects. The first master does the work, and all masters note it. */
public final class AddonsSet extends SettingsStep implements Reviewer, NamedStep.Restoring {
    private final boolean restoring;

    public AddonsSet() {
        this(false);
    }

    private AddonsSet(boolean restoring) {
        super(
                StepId.SETTINGS_ADDONS,
                "kube-proxy and the DNS have their settings",
                SettingGroup.KUBE_PROXY,
                SettingGroup.DNS);
        this.restoring = restoring;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (mayTakeKubeProxy(seen.host(), fleet.advisory())) {
            return kubeProxyRuns(fleet);
        }
        var settings = super.decide(seen, fleet);
        var reasons = new ArrayList<String>();
        var ops = new ArrayList<Op>();
        for (var addon : SystemAddon.values()) {
            var kinds = missing(addon, seen.host(), fleet);
            if (!kinds.isEmpty()) {
                reasons.add(addon + " lacks its " + String.join(", ", kinds));
                ops.add(AddonScripts.of(script("put-back-addon", seen, Patches.without(fleet.cluster())))
                        .with(Lists.concat(List.of(addon.toString()), kinds))
                        .attached(Duration.ofMinutes(5), ApiLists.EVERYTHING));
            }
        }
        if (settings instanceof Decision.Change change) {
            return Decision.change(
                    String.join("; ", Lists.with(reasons, change.reason())), Lists.concat(ops, change.ops()));
        }
        return ops.isEmpty() || settings instanceof Decision.Refused
                ? settings
                : Decision.change(String.join("; ", reasons), ops);
    }

    /** The kinds of an add-on's objects that a master has to put back. kubeadm makes them in a first build, and a restore keeps the backup's. */
    private List<String> missing(SystemAddon addon, Host master, Fleet fleet) {
        var now = fleet.advisory();
        if (restoring
                || fleet.leavesOut(id(), master)
                || !now.answers(Fleet.API)
                || !ControlPlane.existing(now).equals(Optional.of(master))) {
            return List.of();
        }
        // A plan without the steps on the API does not ask for the objects. An apply asks again after each change.
        return fleet.isApplying()
                        || Known.orElse(
                                () -> now.seen(Fleet.API)
                                                .api(addon.path(addon.workload()))
                                                .status()
                                        < 500,
                                false)
                ? Known.asked(() -> addon.missing(now.seen(Fleet.API), now.cluster()))
                        .orElse(List.of())
                : List.of();
    }

    @Override
    public Step inRestore() {
        return new AddonsSet(true);
    }

    /** Whether the definition lacks a kube-proxy that runs, while no host tells if it belongs there and {@link SettingsRecovered} has to wait. */
    private static boolean mayTakeKubeProxy(Host master, Fleet now) {
        return !now.cluster().serviceProxy().isKubeProxy()
                && Roles.isMaster(now.seen(master))
                && SettingNotes.inForce(SettingGroup.KUBE_PROXY, now.seen(master), now)
                        .isEmpty()
                && (!ControlPlane.allAnswer(now) || Pending.upgrade(now))
                && now.answers(Fleet.API)
                && ApiLists.object(now, AddonScripts.KUBE_PROXY).isPresent();
    }

    @Override
    Optional<Decision> refusal(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return switched(seen, fleet).or(() -> silentNode(fleet));
    }

    /** Pods lose their connections when another program takes the Services over, so the definition only follows what the user has done. */
    private static Optional<Decision> switched(Seen seen, Fleet fleet) {
        var wanted = fleet.cluster().serviceProxy().isKubeProxy();
        var had = SettingNotes.inForce(SettingGroup.KUBE_PROXY, seen, fleet)
                .map(lines -> !lines.contains(SettingLines.NO_KUBE_PROXY))
                .orElse(wanted);
        if (had == wanted || ApiLists.object(fleet, AddonScripts.KUBE_PROXY).isPresent() == wanted) {
            return Optional.empty();
        }
        return Optional.of(
                wanted
                        ? Retry.after(
                                Decision.refused(
                                        "serviceProxy",
                                        "the cluster runs without kube-proxy, and kha does not install it in a running cluster",
                                        "keep serviceProxy none; or install the DaemonSet kube-proxy yourself, then plan again"))
                        : kubeProxyRuns(fleet));
    }

    private static Optional<Decision> silentNode(Fleet fleet) {
        return Where.nodes(fleet.cluster()).stream()
                .filter(node -> fleet.cluster().serviceProxy().isKubeProxy() && !fleet.answers(node))
                .filter(node -> !fleet.cluster().outForRepair().contains(node)
                        || !ReadyWorkloads.isReady(Repairs.node(node, fleet)))
                .findFirst()
                .map(node -> Repairs.postponement("the restart of kube-proxy needs all nodes", List.of(node), fleet));
    }

    @Override
    List<Op> before(List<SettingGroup> due, Seen seen, Fleet fleet) {
        if (!due.contains(SettingGroup.KUBE_PROXY)) {
            return List.of();
        }
        return Lists.concat(
                checkFields("KubeProxyConfiguration", fleet.cluster().kubeadm().kubeProxy(), seen, fleet),
                sets(SettingGroup.KUBE_PROXY, seen, fleet) ? new KubeProxyEdits(seen, fleet).record() : List.of());
    }

    @Override
    List<Op> work(List<SettingGroup> due, Seen seen, Fleet fleet) {
        return due.stream()
                .filter(group -> sets(group, seen, fleet))
                .<Op>map(group -> group == SettingGroup.KUBE_PROXY
                        ? kubeProxy(seen, fleet)
                        : run(AddonScripts.of(script("set-dns", seen, Patches.without(fleet.cluster()))), fleet))
                .toList();
    }

    private static boolean sets(SettingGroup group, Seen master, Fleet fleet) {
        return ControlPlane.existing(fleet).equals(Optional.of(master.host()))
                && (group != SettingGroup.KUBE_PROXY
                        || fleet.cluster().serviceProxy().isKubeProxy());
    }

    /** After an interruption the ConfigMap may have any fields, so a second try writes more than the address. */
    private static Op kubeProxy(Seen seen, Fleet fleet) {
        var edits = new KubeProxyEdits(seen, fleet);
        var script =
                AddonScripts.rolling(script("set-kube-proxy", seen, Patches.without(edits.keptIn(fleet.cluster()))));
        var address = run(script, fleet, AddonScripts.ONLY_ADDRESS);
        if (edits.isResumed()) {
            return new SecondTry(address).on(run(script, fleet));
        }
        return edits.changed().equals(List.of("controlPlaneEndpoint")) ? address : run(script, fleet);
    }

    private static Op.Exec run(HostScript script, Fleet fleet, String... arguments) {
        var minutes = 5L + Where.nodes(fleet.cluster()).size();
        return script.awaiting(Awaiting.API)
                .with(List.of(String.valueOf(minutes)))
                .with(List.of(arguments))
                .detached(Duration.ofMinutes(minutes + 10), ApiLists.disturbedAnd(AddonScripts.CHANGED));
    }

    @Override
    public Review review() {
        return new Review(Topic.ADDONS, AddonsSet::warnings);
    }

    /** Names what the user has changed in kube-proxy's DaemonSet, if kubeadm is about to write it anew. Reads nothing itself. */
    private static List<Diagnostic> warnings(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        if (Release.of(cluster).printsAddons()
                || !cluster.serviceProxy().isKubeProxy()
                || plan.steps().stream()
                        .filter(StepId.SETTINGS_ADDONS::is)
                        .flatMap(step -> step.ops().stream())
                        .noneMatch(op -> Rewrite.of(op).equals(Optional.of(Rewrite.SET_KUBE_PROXY))
                                && !Rewrite.arguments(op).contains(AddonScripts.ONLY_ADDRESS))) {
            return List.of();
        }
        var rewrites = "kubeadm " + cluster.kubernetes()
                + " rewrites the DaemonSet with the settings, and reverts your changes to ";
        var remedy =
                "save them with `kubectl -n kube-system get DaemonSet kube-proxy -o yaml`, and make them again after the apply";
        try {
            return ApiLists.object(fleet, AddonScripts.KUBE_PROXY)
                    .map(daemonSet -> AddonEdits.of(daemonSet, Optional.empty(), Release.of(cluster)))
                    .filter(lost -> !lost.isEmpty())
                    .stream()
                    .map(lost -> Diagnostic.warning("kube-proxy", rewrites + String.join(", ", lost), remedy))
                    .toList();
        } catch (UnknownRead _) {
            return List.of(Diagnostic.warning("kube-proxy", rewrites + "it, if there are any", remedy));
        }
    }

    private static Decision kubeProxyRuns(Fleet fleet) {
        return Reported.refused(
                fleet,
                "serviceProxy",
                "the cluster runs kube-proxy, and kha does not remove it from a running cluster, because that breaks connections",
                Remedies.of("remove serviceProxy", Remedies.remove("serviceProxy"))
                        .or(Remedies.manual(
                                "or turn on the CNI plugin's kube-proxy replacement as its manual says, run "))
                        .and(Remedies.command(List.of(), "kubectl -n kube-system delete daemonset kube-proxy"))
                        .and(", then ", Remedy.RETRY));
    }
}
