package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Problem;
import io.kha.Version;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A node keeps the containerd and runc that an earlier kha chose, so that a new kha alone drains no node. */
final class EarlierRuntime {
    private EarlierRuntime() {}

    /** The version that a host keeps although kha now chooses a newer one. */
    static Optional<Version> kept(RuntimeProject project, Seen seen, Cluster cluster) {
        var sent = SentPrograms.of(seen);
        return sent.differing(project, seen).isEmpty()
                        && !(project == RuntimeProject.RUNC && RuncOnKernel.failsNow(seen))
                ? sent.version(project, seen).filter(has -> project.wasChosen(has, cluster))
                : Optional.empty();
    }

    static List<Problem> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        var warnings = new ArrayList<Problem>();
        for (var project : RuntimeProject.values()) {
            var hosts = new TreeMap<Version, List<String>>();
            for (var host : fleet.answering(ContainerdNeed.hosts(cluster))) {
                Known.orEmpty(() -> kept(project, fleet.seen(host), cluster))
                        .ifPresent(has -> hosts.computeIfAbsent(has, any -> new ArrayList<>())
                                .add(host.name()));
            }
            hosts.forEach((has, names) -> warnings.add(Problem.warning(
                    String.join(", ", names),
                    project + " " + has + " from an earlier kha stays, although kha now chooses "
                            + project.wanted(cluster),
                    "set "
                            + Remedy.DOWNLOAD_VERSION.in(
                                    cluster,
                                    project.toString(),
                                    project.wanted(cluster).toString())
                            + ", which drains one node after the other; or set " + has + " to keep it")));
        }
        return warnings;
    }
}
