package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.Fix;
import io.kha.internal.util.Diagnostics;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A finding as people read it. Programs get the finding itself, which lists its consequences.
 *
 * @param hosts where the cause is; none for the whole cluster
 * @param cause the cause in one short line
 * @param next what to do first, in one short line
 * @param fixes {@code next} as data; empty if it is the finding's remedy, or only words
 * @param found the headline and details, without the consequences
 * @param consequences how many findings and failed checks it explains
 */
public record Brief(
        Rank rank, List<String> hosts, Cause cause, String next, List<Fix> fixes, Diagnostic found, int consequences) {
    /** {@code logged} is a line of a program's log, or empty. It stays whole until its secrets are masked. */
    public record Cause(String words, String logged) {
        public String text() {
            return logged.isEmpty() ? words : words + ": " + logged;
        }
    }

    /** The kinds of root cause, in the order in which to deal with them. */
    public enum Rank {
        /** An unfinished operation, which has stopped things on purpose. */
        OPERATION,
        QUORUM,
        CERTIFICATE,
        SILENT,
        DISK,
        /** A file or a setting of the host keeps a component from starting. */
        SETTING,
        RUNTIME,
        KUBELET,
        /** A component of the control plane fails. */
        COMPONENT,
        /** Not known to cause anything else. */
        NONE
    }

    static Brief of(Diagnostic finding) {
        var hosts = finding.host().isEmpty() ? List.<String>of() : List.of(finding.host());
        return new Brief(
                Rank.NONE,
                hosts,
                new Cause(finding.what(), ""),
                finding.remedy(),
                List.of(),
                Symptom.worded(Diagnostics.of(""), finding),
                0);
    }

    /** Whether the cause is more than a repetition of the finding. */
    public boolean hasOwnCause() {
        return !cause.text().equals(detail());
    }

    public String detail() {
        return found.what();
    }

    /** Takes the headline and details of a diagnostic that has any. */
    Brief detailed(Diagnostic it) {
        return it.details().isEmpty()
                ? this
                : new Brief(rank, hosts, cause, next, fixes, Symptom.worded(found, it), consequences);
    }

    Brief redacted(UnaryOperator<String> mask) {
        var remedy = found.withRemedies(next, fixes).redacted(mask);
        var masked = new Cause(mask.apply(cause.words), mask.apply(cause.logged));
        return new Brief(rank, hosts, masked, remedy.remedy(), remedy.remedies(), found.redacted(mask), consequences);
    }

    Brief explaining(int more) {
        return new Brief(rank, hosts, cause, next, fixes, found, consequences + more);
    }
}
