package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The place of a check's diagnostic in a report: its kind, its rank as a root cause, and what it explains. A report sorts and folds by
 * these, and never by words.
 *
 * @param cause names what other checks may have met too, and a report tells once; empty for none
 * @param summary the report's first lines if this is the root cause: the hosts, the cause, and what to do first
 * @param consequences details that name what this explains. Programs get them, and people only the count
 * @param explained how many findings and failed checks this explains
 */
public record Finding(
        Diagnostic diagnostic,
        Kind kind,
        String cause,
        Rank rank,
        Diagnostic summary,
        List<String> consequences,
        int explained) {
    public enum Kind {
        NONE,
        /** The cluster only differs from its definition, which says nothing of how well it works. */
        DIFFERS,
        /** A kind of {@link #DIFFERS}: something uses another endpoint than the definition's. */
        OTHER_ENDPOINT,
        /** A kind of {@link #DIFFERS}: the cluster has a version that an apply cannot take back. */
        OLD_DEFINITION,
        /** A kind of {@link #DIFFERS} that only the history shows: an edit that is not applied, or an apply that has not finished. */
        UNAPPLIED,
        /** kha could not read something, which is then neither known to work nor known to fail. */
        UNREAD,
        /** It only says what follows from the failures of its hosts, so any cause on them explains it. */
        SYMPTOM,
        /** The definition has a member that etcd has removed. */
        REMOVED_MEMBER,
        /** The host has no Node. If it has yet to join, nothing else that fails to run there is news. */
        NO_NODE,
        /** The hosts have no cluster yet. */
        UNBUILT,
        /** A certificate has expired that an apply replaces. */
        EXPIRED,
        /** A kind of {@link #EXPIRED} that no renewal mends: a CA has expired. */
        EXPIRED_CA,
        /** A node lacks a file that an apply writes again. */
        LOST_FILE,
        /** No member of etcd is known to take part in a quorum. */
        NO_QUORUM,
        /** An etcd without a quorum would be cause enough. */
        NEEDS_QUORUM
    }

    /** The kinds of root cause, in the order in which to deal with them. */
    public enum Rank {
        /** An unfinished operation, which has stopped things on purpose. */
        OPERATION,
        QUORUM,
        CERTIFICATE,
        SILENT,
        /** The host has another host's files, so no remedy for one of them helps. */
        CLONE,
        DISK,
        /** A file or a setting of the host keeps a component from starting. */
        SETTING,
        RUNTIME,
        KUBELET,
        /** A component of the control plane fails. */
        COMPONENT,
        /** An apply has stopped in the middle of its work on a host. */
        UNFINISHED,
        /** Not known to cause anything else. */
        NONE
    }

    public Finding(Diagnostic diagnostic, Kind kind, String cause) {
        this(diagnostic, kind, cause, Rank.NONE, summaryOf(diagnostic), List.of(), 0);
    }

    public Finding(Diagnostic diagnostic, Kind kind) {
        this(diagnostic, kind, "");
    }

    public Finding(Diagnostic diagnostic) {
        this(diagnostic, Kind.NONE);
    }

    private static Diagnostic summaryOf(Diagnostic it) {
        var hosts = it.host().isEmpty() ? List.<String>of() : List.of(it.host());
        return Diagnostics.of(it.what()).withHosts(hosts).withRemedies(it.remedy(), List.of());
    }

    /** Marks all findings of a check as {@link Kind#DIFFERS}. */
    public static List<Finding> differences(List<Diagnostic> findings) {
        return differences(findings, _ -> true);
    }

    /** Marks some of them. */
    public static List<Finding> differences(List<Diagnostic> findings, Predicate<Diagnostic> which) {
        return findings.stream()
                .map(it -> new Finding(it, which.test(it) ? Kind.DIFFERS : Kind.NONE))
                .toList();
    }

    public boolean is(Kind other) {
        return kind == other
                || (other == Kind.EXPIRED && kind == Kind.EXPIRED_CA)
                || (other == Kind.DIFFERS
                        && List.of(Kind.OTHER_ENDPOINT, Kind.OLD_DEFINITION, Kind.UNAPPLIED)
                                .contains(kind));
    }

    /** The diagnostic's code, or else the one that follows from the kind or the check. */
    public ErrorCode code() {
        return !diagnostic.code().equals(ErrorCode.UNKNOWN)
                ? diagnostic.code()
                : switch (kind) {
                    case DIFFERS, OTHER_ENDPOINT, OLD_DEFINITION, UNAPPLIED -> ErrorCode.DRIFT;
                    case UNBUILT -> ErrorCode.NOT_BUILT;
                    case NO_QUORUM -> ErrorCode.ETCD_QUORUM;
                    default -> ErrorCodes.usual(diagnostic.check());
                };
    }

    /** Changes the diagnostic. A root cause keeps its summary. */
    public Finding map(UnaryOperator<Diagnostic> change) {
        var it = change.apply(diagnostic);
        return new Finding(it, kind, cause, rank, rank == Rank.NONE ? summaryOf(it) : summary, consequences, explained);
    }

    public Finding as(Kind other) {
        return new Finding(diagnostic, other, cause, rank, summary, consequences, explained);
    }

    /** Names the hosts behind a finding about the whole cluster, so that a cause on them explains it. */
    public Finding on(List<String> hosts) {
        return hosts.isEmpty() ? this : root(rank, hosts, summary);
    }

    /** Whether something is known to have failed. */
    public boolean isFault() {
        return diagnostic.isError() && !is(Kind.DIFFERS) && !is(Kind.UNREAD);
    }

    public Finding redacted(UnaryOperator<String> mask) {
        var masked = consequences.stream().map(mask).toList();
        return new Finding(diagnostic.redacted(mask), kind, "", rank, summary.redacted(mask), masked, explained);
    }

    /** The diagnostic as people read it, with its code and its hosts. */
    public Diagnostic shown() {
        var hosts = summary.hosts().stream().filter(host -> !host.equals(Fleet.API.name()));
        return diagnostic.withCode(code()).withHosts(hosts.toList());
    }

    /** The same for programs, with the consequences as details. */
    public Diagnostic listed() {
        var it = shown();
        for (var detail : consequences) {
            it = it.withDetail("; ", detail);
        }
        return it;
    }

    /** Whether the summary's cause is more than a repetition of the diagnostic. */
    public boolean hasOwnCause() {
        return !summary.what().equals(diagnostic.what());
    }

    /** Marks this as a root cause, whose own words are short enough for the top of a report. */
    public Finding root(Rank rank) {
        return root(rank, summary);
    }

    /** The same with shorter words. The summary's only detail, if any, is a line of a log. */
    public Finding root(Rank rank, Diagnostic summary) {
        return root(rank, this.summary.hosts(), summary);
    }

    /** The same for a cause that is on other hosts; none for the whole cluster. */
    public Finding root(Rank rank, List<String> hosts, Diagnostic summary) {
        return new Finding(diagnostic, kind, cause, rank, summary.withHosts(hosts), consequences, explained);
    }

    /** Counts more consequences. The detail names them, unless it is empty. */
    public Finding explaining(int more, String detail) {
        var all = detail.isEmpty() ? consequences : Lists.with(consequences, detail);
        return new Finding(diagnostic, kind, cause, rank, summary, all, explained + more);
    }

    /** Takes in other findings as its consequences. */
    public Finding explaining(List<Finding> following) {
        var found = following.stream()
                .map(Finding::listed)
                .map(it -> it.check() + " (" + (it.host().isEmpty() ? "" : it.host() + ": ") + it.what() + ")")
                .collect(Collectors.joining(", "));
        return explaining(
                following.stream().mapToInt(it -> 1 + it.explained).sum(),
                found.isEmpty() ? "" : "this may also explain what these checks found: " + found);
    }
}
