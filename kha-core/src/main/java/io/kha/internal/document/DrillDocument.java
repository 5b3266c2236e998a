package io.kha.internal.document;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.kha.DrillReport;
import java.time.Duration;

/** A drill's report as JSON: the keys are the names of the accessors, times are text in UTC, durations are seconds. */
public final class DrillDocument {
    private static final int FORMAT = 1;

    private DrillDocument() {}

    public static String write(DrillReport report) {
        var all = JsonNodeFactory.instance
                .objectNode()
                .put("format", FORMAT)
                .put("cluster", report.cluster())
                .put("began", report.began().toString())
                .put("ended", report.ended().toString())
                .put("passed", report.passed())
                .put("requests", report.requests())
                .put("failedRequests", report.failedRequests())
                .put("p99", seconds(report.p99()))
                .put("longestOutage", seconds(report.longestOutage()))
                .put("writes", report.writes())
                .put("lostWrites", report.lostWrites());
        var acts = all.putArray("acts");
        for (var act : report.acts()) {
            var one = acts.addObject()
                    .put("part", act.part())
                    .put("began", act.began().toString())
                    .put("ended", act.ended().toString())
                    .put("longestOutage", seconds(act.longestOutage()))
                    .put("slowest", seconds(act.slowest()))
                    .put("failedRequests", act.failedRequests())
                    .put("problem", act.problem());
            var failovers = one.putArray("failovers");
            for (var failover : act.failovers()) {
                failovers
                        .addObject()
                        .put("from", failover.from())
                        .put("at", failover.at().toString())
                        .put("to", failover.to().orElse(null))
                        .put(
                                "after",
                                failover.after().map(DrillDocument::seconds).orElse(null));
            }
        }
        var skipped = all.putObject("skipped");
        report.skipped().forEach(skipped::put);
        report.health().ifPresent(health -> StatusDocument.write(health, all.putObject("health")));
        var problems = all.putArray("problems");
        report.problems().forEach(problems::add);
        return all.toPrettyString();
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1000.0;
    }
}
