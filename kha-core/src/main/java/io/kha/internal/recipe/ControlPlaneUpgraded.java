package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.render.UnitProgram;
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
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Upgrades the control plane, one master at a time, before any kubelet: a new kubelet must not meet an old apiserver behind the VIP. */
final class ControlPlaneUpgraded implements MaintenanceStep {
    static final Unfinished UNFINISHED = new Unfinished("control-plane");

    static final Decision NEEDS_ALL = ControlPlane.needsAll("an upgrade");
    private static final Map<String, Kubeadm.Component> PROGRAMS = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "kube-apiserver",
            Kubeadm.Component.APISERVER,
            "kube-controller-manager",
            Kubeadm.Component.CONTROLLER_MANAGER,
            "kube-scheduler",
            Kubeadm.Component.SCHEDULER)));
    private static final List<Read.File> MANIFESTS =
            PROGRAMS.keySet().stream().map(Apiservers::manifest).toList();
    private static final Pattern VERSION = Pattern.compile("(?m)^\\s*image: \\S+/kube-[a-z-]+:v(1\\.[\\w.-]+)$");

    static List<Host> masters(Cluster cluster) {
        return Upgrade.isOffered(cluster) && cluster.binaries().isEmpty() ? cluster.masters() : List.of();
    }

    @Override
    public String id() {
        return "upgrade/control-plane";
    }

    @Override
    public String title() {
        return "the control plane has the definition's version";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(KubeadmRun.nodeReads());
        reads.addAll(MANIFESTS);
        reads.add(UNFINISHED.read());
        return reads;
    }

    /** Whether a master's control plane has another version than the definition. */
    static boolean isDue(Fleet fleet) {
        var masters = fleet.cluster().binaries().isPresent() ? fleet.cluster().masters() : masters(fleet.cluster());
        return fleet.answering(masters).stream()
                .anyMatch(m -> running(fleet.seen(m), fleet.cluster()).isPresent());
    }

    /** The reads for {@link #running}. */
    static List<Read<?>> versionReads() {
        return Stream.of(KubeadmRun.nodeReads(), MANIFESTS, List.of(Read.text(UnitProgram.APISERVER.unitPath())))
                .<Read<?>>flatMap(List::stream)
                .toList();
    }

    /** The version that a master of either kind runs, if that is not the definition's. */
    static Optional<String> running(Seen seen, Cluster cluster) {
        return cluster.binaries().isPresent()
                ? HostUnit.otherVersion(UnitProgram.APISERVER, seen, cluster)
                : otherVersion(seen, cluster);
    }

    /** The version of a master's control plane, if that is not the definition's. */
    private static Optional<String> otherVersion(Seen seen, Cluster cluster) {
        return MANIFESTS.stream()
                .filter(file -> ControlPlane.INIT.marked(seen))
                .flatMap(file -> VERSION.matcher(seen.text(file.path())).results())
                .map(found -> found.group(1))
                .filter(version -> !version.equals(cluster.kubernetes().toString()))
                .findFirst();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var has = otherVersion(seen, cluster);
        var reason = UNFINISHED.or(seen, has.map("the control plane has Kubernetes "::concat));
        if (reason.isEmpty()) {
            return Decision.satisfied();
        }
        var refusal =
                has.flatMap(version -> Upgrade.refusal(seen, fleet, version)).or(() -> refusal(seen, fleet));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var first = ControlPlane.existing(fleet).equals(Optional.of(seen.host()));
        var changed = new ArrayList<Read<?>>(MANIFESTS);
        changed.addAll(KubeadmRenewed.CHANGED);
        changed.add(new Read.Api("/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy")); // written anew

        var before = new ArrayList<>(first ? flagChecks(cluster) : List.<Op>of());
        before.addAll(Apiservers.awaitOthers(seen.host(), fleet));
        var upgrade = Upgrade.kubeadm(cluster, first, ApiLists.disturbedAnd(changed));
        return Decision.change(reason.get(), Apiservers.restart(seen, fleet, UNFINISHED, before, upgrade));
    }

    private static Optional<Decision> refusal(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!ControlPlane.allAnswer(fleet)) {
            return Optional.of(NEEDS_ALL);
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

    static Op flagCheck(String program, Map<String, String> flags, Cluster cluster) {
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
}
