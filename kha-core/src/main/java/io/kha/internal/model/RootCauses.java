package io.kha.internal.model;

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
import java.util.stream.IntStream;

/** The findings of a report as people read them: root causes first, consequences counted, and equal ones once. Immutable. */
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
        this.classified = withLostFilesOnce(classified);
    }

    /** The findings that no other explains, the most urgent first. Those that differ only in their host form a group. */
    public List<List<Finding>> groups() {
        return List.copyOf(Lists.grouped(folded(causesFirst()), this::onAnyHost).values());
    }

    /** Makes what follows from a lost file a detail of that finding, because no other remedy would help. */
    private List<Finding> withLostFilesOnce(List<Finding> classified) {
        var rest = new ArrayList<>(classified);
        for (var lost : classified.stream().filter(it -> it.is(Kind.LOST_FILE)).toList()) {
            var following = rest.stream().filter(it -> explains(lost, it)).toList();
            rest.removeAll(following);
            rest.set(rest.indexOf(lost), lost.explaining(following));
        }
        return List.copyOf(rest);
    }

    /** The findings in their order, except that the root cause is first, and every cause is ahead of the findings that it explains. */
    public List<Finding> causesFirst() {
        var ordered = new ArrayList<>(classified);
        var roots = folded(classified);
        roots.stream()
                .limit(1)
                .filter(root -> isError(root) && root.rank() != Rank.NONE)
                .filter(root -> root.rank() != Rank.QUORUM) // the findings ahead of it are its causes
                .forEach(root -> ordered.addFirst(ordered.remove(indexOf(root, ordered))));
        for (var root : roots) {
            int at = indexOf(root, ordered);
            IntStream.range(0, at)
                    .filter(earlier -> explains(root, ordered.get(earlier)))
                    .findFirst()
                    .ifPresent(earlier -> ordered.add(earlier, ordered.remove(at)));
        }
        return ordered;
    }

    /** A root differs from the listed finding by its count of consequences. */
    private static int indexOf(Finding root, List<Finding> all) {
        return all.stream().map(Finding::listed).toList().indexOf(root.listed());
    }

    /** The most urgent error, and the findings of other hosts with the same cause. Empty without an error or without hosts. */
    public List<Finding> mostUrgent() {
        var shown = folded(causesFirst());
        if (placeholders.addresses().isEmpty() || shown.isEmpty() || !isError(shown.getFirst())) {
            return List.of();
        }
        var cause = shown.getFirst().summary().what();
        return shown.stream().filter(it -> it.summary().what().equals(cause)).toList();
    }

    public HostPlaceholders placeholders() {
        return placeholders;
    }

    private List<Finding> folded(List<Finding> findings) {
        var ordered = findings.stream()
                .sorted(Comparator.comparingInt(this::urgency).thenComparing(Finding::rank))
                .toList();
        var shown = new ArrayList<Finding>();
        for (var finding : ordered) {
            IntStream.range(0, shown.size())
                    .filter(at -> explains(shown.get(at), finding))
                    .findFirst()
                    .ifPresentOrElse(
                            at -> shown.set(at, shown.get(at).explaining(1 + finding.explained(), "")),
                            () -> shown.add(finding));
        }
        return shown;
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
            case COMPONENT -> there && other.is(Kind.NEEDS_QUORUM);
            // Units such as keepalived or an external etcd need no kubelet, so they fail for reasons of their own.
            case SETTING, RUNTIME, KUBELET ->
                there
                        && (stopped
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
