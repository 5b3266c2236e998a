package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.model.Release;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.node.VersionSkew;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Upgrades the control plane, one master at a time, before any kubelet: a new kubelet must not meet an old apiserver behind the VIP. */
public final class ControlPlaneUpgraded extends NamedStep implements MaintenanceStep, Disruptive {
    private static final Map<String, Kubeadm.Component> PROGRAMS = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "kube-apiserver",
            Kubeadm.Component.APISERVER,
            "kube-controller-manager",
            Kubeadm.Component.CONTROLLER_MANAGER,
            "kube-scheduler",
            Kubeadm.Component.SCHEDULER)));

    public ControlPlaneUpgraded() {
        super("upgrade/control-plane", "the control plane has the definition's version");
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.APISERVER_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(Roles.reads(), Pending.MANIFESTS, List.of(Pending.UPGRADE.read()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var has = Pending.manifestVersion(seen, cluster);
        var reason = Pending.UPGRADE.or(seen, has.map("the control plane has Kubernetes "::concat));
        if (reason.isEmpty()) {
            return Decision.satisfied();
        }
        var refusal = has.flatMap(version -> VersionSkew.refusal(seen, fleet, version))
                .or(() -> refusal(seen, fleet));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var first = ControlPlane.existing(fleet).equals(Optional.of(seen.host()));
        var changed = new ArrayList<Read<?>>(Pending.MANIFESTS);
        changed.addAll(KubeadmRenewed.CHANGED);
        changed.add(new Read.Api("/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy")); // written anew

        var ops = new ArrayList<>(
                first && !seen.get(Pending.UPGRADE.read()).exists() ? flagChecks(cluster) : List.<Op>of());
        var upgrade = kubeadm(cluster, first, ApiLists.disturbedAnd(changed));
        ops.addAll(Components.inTurn(Pending.UPGRADE, List.of(upgrade), seen, fleet));
        return Decision.change(reason.get(), ops);
    }

    private static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!ControlPlane.allAnswer(fleet)) {
            return Optional.of(ControlPlane.UPGRADE_NEEDS_ALL);
        }
        if (KubeletUpgraded.install(seen, fleet).isEmpty()) {
            var programs = KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET));
            if (!programs.equals(cluster.kubernetes().toString())) {
                return Optional.of(Decision.refused(
                        "programs",
                        "the programs are those of Kubernetes " + programs + ", not " + cluster.kubernetes(),
                        "give programs and images of the new version"));
            }
        }
        return Optional.empty();
    }

    /** Only the new programs know all flags and feature gates that they no longer have. */
    private static List<Op> flagChecks(Cluster cluster) {
        var ops = new ArrayList<Op>();
        PROGRAMS.forEach((program, component) -> {
            var flags = new TreeMap<>(cluster.kubeadm().extraArgs(component));
            if (component == Kubeadm.Component.SCHEDULER) { // all programs share their feature gates
                kubeletGates(cluster).forEach(gate -> flags.merge("feature-gates", gate, (a, b) -> a + "," + b));
            }
            if (!flags.isEmpty()) {
                ops.add(flagCheck(program, flags, cluster));
            }
        });
        return ops;
    }

    public static Op flagCheck(String program, Map<String, String> flags, Cluster cluster) {
        return HostScript.of("check-flags", cluster.runtime().toString(), program, "v" + cluster.kubernetes())
                .with(flags.entrySet().stream().map(flag -> "--" + flag).toList())
                .attached(Duration.ofMinutes(10), Map.of());
    }

    private static Stream<String> kubeletGates(Cluster cluster) {
        var flag = Stream.ofNullable(
                cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET).get("feature-gates"));
        return cluster.kubeadm().kubelet().get("featureGates") instanceof Map<?, ?> gates
                ? Stream.concat(
                        flag,
                        gates.entrySet().stream()
                                .map(gate -> gate.getKey() + "=" + gate.getValue())
                                .sorted())
                : flag;
    }

    /** Runs {@code kubeadm upgrade}: {@code apply} on the first master, and {@code node} on all other nodes. */
    static Op kubeadm(Cluster cluster, boolean first, Map<Read<?>, Object> makes) {
        var version = "v" + cluster.kubernetes();
        var argv = new ArrayList<>(first ? List.of("apply", version, "--yes") : List.of("node"));
        argv.add("--certificate-renewal=true"); // not the default of 1.15 and 1.16
        var ignored = new TreeSet<>(cluster.kubeadm().ignorePreflight());
        if (first && !ignored.contains("all")) {
            ignored.add("CreateJob"); // gives a pod 15 seconds, on a worker that may be busy or missing
        }
        if (first || Release.of(cluster).nodeUpgradeHasPreflight()) {
            argv.addAll(Release.of(cluster).preflight(ignored));
        }
        return HostScript.of("upgrade", version, "kubeadm", "upgrade")
                .with(argv)
                .detached(Duration.ofMinutes(25), makes);
    }
}
