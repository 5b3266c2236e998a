package io.kha;

import io.kha.internal.model.CheckIds;
import io.kha.internal.step.Symptom;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link Kha#verify}. Immutable.
 *
 * @param checks the ids of the checks that were made
 * @param findings the problems that were found
 */
public record Report(List<String> checks, List<Finding> findings) implements JsonDocument {
    public Report {
        checks = checks instanceof CheckIds ? checks : List.copyOf(checks);
        findings = List.copyOf(findings);
    }

    /** The {@link #findings()} with their codes, in the same order. In a deserialized report, each code is {@code unknown}. */
    public List<Diagnostic> diagnostics() {
        var known = new HashMap<Finding, Symptom>(); // by value: Finding has no id
        CheckIds.symptoms(checks).forEach(it -> known.put(it.finding(), it));
        return findings.stream()
                .map(it -> diagnostic(known.computeIfAbsent(it, Symptom::new)))
                .toList();
    }

    /** A check's usual code could be the wrong one, so a report that has lost its symptoms does not guess. */
    private Diagnostic diagnostic(Symptom symptom) {
        var it = symptom.diagnostic();
        var fixes = it.remedies().stream().map(fix -> fix.about(it.hosts())).toList();
        return it.withRemedies(it.remedy(), fixes).withCode(checks instanceof CheckIds ? it.code() : ErrorCode.UNKNOWN);
    }

    String counts() {
        return (healthy() ? "healthy: " : "NOT healthy: ") + Plan.counted(checks.size(), "check") + ", "
                + Plan.counted(findings.size(), "finding");
    }

    String verdict() {
        return counts() + health().map(it -> "; " + it).orElse("");
    }

    /** Returns whether no finding is an error. Warnings do not count. */
    public boolean healthy() {
        return findings.stream().noneMatch(f -> f.severity() == Finding.Severity.ERROR);
    }

    /**
     * The cluster's state, and how many failures it can take. Unlike {@link #healthy()}, this tells an outage from an edit that is not
     * applied yet. Empty unless the report comes from a verification.
     */
    public Optional<Health> health() {
        return CheckIds.verdict(checks).map(it -> it.live().with(it.hasFaults(findings), it.differences()));
    }

    /**
     * Returns this report if it is healthy.
     *
     * @throws RunFailedException if it is not healthy; the message lists the findings with their remedies
     */
    public Report orThrow() {
        if (!healthy()) {
            throw new RunFailedException(this);
        }
        return this;
    }

    /** Returns the state, the root cause and what to do next, then the findings with their consequences counted, and the leaders. */
    @Override
    public String toString() {
        var text = new StringBuilder(verdict());
        CheckIds.causes(checks)
                .lines(findings)
                .forEach(line -> text.append("\n  ").append(line));
        var leaders = CheckIds.leaders(checks);
        return leaders.isEmpty()
                ? text.toString()
                : text.append("\n  ").append(leaders).toString();
    }
}
