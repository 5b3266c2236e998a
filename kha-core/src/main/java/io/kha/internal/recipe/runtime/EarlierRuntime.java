package io.kha.internal.recipe.runtime;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Version;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.step.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The containerd and runc that nodes keep: an earlier kha's choice, so that a new kha alone drains no node, and any newer version. */
final class EarlierRuntime {
    /** What to take for containerd 2.4.2, an earlier choice that is above the default: kha does not downgrade. */
    private static final Version FIXED_2_4 = Version.parse("2.4.4");

    private EarlierRuntime() {}

    /** The version that a host keeps although kha now chooses a newer one. */
    static Optional<Version> kept(RuntimeProject project, Seen seen, Cluster cluster) {
        var sent = SentPrograms.of(seen);
        return sent.differing(project, seen).isEmpty()
                        && !(project == RuntimeProject.RUNC && RuncOnKernel.failsNow(seen))
                ? sent.version(project, seen).filter(has -> project.wasChosen(has, cluster))
                : Optional.empty();
    }

    /** The version that a host keeps although the definition names an older one. */
    private static Optional<Version> newer(RuntimeProject project, Seen seen, Cluster cluster) {
        return cluster.downloads()
                .filter(downloads -> downloads.versions().containsKey(project.toString()))
                .filter(_ -> ContainerdNeed.isFromKha(seen, cluster))
                .flatMap(_ -> SentPrograms.of(seen).version(project, seen))
                .filter(has -> has.compareTo(project.wanted(cluster)) > 0);
    }

    static List<Diagnostic> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        var warnings = new ArrayList<Diagnostic>();
        for (var project : RuntimeProject.values()) {
            var hosts = new TreeMap<Version, List<String>>();
            for (var host : fleet.answering(ContainerdNeed.hosts(cluster))) {
                Known.orEmpty(() -> kept(project, fleet.seen(host), cluster)
                                .or(() -> newer(project, fleet.seen(host), cluster)))
                        .ifPresent(has -> hosts.computeIfAbsent(has, _ -> new ArrayList<>())
                                .add(host.name()));
            }
            hosts.forEach((has, names) -> warnings.add(warning(String.join(", ", names), project, has, fleet)));
        }
        return warnings;
    }

    private static Diagnostic warning(String hosts, RuntimeProject project, Version has, Fleet fleet) {
        var cluster = fleet.cluster();
        var wanted = project.wanted(cluster);
        var above = has.compareTo(wanted) > 0;
        if (above && !project.wasChosen(has, cluster)) {
            return Reported.warning(
                    fleet,
                    hosts,
                    project + " " + has + " stays, because kha does not downgrade it to the definition's " + wanted,
                    Remedies.of(
                                    "set ",
                                    Remedy.DOWNLOAD_VERSION.of(project.toString(), has.toString()),
                                    " or a later version")
                            .orAfter(". ", "To get ", wanted, ", replace the nodes with new hosts"));
        }
        var next = above ? FIXED_2_4 : wanted;
        return Reported.warning(
                fleet,
                hosts,
                project + " " + has + " from an earlier version of kha stays installed, although "
                        + (above ? "it has vulnerabilities that are fixed in " : "kha now defaults to ") + next,
                Remedies.of(
                                "set ",
                                Remedy.DOWNLOAD_VERSION.of(project.toString(), next.toString()),
                                ", which drains one node after the other")
                        .or("or set ", Remedy.DOWNLOAD_VERSION.of(project, has).as(has + " to keep it")));
    }
}
