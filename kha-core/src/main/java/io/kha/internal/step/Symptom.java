package io.kha.internal.step;

import io.kha.Finding;
import io.kha.internal.util.Annotated;
import java.util.List;

/**
 * A finding with what a report has to know of it, so that nothing depends on its words.
 *
 * @param cause names what other checks may have met too, and a report tells once; empty for none
 */
public record Symptom(Finding finding, Sign sign, String cause) {
    public enum Sign {
        NONE,
        /** The hosts have no cluster yet. */
        UNBUILT,
        /** A certificate has expired that an apply replaces. */
        EXPIRED,
        /** No member of etcd is known to take part in a quorum. */
        NO_QUORUM,
        /** An etcd without a quorum would be cause enough. */
        NEEDS_QUORUM
    }

    public Symptom(Finding finding, Sign sign) {
        this(finding, sign, "");
    }

    /** The findings as a check returns them; {@link #in} gives the symptoms back. */
    public static List<Finding> findings(List<Symptom> symptoms) {
        return new Annotated<>(symptoms.stream().map(Symptom::finding).toList(), symptoms.toArray(Symptom[]::new));
    }

    public static List<Symptom> in(List<Finding> findings) {
        return Annotated.note(findings, Symptom[].class).map(List::of).orElseGet(() -> findings.stream()
                .map(finding -> new Symptom(finding, Sign.NONE))
                .toList());
    }

    public boolean is(Sign other) {
        return sign == other;
    }

    public Symptom worded(String what, String remedy) {
        return new Symptom(new Finding(finding.severity(), finding.check(), finding.host(), what, remedy), sign, cause);
    }
}
