package io.kha.internal.model;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Diagnostic;
import io.kha.EtcdMemberStatus;
import io.kha.Health;
import io.kha.Health.State;
import io.kha.HostStatus;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.util.Lists;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Judges a cluster's health by its status and by what the checks have found. */
public final class Verdict {
    /** The id of the check of etcd's members. */
    public static final String ETCD_CHECK = "etcd/health";

    private Verdict() {}

    /** Judges a cluster. A host that has joined is not new, even if its Node is gone. Without an answer of the API, a fault does not show
     * that the rest still serves, so an unknown state stays unknown. */
    public static Health of(ClusterStatus status, Predicate<String> joined, List<Finding> findings) {
        var excused = new HashSet<>(unjoined(status));
        excused.removeIf(joined);
        status.hosts().stream().filter(HostStatus::outForRepair).forEach(host -> excused.add(host.name()));
        boolean asked = hasNodes(status);
        var judged = findings.stream()
                .map(it -> it.diagnostic().isError()
                                && excused.contains(it.diagnostic().host())
                        ? it.as(Kind.DIFFERS)
                        : it)
                .filter(it -> asked || it.is(Kind.DIFFERS) || status.health().state() != State.UNKNOWN);
        return with(status.health(), judged.toList());
    }

    /** Adds what checks have found. A fault counts before what could not be read, and that before a difference. */
    public static Health with(Health live, List<Finding> findings) {
        var state = live.state();
        var reason = live.reason();
        var fault = findings.stream().filter(Finding::isFault).min(Comparator.comparing(Finding::rank));
        if (state != State.DOWN && fault.isPresent()) {
            if (state == State.HEALTHY || state == State.DIFFERS) {
                reason = reason(fault.get().summary(), findings);
            }
            state = State.DEGRADED;
        } else if (state != State.DOWN
                && state != State.DEGRADED
                && findings.stream()
                        .anyMatch(it -> it.is(Kind.UNREAD) && it.diagnostic().isError())) {
            reason = state == State.UNKNOWN ? reason : "kha could not run all checks";
            state = State.UNKNOWN;
        }
        return new Health(
                state,
                live.failuresTolerated(),
                reason,
                live.differs() || findings.stream().anyMatch(it -> it.is(Kind.DIFFERS)));
    }

    /** A fault's headline, with all hosts that have it. */
    private static String reason(Diagnostic fault, List<Finding> findings) {
        var hosts = findings.stream()
                .map(Finding::summary)
                .filter(it -> it.what().equals(fault.what()))
                .flatMap(it -> it.hosts().stream())
                .distinct()
                .toList();
        return fault.headline() + (hosts.isEmpty() ? "" : " (" + Lists.few(hosts) + ")");
    }

    /** Adds a finding for an etcd of two members, which degrades a cluster although nothing has failed. */
    public static List<Finding> withTwoMembers(List<Finding> found, Cluster cluster, ClusterStatus live) {
        int voters = cluster.etcd().existing().map(it -> it.endpoints().size()).orElseGet(voters(live)::size);
        if (voters != 2 || found.stream().anyMatch(it -> it.diagnostic().isError())) {
            return found;
        }
        var what = "etcd has two members, so it stops whenever one of them does";
        var it = Diagnostic.finding(Diagnostic.Severity.WARNING, ETCD_CHECK, "", what, "add a third member");
        return Lists.concat(List.of(new Finding(it)), found);
    }

    /** Whether the API has answered with the list of nodes, which it cannot do without etcd's quorum. */
    public static boolean hasNodes(ClusterStatus status) {
        return status.hosts().stream().anyMatch(host -> host.ready().isPresent());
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
