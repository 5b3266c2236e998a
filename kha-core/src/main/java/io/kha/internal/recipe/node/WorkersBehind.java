package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Problem;
import io.kha.Version;
import io.kha.Wording;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Workers that miss upgrades. One minor version is made up for by the next apply; after more, the worker has to join anew. */
public final class WorkersBehind {
    private static final Pattern MINOR = Pattern.compile("v?1\\.(\\d{1,4})\\..*");

    private WorkersBehind() {}

    /** Warns of absent workers that this upgrade leaves too far behind. Uses what other steps have read. */
    public static List<Problem> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        var absent = cluster.workers().stream()
                .filter(worker -> !fleet.answers(worker))
                .toList();
        var warnings = new ArrayList<Problem>();
        try {
            if (absent.isEmpty() || !Pending.upgrade(fleet)) {
                return List.of();
            }
            var versions = new HashMap<String, String>();
            ApiLists.items(fleet, ApiLists.NODES)
                    .forEach(node -> versions.put(
                            ApiLists.name(node),
                            node.at("/status/nodeInfo/kubeletVersion").asText()));
            for (var worker : absent) {
                var has = versions.getOrDefault(worker.name(), "").replaceFirst("^v", "");
                if (minor(has)
                        .filter(minor -> minor + 1 < cluster.kubernetes().minor())
                        .isPresent()) {
                    warnings.add(Problem.warning(
                            worker.name(),
                            "the worker has Kubernetes " + has + ", so after the upgrade to " + cluster.kubernetes()
                                    + " it is more than one minor version behind and cannot be upgraded",
                            "bring it back and up to date before this upgrade; or, when it is back, "
                                    + rejoin(worker, cluster)));
                }
            }
            return warnings;
        } catch (UnknownRead u) {
            return List.of(); // without the API nothing tells the version of an absent worker
        }
    }

    /** The way for a worker whose next minor version the control plane has passed; empty if it can still be upgraded. */
    static Optional<String> remedy(Host host, Version has, Fleet fleet) {
        var cluster = fleet.cluster();
        var passed = cluster.workers().contains(host)
                && Apiservers.existing(fleet).stream()
                        .map(master -> Pending.runningVersion(fleet.seen(master), cluster)
                                .orElse(cluster.kubernetes().toString()))
                        .flatMap(version -> minor(version).stream())
                        .anyMatch(minor -> minor > has.minor() + 1);
        return passed
                ? Optional.of("the worker has missed an upgrade, and Kubernetes cannot skip a minor version; "
                        + rejoin(host, cluster))
                : Optional.empty();
    }

    private static String rejoin(Host worker, Cluster cluster) {
        return cluster.etcdMembers().contains(worker)
                ? "apply a definition that has the host only in " + Remedy.LEAVING.in(cluster)
                        + ", which drains and resets it, and then this one"
                : (cluster.wording() == Wording.JAVA ? "apply " : "run ") + Remedy.RESET_HOST.in(cluster, worker)
                        + ", which drains and resets it, and then a new plan, which joins it again";
    }

    private static Optional<Integer> minor(String version) {
        var matcher = MINOR.matcher(version);
        return matcher.matches() ? Optional.of(Integer.valueOf(matcher.group(1))) : Optional.empty();
    }
}
