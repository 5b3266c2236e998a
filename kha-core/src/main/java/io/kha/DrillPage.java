package io.kha;

import io.kha.DrillReport.Request;
import io.kha.DrillReport.Term;
import io.kha.internal.document.Bar;
import io.kha.internal.document.TimeAxis;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A drill's report as a page with a time line: what was stopped, who led, and how the API answered. */
final class DrillPage {
    private static final int TALL = 70;
    private static final int COLOURS = 7;

    private final DrillReport report;
    private final TimeAxis axis;
    private final List<String> hosts = new ArrayList<>();

    private DrillPage(DrillReport report) {
        this.report = report;
        this.axis = new TimeAxis(report.began(), report.ended());
    }

    /** The page. */
    static String of(DrillReport report) {
        return new DrillPage(report).html();
    }

    private String html() {
        var rows = new ArrayList<Map<String, ?>>();
        for (var component : List.of(Leader.CONTROLLER_MANAGER, Leader.SCHEDULER, Leader.ETCD, Leader.VIP)) {
            var bars = leaders(component);
            if (!bars.isEmpty()) {
                rows.add(Bar.row(component, rows.size(), bars));
            }
        }
        var y = Bar.TOP + rows.size() * Bar.ROW;
        rows.add(Bar.row("API", y, TALL, answers()));
        var values = new LinkedHashMap<String, Object>();
        values.put("title", "Drill of " + report.cluster() + (report.simulated() ? " (simulated)" : ""));
        values.put("passed", report.passed());
        values.put("verdict", report.passed() ? "passed" : "not passed");
        values.put("facts", facts());
        values.put("limits", DrillText.limits(report));
        values.put("problems", report.problems());
        values.put("height", y + TALL + 22);
        values.put("floor", Bar.TOP - 6);
        values.put("bands", bands());
        values.put("marks", axis.marks());
        values.put("rows", rows);
        values.put("arrows", List.of());
        values.put(
                "legend",
                List.of(
                        Bar.key("good", "requests to the API: within 250 ms"),
                        Bar.key("slow", "within a second"),
                        Bar.key("bad", "slower or failed, and where the drill stopped something")));
        values.put("head", List.of("Stopped", "On", "Taken over by", "After", "API outage", "Failed requests"));
        values.put("lines", lines());
        return TimeAxis.PAGE.with(values);
    }

    private String facts() {
        return report.requests() + " requests, " + report.failedRequests() + " failed, 99% within "
                + report.p99().toMillis() + " ms; longest outage of the API " + Shown.seconds(report.longestOutage())
                + "; "
                + report.writes() + " writes, " + report.lostWrites() + " lost; " + axis;
    }

    /** The time of each part, with its name in the first line that has room. */
    private List<Map<String, ?>> bands() {
        var bands = new ArrayList<Map<String, ?>>();
        var ends = new double[Bar.LINES];
        for (var act : report.acts()) {
            var x = axis.x(act.began());
            int line = 0;
            while (line < ends.length - 1 && ends[line] > x) {
                line++;
            }
            ends[line] = x + Bar.LETTER * act.part().length() + 8;
            bands.add(Map.of(
                    "x",
                    x,
                    "width",
                    axis.width(act.began(), act.ended()),
                    "text",
                    act.part(),
                    "y",
                    12 + line * 13,
                    "shaded",
                    bands.size() % 2 == 0));
        }
        return bands;
    }

    /** Who led a component: a bar for each term, and a mark where the drill stopped the leader. */
    private List<Map<String, ?>> leaders(String component) {
        var bars = new ArrayList<Map<String, ?>>();
        var stops = report.acts().stream()
                .filter(act ->
                        component.equals(component(act.part())) && !act.part().equals(Drill.APISERVER))
                .flatMap(act -> act.failovers().stream())
                .toList();
        report.terms().stream()
                .filter(term -> term.component().equals(component))
                .forEach(term -> bars.add(bar(cut(term, stops))));
        stops.forEach(stop -> bars.add(Bar.mark(axis.x(stop.at()), "stopped on " + stop.from())));
        return bars;
    }

    /** A lease names its holder until another host takes it, also when the holder is stopped. */
    private static Term cut(Term term, List<Failover> stops) {
        return stops.stream()
                .filter(stop -> stop.from().equals(term.host())
                        && stop.at().isAfter(term.from())
                        && stop.at().isBefore(term.until()))
                .findFirst()
                .map(stop -> new Term(term.component(), term.host(), term.from(), stop.at()))
                .orElse(term);
    }

    private static String component(String part) {
        return switch (part) {
            case Drill.CONTROLLER_MANAGER -> Leader.CONTROLLER_MANAGER;
            case Drill.SCHEDULER -> Leader.SCHEDULER;
            case Drill.ETCD -> Leader.ETCD;
            default -> Leader.VIP;
        };
    }

    private Map<String, ?> bar(Term term) {
        if (!hosts.contains(term.host())) {
            hosts.add(term.host());
        }
        return Bar.named(
                "h" + hosts.indexOf(term.host()) % COLOURS,
                axis.x(term.from()),
                axis.width(term.from(), term.until()),
                term.host(),
                term.host());
    }

    /** One bar for each unit of the axis in which a request was sent: the slowest answer of that time. */
    private List<Map<String, ?>> answers() {
        var worst = new LinkedHashMap<Long, Request>();
        for (var sent : report.sent()) {
            worst.merge(Math.round(axis.x(sent.at())), sent, DrillPage::worse);
        }
        var bars = new ArrayList<Map<String, ?>>();
        worst.forEach((x, sent) -> {
            var kind = sent.noticed() ? "bad" : sent.took().toMillis() > 250 ? "slow" : "good";
            var height = sent.answered()
                    ? Math.min(TALL, 4 + Math.sqrt((double) sent.took().toMillis()))
                    : TALL;
            bars.add(Bar.plain(kind, x, height, sent.answered() ? sent.took().toMillis() + " ms" : "failed"));
        });
        report.acts().stream()
                .filter(act -> act.part().equals(Drill.APISERVER))
                .flatMap(act -> act.failovers().stream())
                .forEach(stop -> bars.add(Bar.mark(axis.x(stop.at()), "stopped on " + stop.from())));
        return bars;
    }

    private static Request worse(Request a, Request b) {
        return !a.answered() || b.answered() && a.took().compareTo(b.took()) > 0 ? a : b;
    }

    private List<Map<String, ?>> lines() {
        var lines = new ArrayList<Map<String, ?>>();
        for (var act : report.acts()) {
            act.failovers().forEach(failover -> lines.add(line(act, failover)));
            if (act.failovers().isEmpty()) {
                lines.add(Map.of("cells", List.of(act.part(), "", "", "", "", ""), "problem", act.problem()));
            }
        }
        return lines;
    }

    private static Map<String, ?> line(DrillAct act, Failover failover) {
        var last = failover.equals(act.failovers().getLast());
        var cells = List.of(
                act.part(),
                failover.from(),
                failover.to().orElse(act.part().equals(Drill.APISERVER) ? "all others" : "nobody"),
                failover.after().map(Shown::seconds).orElse(""),
                last ? Shown.seconds(act.longestOutage()) : "",
                last ? String.valueOf(act.failedRequests()) : "");
        return Map.of("cells", cells, "problem", last ? act.problem() : "");
    }
}
