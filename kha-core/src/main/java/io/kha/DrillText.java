package io.kha;

import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.TextTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A drill and its report for people. */
final class DrillText {
    private DrillText() {}

    /** What a drill will do. */
    static String of(Drill drill) {
        var table = new TextTable();
        int number = 1;
        for (var part : drill.parts()) {
            table.row(String.valueOf(number++), part, what(part, drill));
        }
        return "drill of " + drill.cluster().name() + ": " + drill.parts().size()
                + " parts, one after the other, about " + (drill.parts().size() + 1) + " minutes\n" + table
                + wrapped(skipped(drill.skipped()))
                + TextTable.wrapped(
                        "Each component is started again before the next one is stopped. If kha is interrupted, each host restarts its stopped components within two minutes.")
                + (drill.parts().contains(Drill.HOST)
                        ? TextTable.wrapped("A host that is switched off stays off until it is switched on by hand.")
                        : "")
                + TextTable.wrapped("Meanwhile kha uses the API at "
                        + drill.cluster().endpoint().hostPort()
                        + " and writes to the ConfigMap kube-system/kha-drill, which is removed at the end.");
    }

    /** What "passed" does not say: the failures that the cluster can take, and the parts that were not tried. */
    static List<String> limits(DrillReport report) {
        var now = report.health().map(health -> "Health after the drill: " + health + ".");
        var all = Lists.concat(now.stream().toList(), skipped(report.skipped()));
        return report.simulated()
                ? Lists.with(all, "The hosts were simulated, so this says nothing about a real cluster.")
                : all;
    }

    private static List<String> skipped(Map<String, String> parts) {
        return parts.entrySet().stream()
                .map(part -> "Skipped the " + part.getKey() + " test: " + part.getValue() + ".")
                .toList();
    }

    private static String wrapped(List<String> sentences) {
        return sentences.stream().map(TextTable::wrapped).collect(Collectors.joining());
    }

    private static String what(String part, Drill drill) {
        return switch (part) {
            case Drill.CONTROLLER_MANAGER, Drill.SCHEDULER -> "stop the leader, then each new leader";
            case Drill.APISERVER -> "stop one kube-apiserver";
            case Drill.LOAD_BALANCER -> "stop nginx on the master with the VIP";
            case Drill.KEEPALIVED -> "stop keepalived on the master with the VIP";
            case Drill.ETCD -> "stop the etcd leader";
            default ->
                drill.cluster().endpoint().vip().isPresent()
                        ? "switch off the master with the VIP"
                        : "switch off the first master";
        };
    }

    /** What a drill has shown. */
    static String of(DrillReport report) {
        var text = new StringBuilder("drill of " + report.cluster() + ": " + (report.passed() ? "passed" : "NOT passed")
                + ", " + report.acts().size() + " parts in "
                + Duration.between(report.began(), report.ended()).toMinutes() + " min\n" + wrapped(limits(report))
                + "\n");
        var table = new TextTable()
                .keepingFirstColumn()
                .row("stopped", "on", "taken over by", "after", "API outage", "healthy in");
        for (var act : report.acts()) {
            add(act, table);
        }
        text.append(table).append('\n');
        text.append(TextTable.wrapped(report.requests() + " requests through the endpoint: " + report.failedRequests()
                + " failed, 99% within " + report.p99().toMillis() + " ms; longest outage "
                + Shown.seconds(report.longestOutage()) + "."));
        text.append(TextTable.wrapped(report.writes() + " writes confirmed, " + report.lostWrites() + " lost."));
        report.problems().forEach(problem -> text.append(TextTable.wrapped("Problem: " + problem)));
        return text.toString().stripTrailing();
    }

    /** The host on which a part was stopped, who took over, and after how long. */
    static List<String> cells(DrillAct act, Failover failover) {
        boolean shared = act.part().equals(Drill.APISERVER) || act.problem().isEmpty();
        return List.of(
                failover.from(),
                failover.to().orElse(shared ? "all others" : "nobody"),
                failover.after().map(Shown::seconds).orElse(""));
    }

    private static void add(DrillAct act, TextTable table) {
        for (var failover : act.failovers()) {
            boolean first = failover.equals(act.failovers().getFirst());
            var cells = cells(act, failover);
            table.row(
                    first ? act.part() : "",
                    cells.get(0),
                    cells.get(1),
                    cells.get(2),
                    first ? Shown.seconds(act.longestOutage()) : "",
                    first ? Duration.between(act.began(), act.ended()).toSeconds() + " s" : "");
        }
        if (!act.problem().isEmpty()) {
            table.note("Problem: " + act.part() + ": " + act.problem());
        }
    }
}
