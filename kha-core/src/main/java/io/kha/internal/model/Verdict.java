package io.kha.internal.model;

import io.kha.ClusterStatus;
import io.kha.EtcdMemberStatus;
import io.kha.Health;
import io.kha.HostStatus;
import io.kha.internal.step.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Judges a cluster's health by its status and by what the checks have found. */
public final class Verdict {
    private Verdict() {}

    /** A host that has joined is not new, even if its Node is gone. */
    public static Health of(ClusterStatus status, Predicate<String> joined, List<Finding> findings) {
        var excused = new HashSet<>(unjoined(status));
        excused.removeIf(joined);
        status.hosts().stream().filter(HostStatus::outForRepair).forEach(host -> excused.add(host.name()));
        boolean faults = findings.stream()
                .filter(finding -> !finding.is(Finding.Kind.DIFFERS))
                .map(Finding::diagnostic)
                .anyMatch(found -> found.isError() && !excused.contains(found.host()));
        boolean differences = findings.stream().anyMatch(finding -> finding.is(Finding.Kind.DIFFERS));
        return with(status.health(), faults, differences);
    }

    /** Adds what checks have found. A fault is an error that is more than a difference from the definition. */
    public static Health with(Health live, boolean faults, boolean differences) {
        boolean works = live.state() == Health.State.HEALTHY || live.state() == Health.State.DIFFERS;
        return new Health(
                works && faults ? Health.State.DEGRADED : live.state(),
                live.failuresTolerated(),
                live.reason(),
                live.differs() || differences);
    }

    /** The hosts of the definition that are known to have no Node, no apiserver and no vote in etcd. */
    public static Set<String> unjoined(ClusterStatus status) {
        var voters = voters(status).stream().map(EtcdMemberStatus::name).toList();
        return status.hosts().stream()
                .filter(host -> host.ready().isPresent() && host.node().isEmpty())
                .filter(host -> !host.apiserver().orElse(false) && !voters.contains(host.name()))
                .map(HostStatus::name)
                .collect(Collectors.toSet());
    }

    /** The voters of etcd's own list; without that list, the members of the definition. */
    public static List<EtcdMemberStatus> voters(ClusterStatus status) {
        boolean listed =
                status.etcd().stream().anyMatch(member -> member.learner().isPresent());
        return status.etcd().stream()
                .filter(member -> !member.learner().orElse(listed))
                .toList();
    }
}
