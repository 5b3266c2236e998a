package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Wording;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Brief.Cause;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.util.Shown;
import io.kha.step.Fleet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A finding with what a report has to know to put it under its cause, so that nothing depends on its words.
 *
 * @param cause names what other checks may have met too, and a report tells once; empty for none
 */
public record Symptom(Diagnostic finding, Sign sign, String cause, Brief brief) {
    public enum Sign {
        NONE,
        /** The cluster only differs from its definition, which says nothing of how well it works. */
        DIFFERS,
        /** A kind of {@link #DIFFERS}: something uses another endpoint than the definition's. */
        OTHER_ENDPOINT,
        /** A kind of {@link #DIFFERS}: the cluster has a version that an apply cannot take back. */
        OLD_DEFINITION,
        /** The definition has a member that etcd has removed. */
        REMOVED_MEMBER,
        /** The host has no Node. If it has yet to join, nothing else that fails to run there is news. */
        NO_NODE,
        /** The hosts have no cluster yet. */
        UNBUILT,
        /** A certificate has expired that an apply replaces. */
        EXPIRED,
        /** A node lacks a file that an apply writes again. */
        LOST_FILE,
        /** No member of etcd is known to take part in a quorum. */
        NO_QUORUM,
        /** An etcd without a quorum would be cause enough. */
        NEEDS_QUORUM
    }

    public Symptom(Diagnostic finding, Sign sign, String cause) {
        this(finding, sign, cause, Brief.of(finding));
    }

    public Symptom(Diagnostic finding) {
        this(finding, Sign.NONE);
    }

    public Symptom(Diagnostic finding, Sign sign) {
        this(finding, sign, "");
    }

    /** Marks all findings of a check as {@link Sign#DIFFERS}. */
    public static List<Symptom> differences(List<Diagnostic> findings) {
        return differences(findings, _ -> true);
    }

    /** Marks some of them. */
    public static List<Symptom> differences(List<Diagnostic> findings, Predicate<Diagnostic> which) {
        return findings.stream()
                .map(it -> new Symptom(it, which.test(it) ? Sign.DIFFERS : Sign.NONE))
                .toList();
    }

    public List<Fix> remedies() {
        return finding.remedies();
    }

    public boolean is(Sign other) {
        return sign == other || ((sign == Sign.OTHER_ENDPOINT || sign == Sign.OLD_DEFINITION) && other == Sign.DIFFERS);
    }

    /** The finding's code, or else the one that follows from the sign or the check. */
    public ErrorCode code() {
        return !finding.code().equals(ErrorCode.UNKNOWN)
                ? finding.code()
                : switch (sign) {
                    case DIFFERS, OTHER_ENDPOINT, OLD_DEFINITION -> ErrorCode.DRIFT;
                    case UNBUILT -> ErrorCode.NOT_BUILT;
                    case NO_QUORUM -> ErrorCode.ETCD_QUORUM;
                    default -> ErrorCodes.usual(finding.check());
                };
    }

    public Symptom coded(ErrorCode other) {
        return new Symptom(finding.withCode(other), sign, cause, brief);
    }

    /** The symptom with this headline and these details. */
    public Symptom stating(Diagnostic what) {
        return reworded(worded(finding, what));
    }

    /** Adds a detail about consequences, which the {@link Brief} only counts. */
    public Symptom adding(String separator, String detail) {
        return new Symptom(finding.withDetail(separator, detail), sign, cause, brief);
    }

    /** The symptom with this help in place of its finding's remedy. */
    public Symptom helped(Remedies remedy, Wording wording) {
        return reworded(remedy.to(finding, wording));
    }

    /** The symptom with the words and remedies of a diagnostic. */
    public Symptom with(Diagnostic it) {
        return reworded(worded(finding, it).withRemedies(it.remedy(), it.remedies()));
    }

    /** The problem with the headline and details of another. */
    public static Diagnostic worded(Diagnostic problem, Diagnostic words) {
        return problem.withText(words.what(), words.headline(), words.details());
    }

    private Symptom reworded(Diagnostic it) {
        var fresh = brief.equals(Brief.of(finding)) ? Brief.of(it) : brief;
        boolean same = worded(finding, it).equals(finding);
        return new Symptom(it, sign, cause, same ? fresh : fresh.detailed(it));
    }

    /** The symptom as a report keeps it. */
    public Symptom redacted(UnaryOperator<String> mask) {
        return new Symptom(finding.redacted(mask), sign, "", brief.redacted(text -> Shown.visible(mask.apply(text))));
    }

    /** The finding as a report lists it, with its code and its hosts. */
    public Diagnostic diagnostic() {
        return finding.withCode(code())
                .withHosts(brief.hosts().stream()
                        .filter(host -> !host.equals(Fleet.API.name()))
                        .toList());
    }

    /** Marks this as a root cause, whose own words are short enough for the top of a report. */
    public Symptom root(Rank rank) {
        return root(rank, brief.cause(), brief.next());
    }

    public Symptom root(Rank rank, Cause what, String next) {
        return root(rank, brief.hosts(), what, next, List.of());
    }

    public Symptom root(Rank rank, String what, String next) {
        return root(rank, brief.hosts(), what, next);
    }

    public Symptom root(Rank rank, List<String> hosts, String what, String next) {
        return root(rank, hosts, new Cause(what, ""), next, List.of());
    }

    public Symptom root(Rank rank, List<String> hosts, String what, Remedies next, Wording wording) {
        return root(rank, hosts, new Cause(what, ""), next, wording);
    }

    public Symptom root(Rank rank, List<String> hosts, Cause what, Remedies next, Wording wording) {
        return root(rank, hosts, what, next.text(wording), next.fixes(wording));
    }

    private Symptom root(Rank rank, List<String> hosts, Cause what, String next, List<Fix> fixes) {
        return new Symptom(
                finding, sign, cause, new Brief(rank, hosts, what, next, fixes, brief.found(), brief.consequences()));
    }

    /** Counts more consequences. */
    public Symptom explaining(int more) {
        return new Symptom(finding, sign, cause, brief.explaining(more));
    }

    /** Takes in other findings as its consequences. */
    public Symptom explaining(List<Symptom> following) {
        var found = following.stream()
                .map(Symptom::finding)
                .map(it -> it.check() + " (" + (it.host().isEmpty() ? "" : it.host() + ": ") + it.what() + ")")
                .collect(Collectors.joining(", "));
        return following.isEmpty()
                ? this
                : adding("; ", "this may also explain what these checks found: " + found)
                        .explaining(following.stream().mapToInt(Symptom::weight).sum());
    }

    /** What this adds to the consequences of its own cause. */
    public int weight() {
        return 1 + brief.consequences();
    }
}
