package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.Programs;
import io.kha.Version;
import io.kha.internal.model.Release;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The rules for going from one version of Kubernetes to another, and kubeadm's part in it. */
final class Upgrade {
    private Upgrade() {}

    /** Whether kha upgrades such a cluster: only with programs that kha brings. */
    static boolean isOffered(Cluster cluster) {
        return Release.of(cluster).isMaintained() && !(cluster.programs() instanceof Programs.Present);
    }

    /** Refuses to bring a node from the version that it has to the definition's; empty if that is a valid upgrade. */
    static Optional<Decision> refusal(Seen seen, Fleet fleet, String has) {
        var cluster = fleet.cluster();
        var to = cluster.kubernetes();
        var name = seen.host().name();
        if (!has.matches("1\\.\\d{1,4}\\.\\d{1,4}(-[\\w.-]+)?") || has.equals(to.toString())) {
            return Optional.of(
                    Decision.refused(
                            name,
                            "the host is already a node, and its kubelet differs from the one kha would install",
                            "give the programs that the nodes have; for an upgrade, set the new programs' version in the definition"));
        }
        var from = Version.parse(has);
        var what = "the node has Kubernetes " + from + ", not " + to;
        if (from.compareTo(to) > 0) {
            return Optional.of(
                    Decision.refused(name, what, "define " + from + " or a later version; Kubernetes has no way back"));
        }
        if (!new Release(from).isMaintained()) {
            return Optional.of(Decision.refused(name, what, "define " + from + "; kha upgrades clusters from 1.15 on"));
        }
        if (to.minor() > from.minor() + 1) {
            return Optional.of(Decision.refused(
                    name,
                    what,
                    WorkersBehind.remedy(seen.host(), from, fleet)
                            .orElse("upgrade to 1." + (from.minor() + 1)
                                    + " first; Kubernetes cannot skip a minor version")));
        }
        var removed = Release.of(cluster).removedFlags(Kubeadm.Component.KUBELET).stream()
                .filter(cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET)::containsKey)
                .toList();
        if (!removed.isEmpty()) {
            return Optional.of(Decision.refused(
                    name,
                    "the kubelet " + to + " does not start with these flags: " + String.join(", ", removed),
                    "remove them from the definition's extraArgs, and apply that with " + from + " first"));
        }
        return NodeRequirements.ofVersion(seen, cluster)
                .or(() -> cluster.runtime().engine() == Engine.DOCKER
                        ? Optional.empty()
                        : RuntimeCheck.version(seen, cluster));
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
