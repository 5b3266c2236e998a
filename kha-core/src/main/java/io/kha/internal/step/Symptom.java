package io.kha.internal.step;

import io.kha.ErrorCode;
import io.kha.Finding;
import io.kha.internal.step.Brief.Rank;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A finding with what a report has to know of it, so that nothing depends on its words.
 *
 * @param cause names what other checks may have met too, and a report tells once; empty for none
 * @param code {@link ErrorCode#UNKNOWN} for the one that follows from the sign, or else from the check
 */
public record Symptom(Finding finding, Sign sign, String cause, Brief brief, ErrorCode code) {
    public Symptom {
        if (code.equals(ErrorCode.UNKNOWN)) {
            code = switch (sign) {
                case DIFFERS, OTHER_ENDPOINT -> ErrorCode.DRIFT;
                case UNBUILT -> ErrorCode.NOT_BUILT;
                case NO_QUORUM -> ErrorCode.ETCD_QUORUM;
                default -> ErrorCodes.usual(finding.check());
            };
        }
    }

    public enum Sign {
        NONE,
        /** The cluster only differs from its definition, which says nothing of how well it works. */
        DIFFERS,
        /** A kind of {@link #DIFFERS}: something uses another endpoint than the definition's. */
        OTHER_ENDPOINT,
        /** The hosts have no cluster yet. */
        UNBUILT,
        /** A certificate has expired that an apply replaces. */
        EXPIRED,
        /** No member of etcd is known to take part in a quorum. */
        NO_QUORUM,
        /** An etcd without a quorum would be cause enough. */
        NEEDS_QUORUM
    }

    public Symptom(Finding finding, Sign sign, String cause) {
        this(finding, sign, cause, Brief.of(finding), ErrorCode.UNKNOWN);
    }

    public Symptom(Finding finding) {
        this(finding, Sign.NONE);
    }

    public Symptom(Finding finding, Sign sign) {
        this(finding, sign, "");
    }

    /** The findings as a check returns them; {@link #in} gives the symptoms back. */
    public static List<Finding> findings(List<Symptom> symptoms) {
        return new Findings(List.copyOf(symptoms));
    }

    /** Marks all findings of a check as {@link Sign#DIFFERS}. */
    public static List<Finding> differences(List<Finding> findings) {
        return differences(findings, any -> true);
    }

    /** Marks some of them. */
    public static List<Finding> differences(List<Finding> findings, Predicate<Finding> which) {
        return findings(findings.stream()
                .map(it -> new Symptom(it, which.test(it) ? Sign.DIFFERS : Sign.NONE))
                .toList());
    }

    public static List<Symptom> in(List<Finding> findings) {
        return findings instanceof Findings own
                ? own.symptoms
                : findings.stream().map(it -> new Symptom(it, Sign.NONE)).toList();
    }

    /** A copy of this list has all findings, but a report cannot put them down to one cause. */
    private static final class Findings extends AbstractList<Finding> {
        private final List<Symptom> symptoms;

        Findings(List<Symptom> symptoms) {
            this.symptoms = symptoms;
        }

        @Override
        public Finding get(int index) {
            return symptoms.get(index).finding();
        }

        @Override
        public int size() {
            return symptoms.size();
        }
    }

    public boolean is(Sign other) {
        return sign == other || (sign == Sign.OTHER_ENDPOINT && other == Sign.DIFFERS);
    }

    public Symptom coded(ErrorCode other) {
        return new Symptom(finding, sign, cause, brief, other);
    }

    public Symptom worded(String what, String remedy) {
        return new Symptom(
                new Finding(finding.severity(), finding.check(), finding.host(), what, remedy),
                sign,
                cause,
                brief,
                code);
    }

    /** Marks this as a root cause, whose own words are short enough for the top of a report. */
    public Symptom root(Rank rank) {
        return root(rank, brief.cause(), brief.next());
    }

    public Symptom root(Rank rank, String what, String next) {
        return root(rank, brief.hosts(), what, next);
    }

    public Symptom root(Rank rank, List<String> hosts, String what, String next) {
        return new Symptom(
                finding, sign, cause, new Brief(rank, hosts, what, next, brief.detail(), brief.consequences()), code);
    }

    /** Counts more consequences. */
    public Symptom explaining(int more) {
        return new Symptom(finding, sign, cause, brief.explaining(more), code);
    }

    /** What this adds to the consequences of its own cause. */
    public int weight() {
        return 1 + brief.consequences();
    }
}
