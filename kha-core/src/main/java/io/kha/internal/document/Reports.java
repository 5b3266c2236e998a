package io.kha.internal.document;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Health;
import io.kha.Report;
import io.kha.internal.model.RootCauses;
import io.kha.internal.model.Verdict;
import io.kha.internal.step.Finding;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes reports of findings. */
public final class Reports {
    private Reports() {}

    public static Report of(List<String> checks, RootCauses causes, Optional<Health> health, String leaders) {
        var groups = causes.groups();
        return new Report(
                checks,
                causes.causesFirst().stream().map(Finding::listed).toList(),
                health,
                causes.summary().map(it -> rootCause(groups.getFirst(), it)),
                groups.stream().map(Reports::group).toList(),
                leaders);
    }

    /** The report of checks whose findings do not explain each other. */
    public static Report of(List<String> checks, List<Finding> found) {
        return of(checks, new RootCauses(found, List.of(), List.of(), Map.of()), Optional.empty(), "");
    }

    /** Adds checks whose findings explain no others. Each of their errors degrades the cluster's health. */
    public static Report plus(Report report, List<String> checks, List<Finding> found, Cluster cluster) {
        var more = of(checks, new RootCauses(found, cluster.hosts(), List.of(), Map.of()), Optional.empty(), "");
        return new Report(
                Lists.concat(report.checks(), checks),
                Lists.concat(report.findings(), more.findings()),
                report.health().map(it -> Verdict.with(it, !more.healthy(), false)),
                report.rootCause().or(more::rootCause),
                Lists.concat(report.groups(), more.groups()).stream()
                        .sorted(Comparator.comparing(
                                it -> it.findings().getFirst().severity()))
                        .toList(),
                report.leaders());
    }

    private static Report.Group group(List<Finding> alike) {
        return new Report.Group(
                alike.stream().map(Finding::shown).toList(),
                alike.stream().mapToInt(Finding::explained).sum());
    }

    /** Has remedies as data only if it says more than the first group does. */
    private static Diagnostic rootCause(List<Finding> root, RootCauses.Summary summary) {
        var first = root.getFirst();
        boolean saysMore = first.hasOwnCause()
                || !first.summary().remedy().equals(first.diagnostic().remedy());
        return Diagnostic.error("", summary.cause(), "")
                .withCode(first.code())
                .withRemedies(summary.next(), saysMore ? next(root, summary.next()) : List.of());
    }

    /** The first thing to do about the root cause, and the alternatives whose calls its finding does not show. */
    private static List<Fix> next(List<Finding> root, String advice) {
        var first = root.getFirst();
        var below = first.diagnostic().remedies();
        var next = new ArrayList<>(first.summary().remedies());
        boolean unreachable =
                first.rank() == Finding.Rank.SILENT && first.code().equals(ErrorCode.HOST_UNREACHABLE);
        if (unreachable && !next.isEmpty()) {
            var alike = root.stream()
                    .map(it -> it.listed().withRemedies("", it.summary().remedies()))
                    .toList();
            ProblemLayout.merged(alike, 0, Optional.empty()).ifPresent(fix -> next.set(0, fix));
        } else if (advice.equals(first.diagnostic().remedy())) {
            return below;
        } else if (next.isEmpty() || !advice.equals(first.summary().remedy())) {
            return List.of(Fix.of(advice, List.of()));
        } else {
            var calls = below.stream()
                    .flatMap(it -> it.actions().stream())
                    .filter(it -> it.kind().equals(Fix.Action.CALL))
                    .toList();
            next.subList(1, next.size()).removeIf(it -> calls.containsAll(it.actions()));
        }
        return List.copyOf(next);
    }
}
