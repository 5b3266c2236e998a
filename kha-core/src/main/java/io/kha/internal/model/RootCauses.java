package io.kha.internal.model;

import io.kha.Diagnostic.Severity;
import io.kha.Host;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The findings of a report as people read them: root causes first, each symptom under its cause, and equal ones once. Immutable. */
public final class RootCauses {
    /** The place of a plan's warning that names a root cause. It has a space, so it is no host's name. */
    public static final String IN_PLAN = "root cause";

    private final HostPlaceholders placeholders;
    private final List<Finding> classified;
    private final List<String> central;
    private final Map<String, Boolean> dependent;

    /**
     * @param central the masters and etcd's members
     * @param dependent the ids of the checks that look at what runs, and so find consequences; true for those that ask the API
     */
    public RootCauses(List<Finding> classified, List<Host> hosts, List<Host> central, Map<String, Boolean> dependent) {
        this.placeholders = HostPlaceholders.of(hosts);
        this.central = Lists.with(central, Fleet.API).stream().map(Host::name).toList();
        this.dependent = Map.copyOf(dependent);
        this.classified = folded(withUnappliedJudged(classified));
    }

    /** The findings that no other explains, the most urgent first. Those that differ only in their host form a group. */
    public List<List<Finding>> groups() {
        return List.copyOf(Lists.grouped(byUrgency(classified), this::onAnyHost).values());
    }

    /** What only the history shows is an error if errors follow from it. Otherwise it is left out if another finding tells more. */
    private List<Finding> withUnappliedJudged(List<Finding> all) {
        var judged = new ArrayList<Finding>();
        boolean told = all.stream()
                .anyMatch(it -> (it.is(Kind.DIFFERS) && !it.is(Kind.UNAPPLIED))
                        || it.is(Kind.UNBUILT)
                        || it.rank() == Rank.OPERATION);
        for (var finding : all) {
            if (!finding.is(Kind.UNAPPLIED)) {
                judged.add(finding);
                continue;
            }
            var error = finding.map(it -> it.as(Severity.ERROR, it.where()));
            if (all.stream()
                    .anyMatch(it -> isError(it)
                            && explains(error, it)
                            && all.stream().noneMatch(other -> explains(other, it)))) {
                judged.add(error);
            } else if (!told) {
                judged.add(finding);
            }
        }
        return judged;
    }

    /** Makes each symptom a detail of its most urgent cause, without its remedy, because only that of the cause helps. */
    private List<Finding> folded(List<Finding> findings) {
        var rest = new ArrayList<>(findings);
        var later = new ArrayList<>(byUrgency(findings));
        while (!later.isEmpty()) {
            var root = later.removeFirst();
            // What follows from these may be more urgent, but no other remedy helps with it.
            boolean first = root.is(Kind.LOST_FILE) || root.is(Kind.UNAPPLIED);
            var following = rest.stream()
                    .filter(it -> explains(root, it) && (first || later.contains(it)))
                    .toList();
            if (rest.contains(root) && !following.isEmpty()) {
                rest.removeAll(following);
                rest.set(rest.indexOf(root), root.explaining(following));
            }
        }
        return List.copyOf(rest);
    }

    /** The findings in their order, except that the root cause is first. */
    public List<Finding> causesFirst() {
        var ordered = new ArrayList<>(classified);
        byUrgency(classified).stream()
                .limit(1)
                .filter(root -> isError(root) && root.rank() != Rank.NONE)
                .filter(root -> root.rank() != Rank.QUORUM) // the findings ahead of it are its causes
                .forEach(root -> ordered.addFirst(ordered.remove(ordered.indexOf(root))));
        return ordered;
    }

    /** The most urgent error, and the findings of other hosts with the same cause. Empty without an error or without hosts. */
    public List<Finding> mostUrgent() {
        var shown = byUrgency(classified);
        if (placeholders.addresses().isEmpty() || shown.isEmpty() || !isError(shown.getFirst())) {
            return List.of();
        }
        var cause = shown.getFirst().summary().what();
        return shown.stream().filter(it -> it.summary().what().equals(cause)).toList();
    }

    public HostPlaceholders placeholders() {
        return placeholders;
    }

    private List<Finding> byUrgency(List<Finding> findings) {
        return findings.stream()
                .sorted(Comparator.comparingInt(this::urgency).thenComparing(Finding::rank))
                .toList();
    }

    /** What is wrong with the control plane comes before what is wrong with a worker. */
    private int urgency(Finding finding) {
        if (!isError(finding)) {
            return finding.is(Kind.DIFFERS) ? 5 : 4;
        }
        if (finding.rank() != Rank.NONE || finding.is(Kind.NEEDS_QUORUM)) {
            var hosts = finding.summary().hosts();
            return hosts.isEmpty() || !Collections.disjoint(hosts, central) ? 0 : 1;
        }
        return finding.is(Kind.DIFFERS) ? 3 : 2;
    }

    private boolean explains(Finding root, Finding other) {
        var cause = root.summary();
        var rank = other.rank();
        if (root.rank() == Rank.NONE || root.rank() == rank || !isError(root) || other.is(Kind.DIFFERS)) {
            return false;
        }
        boolean stopped = rank == Rank.RUNTIME || rank == Rank.KUBELET;
        boolean follows = stopped || dependent.containsKey(other.diagnostic().check());
        var hosts = other.summary().hosts();
        boolean there = !hosts.isEmpty() && cause.hosts().containsAll(hosts);
        return switch (root.rank()) {
            case OPERATION -> follows && rank != Rank.RUNTIME;
            case QUORUM -> false; // it has taken in its consequences, and what is left may be its cause
            case CLONE -> there;
            case COMPONENT -> there && (other.is(Kind.NEEDS_QUORUM) || other.is(Kind.SYMPTOM));
            // A master that restarts also fails requests about other hosts. A cause that a host shows is more exact.
            case UNFINISHED ->
                follows
                        && (rank == Rank.NONE
                                ? there || !Collections.disjoint(cause.hosts(), central)
                                : there && rank == Rank.COMPONENT && !other.hasOwnCause());
            // Units such as keepalived or an external etcd need no kubelet, so they fail for reasons of their own.
            case SETTING, RUNTIME, KUBELET ->
                there
                        && (stopped
                                || other.is(Kind.SYMPTOM)
                                || dependent.getOrDefault(other.diagnostic().check(), false)
                                || cause.what().equals(other.summary().what()));
            default -> there && follows;
        };
    }

    /** What equal findings of several hosts have in common. */
    private List<Object> onAnyHost(Finding found) {
        var finding = found.diagnostic();
        var host = finding.host();
        return List.of(
                finding.severity(),
                finding.check(),
                host.isEmpty() ? "" : "HOST",
                placeholders.in(finding.what(), host),
                placeholders.in(finding.remedy(), host));
    }

    private static boolean isError(Finding finding) {
        return finding.diagnostic().isError();
    }
}
