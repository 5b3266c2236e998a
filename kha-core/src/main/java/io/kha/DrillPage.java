package io.kha;

import io.kha.DrillReport.Request;
import io.kha.DrillReport.Term;
import io.kha.internal.document.TimeAxis;
import io.kha.internal.document.TimelinePage;
import io.kha.internal.document.TimelinePage.Band;
import io.kha.internal.document.TimelinePage.Bar;
import io.kha.internal.document.TimelinePage.LegendEntry;
import io.kha.internal.document.TimelinePage.Line;
import io.kha.internal.document.TimelinePage.Row;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** A drill's report as a page with a time line: what was stopped, who led, and how the API answered. */
final class DrillPage {
    private static final int TALL = 70;
    private static final int COLOURS = 7;
    private static final List<LegendEntry> LEGEND = List.of(
            new LegendEntry("good", "requests to the API: within 250 ms"),
            new LegendEntry("slow", "within a second"),
            new LegendEntry("bad", "slower or failed"),
            new LegendEntry("stop", "the drill stopped a component"));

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
        var rows = new ArrayList<Row>();
        for (var component : List.of(Leader.CONTROLLER_MANAGER, Leader.SCHEDULER, Leader.ETCD, Leader.VIP)) {
            var bars = leaders(component);
            if (!bars.isEmpty()) {
                rows.add(Row.of(component, rows.size(), bars));
            }
        }
        rows.add(new Row("API", Row.top(rows.size()), TALL, answers()));
        return new TimelinePage(
                        "Drill of " + report.cluster() + (report.simulated() ? " (simulated)" : ""),
                        report.passed(),
                        report.passed() ? "passed" : "not passed",
                        DrillText.limits(report),
                        facts(),
                        report.problems(),
                        bands(),
                        axis.marks(),
                        rows,
                        List.of(),
                        LEGEND,
                        List.of("Stopped", "On", "Taken over by", "After", "API outage", "Failed requests"),
                        lines())
                .html();
    }

    private String facts() {
        return report.requests() + " requests, " + report.failedRequests() + " failed, 99% within "
                + report.p99().toMillis() + " ms; longest outage of the API " + Shown.seconds(report.longestOutage())
                + "; "
                + report.writes() + " writes, " + report.lostWrites() + " lost; " + axis;
    }

    /** The time of each part, with its name in the first line that has room. */
    private List<Band> bands() {
        var bands = new ArrayList<Band>();
        var ends = new double[TimelinePage.NAME_LINES];
        for (var act : report.acts()) {
            var x = axis.x(act.began());
            var room = TimelinePage.LETTER * act.part().length() + 8;
            var left = Math.min(x, 1000 - room); // or the chart's right edge would cut off the name
            int line = 0;
            while (line < ends.length - 1 && ends[line] > left) {
                line++;
            }
            ends[line] = left + room;
            bands.add(new Band(
                    x, axis.width(act.began(), act.ended()), act.part(), left, 12 + line * 13, bands.size() % 2 == 0));
        }
        return bands;
    }

    /** Who led a component: a bar for each term, and a mark where the drill stopped the leader. */
    private List<Bar> leaders(String component) {
        var bars = new ArrayList<Bar>();
        var stops = report.acts().stream()
                .filter(act ->
                        component.equals(component(act.part())) && !act.part().equals(Drill.APISERVER))
                .flatMap(act -> act.failovers().stream())
                .toList();
        report.terms().stream()
                .filter(term -> term.component().equals(component))
                .forEach(term -> bars.add(bar(cut(term, stops))));
        stops.forEach(stop -> bars.add(Bar.moment(axis.x(stop.at()), "stopped on " + stop.from())));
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

    private Bar bar(Term term) {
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
    private List<Bar> answers() {
        var worst = new LinkedHashMap<Long, Request>();
        for (var sent : report.sent()) {
            worst.merge(Math.round(axis.x(sent.at())), sent, DrillPage::worse);
        }
        var bars = new ArrayList<Bar>();
        worst.forEach((x, sent) -> {
            var kind = sent.noticed() ? "bad" : sent.took().toMillis() > 250 ? "slow" : "good";
            var height = sent.answered()
                    ? Math.min(TALL, 4 + Math.sqrt((double) sent.took().toMillis()))
                    : TALL;
            bars.add(new Bar(
                    kind,
                    (double) x,
                    1,
                    height,
                    0,
                    sent.answered() ? sent.took().toMillis() + " ms" : "failed",
                    ""));
        });
        report.acts().stream()
                .filter(act -> act.part().equals(Drill.APISERVER))
                .flatMap(act -> act.failovers().stream())
                .forEach(stop -> bars.add(Bar.moment(axis.x(stop.at()), "stopped on " + stop.from())));
        return bars;
    }

    private static Request worse(Request a, Request b) {
        return !a.answered() || b.answered() && a.took().compareTo(b.took()) > 0 ? a : b;
    }

    private List<Line> lines() {
        var lines = new ArrayList<Line>();
        for (var act : report.acts()) {
            for (var failover : act.failovers()) {
                boolean last = failover.equals(act.failovers().getLast());
                var outage = last
                        ? List.of(Shown.seconds(act.longestOutage()), String.valueOf(act.failedRequests()))
                        : List.of("", "");
                lines.add(new Line(
                        Lists.concat(List.of(act.part()), DrillText.cells(act, failover), outage),
                        last ? act.problem() : ""));
            }
            if (act.failovers().isEmpty()) {
                lines.add(new Line(List.of(act.part(), "", "", "", "", ""), act.problem()));
            }
        }
        return lines;
    }
}
