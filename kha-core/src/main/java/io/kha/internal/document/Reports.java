package io.kha.internal.document;

import io.kha.Cluster;
import io.kha.Health;
import io.kha.Report;
import io.kha.internal.model.RootCauses;
import io.kha.internal.model.Verdict;
import io.kha.internal.step.Finding;
import io.kha.internal.util.Lists;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes reports of findings. */
public final class Reports {
    private Reports() {}

    public static Report of(List<String> checks, RootCauses causes, Optional<Health> health, String leaders) {

        return new Report(
                checks,
                causes.causesFirst().stream().map(Finding::listed).toList(),
                health,
                Optional.of(causes.mostUrgent())
                        .filter(it -> !it.isEmpty())
                        .map(it -> new RootCause(it, causes.placeholders()).diagnostic()),
                causes.groups().stream().map(Reports::group).toList(),
                leaders);
    }

    /** The report of checks whose findings do not explain each other. */
    public static Report of(List<String> checks, List<Finding> found) {
        return of(checks, new RootCauses(found, List.of(), List.of(), Map.of()), Optional.empty(), "");
    }

    /** Adds checks whose findings explain no others. Their errors count for the cluster's health, unless that is unknown. */
    public static Report plus(Report report, List<String> checks, List<Finding> found, Cluster cluster) {
        var more = of(checks, new RootCauses(found, cluster.hosts(), List.of(), Map.of()), Optional.empty(), "");
        return new Report(
                Lists.concat(report.checks(), checks),
                Lists.concat(report.findings(), more.findings()),
                report.health().map(it -> it.state() == Health.State.UNKNOWN ? it : Verdict.with(it, found)),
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
}
