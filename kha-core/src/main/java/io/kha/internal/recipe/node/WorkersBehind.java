package io.kha.internal.recipe.node;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Version;
import io.kha.Wording;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.UnknownRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Workers that miss upgrades. The next apply makes up for what the skew allows; after more, the worker has to join anew. */
public final class WorkersBehind {
    private static final Pattern MINOR = Pattern.compile("v?1\\.(\\d{1,4})\\..*");

    private WorkersBehind() {}

    /** Warns of absent workers that this upgrade leaves too far behind. Uses what other steps have read. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        var absent = cluster.workers().stream()
                .filter(worker -> !fleet.answers(worker))
                .toList();
        var warnings = new ArrayList<Diagnostic>();
        try {
            if (absent.isEmpty() || !Pending.upgrade(fleet)) {
                return List.of();
            }
            var versions = new HashMap<String, String>();
            ApiLists.items(fleet, ApiLists.NODES)
                    .forEach(node ->
                            versions.put(ApiLists.name(node), asText(node.at("/status/nodeInfo/kubeletVersion"))));
            for (var worker : absent) {
                var has = versions.getOrDefault(worker.name(), "").replaceFirst("^v", "");
                if (minor(has)
                        .filter(minor -> minor < KubeletSkew.oldest(cluster.kubernetes()))
                        .isPresent()) {
                    warnings.add(Reported.warning(
                            fleet,
                            worker.name(),
                            "the worker has Kubernetes " + has + ", so after the upgrade to " + cluster.kubernetes()
                                    + " it is too far behind to be upgraded"
                                    + (cluster.binaries().isEmpty()
                                            ? ", and kubeadm refuses to begin while its node exists"
                                            : ""),
                            Remedies.of("bring it back and up to date before this upgrade")
                                    .or(
                                            "or run ",
                                            Remedies.command(List.of(), "kubectl delete node " + worker),
                                            Remedies.manual(" and, when it is back, "),
                                            rejoin(worker, cluster))));
                }
            }
            return List.copyOf(warnings);
        } catch (UnknownRead _) {
            return List.of(); // without the API nothing tells the version of an absent worker
        }
    }

    /** The way for a worker that is too old for the definition's version; empty if it is the same as for the masters. */
    static Optional<Remedies> remedy(Host host, Version has, Fleet fleet) {
        var cluster = fleet.cluster();
        var running = VersionSkew.running(fleet).orElse(has);
        if (has.minor() >= KubeletSkew.oldest(running)
                && has.minor() < Math.min(running.minor(), KubeletSkew.oldest(cluster.kubernetes()))
                && !cluster.holdsVersion(host)
                && Known.orElse(() -> KubeletSkew.wasAdopted(fleet.seen(host)), false)) {
            return Optional.of(Remedies.of("the node keeps the kubelet that it was adopted with. To upgrade it, ")
                    .and(Remedy.SET_VERSION
                            .of(running)
                            .as("first apply the definition with " + running
                                    + " as its version and in `upgradeThrough`"))
                    .orAfter(", ", Remedies.of("or ", Remedy.STAGES).when(Artifacts.followVersion(cluster, has))));
        }
        if (!cluster.workers().contains(host)) {
            return Optional.empty();
        }
        if (has.minor() < KubeletSkew.oldest(running)) {
            return Optional.of(Remedies.of(
                    "the worker has missed an upgrade, and is too far behind to catch up. To join it again, ",
                    rejoin(host, cluster)));
        }
        if (cluster.holdsVersion(host)) {
            return Optional.of(Remedies.of(release(cluster)));
        }
        return Optional.of(Remedy.SET_VERSION
                        .of(running)
                        .as("apply the definition with " + running + " first, which brings the worker up to date"))
                .filter(_ -> has.minor() < running.minor());
    }

    /** The way for a held worker that the definition's version would leave too far behind. */
    public static String release(Cluster cluster) {
        return "Kubernetes " + cluster.kubernetes() + " needs kubelets of 1."
                + KubeletSkew.oldest(cluster.kubernetes()) + " or later, so remove the worker from "
                + Remedy.HOLD.in(cluster) + ", or define an earlier version";
    }

    private static Remedies rejoin(Host worker, Cluster cluster) {
        return cluster.etcdMembers().contains(worker)
                ? Remedies.of(
                        "apply a definition that has the host only in ",
                        Remedy.LEAVING.on(worker),
                        ", which drains and resets it, and then this one")
                : Remedies.of(
                        cluster.wording() == Wording.JAVA ? "apply " : "run ",
                        Remedy.RESET_HOST.of(worker),
                        Remedy.APPLY.as(", which drains and resets it, and then a new plan, which joins it again"));
    }

    private static Optional<Integer> minor(String version) {
        var matcher = MINOR.matcher(version);
        return matcher.matches() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
    }
}
