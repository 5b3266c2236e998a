package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of {@link Kha#verify}. Immutable.
 *
 * @param checks the ids of the checks that were made
 * @param findings the problems that were found, the root cause first. What follows from a problem is among its details
 * @param health the cluster's state, and how many failures it can take. It decides {@link #healthy()}. Empty unless the report
 *     comes from a verification
 * @param rootCause the most urgent error in one line, with the first thing to do; empty if a verification has found no error
 * @param groups the findings that no other explains, the most urgent first
 * @param leaders one line that names the leaders of etcd and of the control plane; may be empty
 */
public record Report(
        List<String> checks,
        List<Diagnostic> findings,
        @OptionalKey Optional<Health> health,
        @OptionalKey Optional<Diagnostic> rootCause,
        @OptionalKey List<Group> groups,
        String leaders)
        implements JsonDocument {
    private static final int NAMED_HOSTS = 10;
    private static final int LONG_PROBLEM = 240;
    private static final int LONG_REMEDY = 300;

    /**
     * Findings that differ only in their host.
     *
     * @param findings at least one finding; their texts leave out the consequences
     * @param consequences how many other findings and failed checks they explain
     */
    public record Group(List<Diagnostic> findings, int consequences) {
        public Group {
            findings = withHostsOfRemedies(findings);
        }

        /** Returns the first finding with the hosts of all, and counts the consequences. */
        @Override
        public String toString() {
            var first = findings.getFirst();
            var hosts = findings.stream().map(Diagnostic::where).distinct().toList();
            var where = hosts.size() > NAMED_HOSTS ? Lists.few(hosts) : String.join(", ", hosts);
            boolean equal = findings.stream()
                    .allMatch(
                            it -> it.what().equals(first.what()) && it.remedy().equals(first.remedy()));
            var what = (equal ? "" : "for example, ") + first.what();
            // Nobody would find a remedy at the end of several lines of text.
            boolean isLong = what.length() > LONG_PROBLEM || first.remedy().length() > LONG_REMEDY;
            return first.severity() + " " + (first.check() + " " + where).strip() + ": " + what
                    + (isLong ? ":\n    " : ": ") + first.remedy()
                    + (consequences == 0 ? "" : " (and " + Shown.counted(consequences, "consequence") + ")");
        }
    }

    public Report {
        checks = List.copyOf(checks);
        findings = withHostsOfRemedies(findings);
        groups = List.copyOf(groups);
    }

    /** Reads the result of {@link #toMap()}, also that of an earlier version of kha. Jackson calls this. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Report fromMap(Map<String, ?> map) {
        return StoredJson.of("report", map).as(Stored.class).report();
    }

    /** A report in the JSON of any version of kha. Earlier versions had a finding's check only in {@code findings}. */
    private record Stored(
            List<String> checks,
            List<Diagnostic> findings,
            @OptionalKey List<Diagnostic> diagnostics,
            Optional<Health> health,
            Optional<Diagnostic> rootCause,
            Optional<List<Group>> groups,
            @OptionalKey String leaders) {
        Report report() {
            var whole = new ArrayList<>(findings);
            for (int i = 0; i < Math.min(whole.size(), diagnostics.size()); i++) {
                whole.set(i, diagnostics.get(i).withCheck(findings.get(i).check()));
            }
            var single = whole.stream().map(it -> new Group(List.of(it), 0));
            return new Report(
                    checks, whole, health, rootCause, groups.orElseGet(single::toList), Shown.visible(leaders));
        }
    }

    /** An entry of the key {@code findings}. */
    record Finding(Diagnostic.Severity severity, String check, String host, String what, String remedy) {}

    @JsonProperty(value = "findings", access = JsonProperty.Access.READ_ONLY)
    List<Finding> briefFindings() {
        return findings.stream()
                .map(it -> new Finding(it.severity(), it.check(), it.where(), it.what(), it.remedy()))
                .toList();
    }

    private static List<Diagnostic> withHostsOfRemedies(List<Diagnostic> findings) {
        return findings.stream()
                .map(it -> it.withRemedies(
                        it.remedy(),
                        it.remedies().stream().map(fix -> fix.about(it.hosts())).toList()))
                .toList();
    }

    /** The same as {@link #findings()}, by the name that every result has for its problems. */
    @JsonProperty
    public List<Diagnostic> diagnostics() {
        return findings;
    }

    String counts() {
        return (healthy() ? "healthy: " : "NOT healthy: ") + Shown.counted(checks.size(), "check") + ", "
                + Shown.counted(findings.size(), "finding");
    }

    /** The root cause, unless the state's reason ends with the same words. */
    Optional<String> untoldCause() {
        return rootCause
                .map(Diagnostic::what)
                .filter(what -> health.stream().noneMatch(it -> it.reason().endsWith(what)));
    }

    String verdict() {
        return counts() + health.map(it -> "; " + it).orElse("");
    }

    /** Returns whether the state is {@link Health.State#HEALTHY}. A report without a state is healthy if no finding is an error. */
    @JsonProperty
    public boolean healthy() {
        return health.stream().allMatch(it -> it.state() == Health.State.HEALTHY)
                && findings.stream().noneMatch(Diagnostic::isError);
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
        var lines = new ArrayList<>(List.of(verdict()));
        untoldCause().ifPresent(it -> lines.add("cause: " + it));
        rootCause.ifPresent(it -> lines.add("next: " + it.remedy()));
        groups.forEach(it -> lines.add(it.toString()));
        if (!leaders.isEmpty()) {
            lines.add(leaders);
        }
        return String.join("\n  ", lines);
    }
}
