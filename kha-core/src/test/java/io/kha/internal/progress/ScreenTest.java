package io.kha.internal.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Event;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.fixtures.Plans;
import io.kha.internal.document.Estimate;
import io.kha.internal.document.Estimate.Place;
import io.kha.internal.document.Estimate.Timing;
import io.kha.internal.document.PlanInternals;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks what a terminal shows during a run and after it. */
class ScreenTest {
    private final Terminal terminal = new Terminal();
    private Duration now = Duration.ofDays(1);
    private final PrintStream out = new PrintStream(terminal, true, StandardCharsets.UTF_8);
    private final List<Event> told = new ArrayList<>();
    private final Meter meter = new Meter(() -> now);
    private final Screen screen = screen(Integer.MAX_VALUE);

    /** A terminal of 60 columns. It fails on control characters that the screen does not need. */
    private static final class Terminal extends ByteArrayOutputStream {
        private final List<StringBuilder> rows = new ArrayList<>(List.of(new StringBuilder()));
        private int row;
        private int column;

        @Override
        public synchronized void flush() {
            var text = toString(StandardCharsets.UTF_8);
            reset();
            for (int i = 0; i < text.length(); i++) {
                var c = text.charAt(i);
                switch (c) {
                    case '\033' -> {
                        var end = i + 2;
                        while (!Character.isLetter(text.charAt(end))) {
                            end++;
                        }
                        control(text.substring(i + 2, end), text.charAt(end));
                        i = end;
                    }
                    case '\n' -> {
                        column = 0;
                        if (++row == rows.size()) {
                            rows.add(new StringBuilder());
                        }
                    }
                    case '\r' -> column = 0;
                    default -> {
                        assertEquals(false, Character.isISOControl(c), () -> "control character " + (int) c);
                        var line = rows.get(row);
                        line.append(" ".repeat(Math.max(0, column + 1 - line.length())));
                        line.setCharAt(column, c);
                        column = Math.min(column + 1, 59);
                    }
                }
            }
        }

        private void control(String argument, char what) {
            switch (what) {
                case 'A' -> row -= Integer.parseInt(argument);
                case 'J' -> {
                    rows.subList(row + 1, rows.size()).clear();
                    control("", 'K');
                }
                case 'K' -> rows.get(row).setLength(Math.min(rows.get(row).length(), column));
                default ->
                    assertEquals(true, Set.of("?7l", "?7h", "1m", "m").contains(argument + what), argument + what);
            }
        }

        String shown() {
            return String.join(
                    "\n", rows.stream().map(r -> r.toString().stripTrailing()).toList());
        }
    }

    private Screen screen(int columns) {
        return new Screen(out, () -> now, told::add, columns, meter);
    }

    /** Returns a plan with one step, which the meter follows. */
    private Plan plan(String... hosts) {
        var cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1")
                        .network(Cni.none("10.244.0.0/16"))
                        .programs(Programs.present()));
        var steps = Arrays.stream(hosts)
                .map(h -> new PlannedStep(
                        "a/step", "the step is done", h, "", List.of(), false, List.of(), "", List.of()))
                .toList();
        var timings = steps.stream().collect(Collectors.toMap(Place::of, _ -> new Timing(100, 0, 2)));
        var plan = PlanInternals.changed(
                Plans.of(cluster, steps, List.of(), 0, Set.of()), parts -> parts.estimate = new Estimate(timings));
        meter.begin(plan);
        return plan;
    }

    private void tell(int second, Event event) {
        now = Duration.ofDays(1).plusSeconds(second);
        meter.accept(event);
        screen.accept(event);
    }

    @Test
    void hostsAreShownBelowFinishedSteps_andOtherOutputStays() {
        screen.begin(plan("m1", "m2", "m3"));
        tell(1, new Event.Began("m1", "a/step", "wait for \033[2J\u009b a very long operation"));
        tell(2, new Event.Proven("m2", "a/step", 1, 3));
        out.println("from another thread");
        now = now.plusSeconds(61);
        screen.redraw();
        assertEquals("""
                00:02  m2  the step is done
                from another thread

                01:03  1 of 3 steps done, about 1 min 50 s left
                       m1  01:02  wait for \\u001b[2J\\u009b a very long oper
                       m2  done
                       m3  waiting""", terminal.shown());
        tell(64, new Event.Failed("m1", "a/step", "no\nway\033c"));
        screen.end();
        screen.redraw();
        assertEquals("""
                00:02  m2  the step is done
                from another thread
                01:04  m1  FAILED no
                way\\u001bc
                """, terminal.shown());
        assertEquals(3, told.size());
    }

    @Test
    void inAKnownWindow_linesEndAfterAWord() {
        var narrow = screen(25);
        narrow.begin(plan("m1"));
        narrow.accept(new Event.Proven("m1", "a/step", 1, 1));
        narrow.end();
        assertEquals("00:00  m1  the step ...\n", terminal.shown());
    }

    @Test
    void ofManyHosts_theBusyOnesAreShown_theLongestFirst() {
        screen.begin(plan(IntStream.range(0, 200).mapToObj(i -> "n" + i).toArray(String[]::new)));
        IntStream.range(50, 97).forEach(i -> tell(i, new Event.Began("n" + (150 - i), "a/step", "run it")));
        var shown = terminal.shown().lines().toList();
        assertEquals("       n100  00:46  run it", shown.get(2));
        assertEquals("       and 37 more hosts", shown.getLast());
        screen.end();
        assertEquals("", terminal.shown());
    }

    @Test
    void secondRunAtTheSameTimeIsShownAsLines() {
        screen.begin(plan("m1"));
        var second = screen(Integer.MAX_VALUE);
        second.begin(plan("n1"));
        second.accept(new Event.Proven("n1", "a/step", 1, 1));
        second.end();
        screen.end();
        assertEquals("00:00 n1: the step is done (1 of 1)\n", terminal.shown());
    }

    @Test
    void linesHaveWordsAndTheTimeLeft() {
        var lines = screen(0);
        lines.begin(plan("m1", "m2"));
        lines.accept(new Event.Ended("m1", "a/step", "install", 0, Duration.ofSeconds(9)));
        lines.accept(new Event.Ended("m2", "a/step", "write", 0, Duration.ZERO));
        lines.accept(new Event.Proven("m1", "a/step", 1, 2));
        lines.accept(new Event.Proven("m2", "a/step", 2, 2));
        assertEquals("""
                00:00 m1: install done in 9000 ms
                00:00 m1: the step is done (1 of 2), about 1 min 50 s left
                00:00 m2: the step is done (2 of 2)
                """, terminal.shown());
    }

    @Test
    void theTimeLeftFallsWhileAStepRuns_andStandsWhenItIsOverdue() {
        plan("m1");
        tell(0, new Event.Began("m1", "a/step", "install"));
        now = now.plusSeconds(51);
        assertEquals(Optional.of(Duration.ofSeconds(51)), meter.timeLeft());
        assertEquals(0.5, meter.share());
        now = now.plusHours(1);
        assertEquals(Optional.of(Duration.ofSeconds(12)), meter.timeLeft());
    }

    @Test
    void longerTimesAreRoundedMore() {
        assertEquals(
                List.of("about 5 s", "about 1 min", "about 1 min 10 s", "about 6 min", "about 1 h 1 min"),
                IntStream.of(0, 58, 61, 301, 3601)
                        .mapToObj(seconds -> Estimate.text(Duration.ofSeconds(seconds)))
                        .toList());
    }
}
