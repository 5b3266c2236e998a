package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.Event;
import io.kha.Outcome;
import io.kha.RunEvent;
import io.kha.internal.document.TimelinePage.Arrow;
import io.kha.internal.document.TimelinePage.Bar;
import io.kha.internal.document.TimelinePage.LegendEntry;
import io.kha.internal.document.TimelinePage.Line;
import io.kha.internal.document.TimelinePage.Row;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.TextTemplate;
import io.kha.step.Fleet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An apply as a page with a time line: the steps of each host, and the longest chain of steps that waited for each other. */
public final class ApplyPage {
    private static final List<LegendEntry> LEGEND = List.of(
            new LegendEntry("chain", "the critical path: each step waited for the one before"),
            new LegendEntry("rest", "other steps"));

    private final Map<List<String>, Work> all;
    private final Deque<Work> chain;
    private final TimeAxis axis;
    private final boolean timed;
    private final Map<String, Integer> rows = new LinkedHashMap<>();

    private ApplyPage(Map<List<String>, Work> all, boolean timed) {
        this.timed = timed;
        this.all = all;
        this.chain = Work.longestChain(all);
        this.axis = new TimeAxis(first(all.values()), last(all.values()));
        all.values().stream()
                .map(Work::host)
                .distinct()
                .sorted(Comparator.comparing((String host) -> host.equals(Fleet.API.name()))
                        .thenComparing(Comparator.naturalOrder()))
                .forEach(host -> rows.put(host, rows.size()));
    }

    private static Instant first(Collection<Work> all) {
        return all.stream().map(Work::began).min(Comparator.naturalOrder()).orElseThrow();
    }

    private static Instant last(Collection<Work> all) {
        return all.stream().map(Work::ended).max(Comparator.naturalOrder()).orElseThrow();
    }

    /** The page of the events of one apply. */
    public static String of(List<RunEvent> events, @Nullable Outcome outcome, boolean simulated) {
        var all = Work.of(events);
        if (all.isEmpty()) {
            return new TextTemplate(ApplyPage.class, "nothing.html").with(Map.of());
        }
        // The clock of simulated hosts stands still, except during waits.
        boolean timed = !simulated && last(all.values()).isAfter(first(all.values()));
        return new ApplyPage(timed ? all : Work.inTurn(all), timed).html(events, outcome, simulated);
    }

    private String html(List<RunEvent> events, @Nullable Outcome outcome, boolean simulated) {
        var event = events.getFirst();
        var failure = outcome instanceof Outcome.Failed failed ? List.of(failed.failure()) : List.<Diagnostic>of();
        var others = all.values().stream()
                .filter(work -> !work.failure().isEmpty())
                .filter(work -> failure.stream()
                        .noneMatch(
                                it -> it.host().equals(work.host()) && it.step().equals(work.step())))
                .map(work -> Shown.lines(work.host() + ": " + work.step() + ": " + work.failure()));
        var problems =
                Stream.concat(failure.stream().map(Diagnostic::message), others).toList();
        var verdict = switch (outcome) {
            case null -> problems.isEmpty() ? "" : "failed";
            case Outcome.Applied _ -> "succeeded";
            case Outcome.Failed _ -> "failed";
            case Outcome.Postponed _, Outcome.Cancelled _ -> "not finished";
        };
        return new TimelinePage(
                        "Apply to " + event.cluster() + (simulated ? " (simulated)" : ""),
                        outcome instanceof Outcome.Applied,
                        verdict,
                        List.of(),
                        changes(events, outcome) + facts(event),
                        problems,
                        List.of(),
                        timed ? axis.marks() : List.of(),
                        rows(),
                        arrows(),
                        LEGEND,
                        timed
                                ? List.of("Critical path", "On", "Started after", "Waited", "Took")
                                : List.of("Step", "On"),
                        timed
                                ? lines()
                                : all.values().stream()
                                        .map(it -> line(it.title(), it.host()))
                                        .toList())
                .html();
    }

    /** An outcome also counts the steps whose work an earlier step has done. */
    private String changes(List<RunEvent> events, @Nullable Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied applied)) {
            return "";
        }
        long worked = events.stream()
                .map(RunEvent::event)
                .filter(it -> it instanceof Event.Proven && all.containsKey(List.of(it.host(), it.step())))
                .count();
        long along = applied.changes() - worked;
        return Shown.counted(applied.changes(), "change")
                + (along > 0 ? ", " + along + " of them made by another step. " : ". ");
    }

    private String facts(RunEvent event) {
        if (!timed) {
            return all.size() + " steps on " + WorkText.places(rows.keySet())
                    + ". The chart shows their order, not their times. Run " + event.run();
        }
        var busy = chain.stream().map(Work::took).reduce(Duration.ZERO, Duration::plus);
        return all.size() + " steps on " + WorkText.places(rows.keySet()) + " in "
                + Shown.seconds(Duration.between(axis.began(), axis.ended()))
                + ". The critical path took " + Shown.seconds(busy) + ". Started "
                + axis
                + ", run " + event.run();
    }

    private List<Row> rows() {
        var byHost = Lists.grouped(List.copyOf(all.values()), Work::host);
        var drawn = new ArrayList<Row>();
        rows.forEach((host, number) -> drawn.add(Row.of(
                host,
                number,
                byHost.getOrDefault(host, List.of()).stream().map(this::bar).toList())));
        return drawn;
    }

    private Bar bar(Work work) {
        var kind = !work.failure().isEmpty() ? "bad" : chain.contains(work) ? "chain" : "rest";
        var x = axis.x(work.began());
        return Bar.named(
                kind,
                x,
                axis.width(work.began(), work.ended()),
                work.title(),
                work.title() + " (" + work.step() + ")" + (timed ? ": " + Shown.seconds(work.took()) : ""));
    }

    /** From host to host along the longest chain. */
    private List<Arrow> arrows() {
        var arrows = new ArrayList<Arrow>();
        Work before = null;
        for (var work : chain) {
            if (before != null && !before.host().equals(work.host())) {
                arrows.add(new Arrow(axis.x(before.ended()), middle(before), axis.x(work.began()), middle(work)));
            }
            before = work;
        }
        return arrows;
    }

    private int middle(Work work) {
        return Row.middle(rows.getOrDefault(work.host(), 0));
    }

    /** The steps of the longest chain that matter, with the time that passed between them: for locks, reads and other hosts. */
    private List<Line> lines() {
        var lines = new ArrayList<Line>();
        var matters = Duration.between(axis.began(), axis.ended()).dividedBy(100);
        var before = axis.began();
        int brief = 0;
        for (var work : chain) {
            var waited = Duration.between(before, work.began());
            before = work.ended();
            if (work.failure().isEmpty() && waited.plus(work.took()).compareTo(matters) < 0) {
                brief++;
                continue;
            }
            lines.add(line(
                    work.title(),
                    work.host(),
                    Shown.seconds(Duration.between(axis.began(), work.began())),
                    Shown.seconds(waited),
                    Shown.seconds(work.took())));
        }
        if (brief > 0) {
            lines.add(line(Shown.counted(brief, "shorter step"), "", "", "", ""));
        }
        return lines;
    }

    private static Line line(String... cells) {
        return new Line(List.of(cells), "");
    }
}
