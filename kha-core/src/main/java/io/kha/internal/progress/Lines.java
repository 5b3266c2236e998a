package io.kha.internal.progress;

import io.kha.Event;
import io.kha.internal.document.Estimate;
import io.kha.internal.util.Shown;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Prints events as lines without step ids, with the time since this listener was created. */
final class Lines implements Consumer<Event> {
    private static final long UPLOAD = 100_000_000;
    private static final int FEW_LINES = 3;
    private static final Duration LONG = Duration.ofSeconds(1);

    /** With a waiting event every 15 seconds, this keeps the time between two lines below 30 seconds. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    private final PrintStream out;
    private final Meter meter;
    private final long begun = System.nanoTime();
    private long printed = begun - QUIET.toNanos();
    private final Map<String, Long> sent = new HashMap<>();

    Lines(PrintStream out, Meter meter) {
        this.out = out;
        this.meter = meter;
    }

    @Override
    public void accept(Event event) {
        if (shown(event)) {
            printed = System.nanoTime();
            boolean timed = event instanceof Event.Proven p ? p.done() < p.planned() : event instanceof Event.Waiting;
            out.println(line(Duration.ofNanos(System.nanoTime() - begun), event) + (timed ? timeLeft() : ""));
        }
    }

    /** Returns an event as text, with control characters escaped. */
    String line(Duration at, Event event) {
        var host = event.host() + ": ";
        var text = switch (event) {
            case Event.Proven p -> host + done(p) + " (" + p.done() + " of " + p.planned() + ")";
            case Event.Failed f -> host + "FAILED: " + brief(f);
            default -> event.toString().replace(host + event.step() + ": ", host);
        };
        return clock(at) + " " + Shown.lines(text);
    }

    /** Only a listener that was wrapped in another does not know the plan, and with it the titles. */
    String done(Event.Proven step) {
        return meter.title(step.step()).orElse(Shown.visible(step.step()) + ": done");
    }

    /** The end of a line that says how much time is left, if that is known. */
    String timeLeft() {
        return meter.timeLeft()
                .map(left -> ", " + Estimate.text(left) + " left")
                .orElse("");
    }

    /** The outcome has a failure's whole output, and callers print that. */
    static String brief(Event.Failed failed) {
        return failed.what().strip().lines().count() > FEW_LINES
                ? "the output is shown in the result at the end of the run"
                : failed.what();
    }

    /** Returns a time as minutes and seconds. */
    static String clock(Duration time) {
        return String.format(Locale.ROOT, "%02d:%02d", time.toMinutes(), time.toSecondsPart());
    }

    private boolean shown(Event event) {
        return switch (event) {
            case Event.Waiting _ -> System.nanoTime() - printed >= QUIET.toNanos();
            case Event.Sent s -> {
                var before = sent.put(s.host(), s.bytes());
                yield before != null && s.bytes() / UPLOAD > before / UPLOAD;
            }
            case Event.Began b ->
                Stream.of("wait", "run kubeadm", "apt", "dnf", "script").anyMatch(b.operation()::startsWith);
            case Event.Ended e -> e.exit() != 0 || e.took().compareTo(LONG) >= 0;
            default -> true;
        };
    }
}
