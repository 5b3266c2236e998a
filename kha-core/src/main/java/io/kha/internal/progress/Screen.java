package io.kha.internal.progress;

import io.kha.Event;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.internal.util.Shown;
import java.io.Console;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows a run on a terminal: finished steps as lines that scroll, and below them a block with what runs on each host. Between two writes
 * the cursor rests in the empty line above the block, so the lines of other threads stay. Long lines of the block are cut by the terminal,
 * unless the width of the window is known. Without a terminal, and outside of an apply, it prints {@link Lines}.
 */
public final class Screen implements Consumer<Event> {
    private static final int HOSTS = 10;
    private static final int NAME = 32;
    private static final Duration REDRAW = Duration.ofMillis(100);
    private static final String CLEAR_BELOW = "\033[J";

    /** Without wrapping, a terminal puts the last character of a long line into the last column. This removes that character. */
    private static final String CLEAR_RIGHT = "\033[K";

    private static final String CUT = "\033[?7l";
    private static final String WRAP = "\033[?7h";
    private static final String BOLD = "\033[1m";
    private static final String NORMAL = "\033[m";

    /** One screen draws at a time. The runs of others are shown as lines. */
    private static final AtomicBoolean DRAWING = new AtomicBoolean();

    /** A host, its current operation and the start of that. */
    private static final class Row {
        final String host;
        int planned;
        int done;
        String operation = "";
        String seen = "";
        Duration since = Duration.ZERO;

        Row(String host) {
            this.host = host;
        }
    }

    private final PrintStream out;
    private final Supplier<Duration> clock;
    private final Consumer<Event> next;
    private final Lines lines;

    /** 0 without a terminal. */
    private final int columns;

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private int width;
    private int planned;
    private int done;
    private Duration begun = Duration.ZERO;
    private Duration drawn = Duration.ZERO;

    /** Leaves the terminal in order when the program ends during a run; null when nothing is drawn. */
    @Nullable
    private Thread atExit;

    Screen(PrintStream out, Supplier<Duration> clock, Consumer<Event> next, int columns, Meter meter) {
        this.columns = columns;
        this.out = out;
        this.clock = clock;
        this.next = next;
        this.lines = new Lines(out, meter);
    }

    /** Creates a screen of this width; with 0, one that only prints lines. */
    public static Screen of(PrintStream out, int columns) {
        return new Screen(out, () -> Duration.ofNanos(System.nanoTime()), _ -> {}, columns, new Meter());
    }

    /** Returns a screen like this one for a single apply. */
    public Screen following(Meter meter) {
        return new Screen(out, clock, next, columns, meter);
    }

    /** Leaves the last column free, which {@link #CLEAR_RIGHT} empties. */
    private String fitted(String line) {
        int space = line.length() < columns ? -1 : line.lastIndexOf(' ', columns - 1 - " ...".length());
        return space < 0 ? line : line.substring(0, space) + " ...";
    }

    /** Whether standard output is a terminal that understands control sequences. */
    public static boolean isAvailable() {
        var terminal = System.getenv("TERM");
        return terminal != null
                && !terminal.equals("dumb")
                && Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .isPresent();
    }

    @Override
    public void accept(Event event) {
        if (!show(event)) {
            lines.accept(event);
        }
        next.accept(event);
    }

    @Override
    public Consumer<Event> andThen(Consumer<? super Event> after) {
        return new Screen(out, clock, next.andThen(after), columns, new Meter());
    }

    /** Draws while a plan is applied. */
    public Outcome during(Plan plan, Apply apply) throws InterruptedException {
        begin(plan);
        try {
            return apply.get();
        } finally {
            end();
        }
    }

    public interface Apply {
        Outcome get() throws InterruptedException;
    }

    /** Starts to draw, unless another screen does. */
    synchronized void begin(Plan plan) {
        if (columns == 0 || !DRAWING.compareAndSet(false, true)) {
            return;
        }
        var hook = new Thread(this::interrupted, "kha-screen");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException _) {
            return; // the program is ending
        }
        atExit = hook;
        begun = clock.get();
        rows.clear();
        plan.steps().forEach(step -> row(step.host()).planned++);
        width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
        width = Math.min(width, NAME) + 2;
        planned = plan.changes();
        done = 0;
        draw("");
    }

    /** Draws the times anew. */
    public synchronized void redraw() {
        draw("");
    }

    /** Removes the block. */
    synchronized void end() {
        if (atExit == null) {
            return;
        }
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            return; // the program is ending, and the hook does the rest
        }
        atExit = null;
        print(CLEAR_BELOW);
        DRAWING.set(false);
    }

    /** Leaves the last state on the terminal, and the cursor below it. */
    private synchronized void interrupted() {
        if (atExit != null) {
            atExit = null;
            print(CLEAR_BELOW + block(elapsed()) + "\n");
        }
    }

    private synchronized boolean show(Event event) {
        if (atExit == null) {
            return false;
        }
        if (event instanceof Event.Waiting waiting && !event.step().isEmpty()) {
            var row = row(event.host());
            if (!waiting.seen().isEmpty() && !waiting.seen().equals(row.seen)) { // too long for the row
                row.seen = waiting.seen();
                draw(start(event) + "waiting: " + Shown.line(row.seen) + "\n");
            }
            return true; // the block shows the operation and its time
        }
        if (event instanceof Event.Downloading || event instanceof Event.Waiting) { // of no row
            draw(lines.line(elapsed(), event) + "\n");
            return true;
        }
        var row = row(event.host());
        if (event instanceof Event.Began b) {
            row.operation = b.operation();
            row.since = elapsed();
        } else if (event instanceof Event.Sent s) {
            row.operation = "sent " + s.bytes() / 1_000_000 + " of " + s.total() / 1_000_000 + " MB";
        } else if (event instanceof Event.Proven p) {
            row.operation = "";
            row.done++;
            done = p.done();
            planned = p.planned();
            draw(CUT + fitted(start(event) + lines.done(p)) + CLEAR_RIGHT + WRAP + "\n");
        } else if (event instanceof Event.Failed f) {
            row.operation = "";
            draw(start(event) + BOLD + "FAILED" + NORMAL + " " + Shown.lines(Lines.brief(f)) + "\n");
        } else if (!(event instanceof Event.Ended)) {
            draw(lines.line(elapsed(), event) + "\n");
        }
        if (elapsed().minus(drawn).compareTo(REDRAW) > 0) {
            draw("");
        }
        return true;
    }

    private Row row(String host) {
        return rows.computeIfAbsent(host, Row::new);
    }

    private Duration elapsed() {
        return clock.get().minus(begun);
    }

    private String start(Event event) {
        return Lines.clock(elapsed()) + "  " + name(event.host());
    }

    private String name(String host) {
        var name = Shown.visible(host);
        if (name.length() > NAME) { // long names usually differ at the start or at the end
            name = name.substring(0, NAME / 2 - 3) + "..." + name.substring(name.length() - NAME / 2);
        }
        return name + " ".repeat(Math.max(2, width - name.length()));
    }

    private void draw(String above) {
        if (atExit != null) {
            drawn = elapsed();
            var block = block(drawn);
            var height = block.chars().filter(c -> c == '\n').count();
            print(CLEAR_BELOW + above + block + "\r\033[" + height + "A");
        }
    }

    /** Writes a text at once, so that the end of the program cannot come in its middle. */
    private void print(String text) {
        out.print(text);
        out.flush();
    }

    private String block(Duration elapsed) {
        var busy = rows.values().stream()
                .filter(row -> !row.operation.isEmpty())
                .sorted(Comparator.comparing(row -> row.since))
                .toList();
        var shown = rows.size() <= HOSTS ? rows.values() : busy;
        var text = new ArrayList<String>();
        var count = done + " of " + planned + " steps done" + (done < planned ? lines.timeLeft() : "");
        text.add(BOLD + Lines.clock(elapsed) + "  " + count + NORMAL);
        shown.stream().limit(HOSTS).forEach(row -> text.add(fitted("       " + name(row.host) + state(row, elapsed))));
        if (shown.size() > HOSTS) {
            text.add("       and " + (shown.size() - HOSTS) + " more hosts");
        }
        return CUT + "\n" + String.join(CLEAR_RIGHT + "\n", text) + CLEAR_RIGHT + WRAP;
    }

    private static String state(Row row, Duration elapsed) {
        if (row.operation.isEmpty()) {
            return row.done < row.planned ? "waiting" : "done";
        }
        return Lines.clock(elapsed.minus(row.since)) + "  " + Shown.visible(row.operation);
    }
}
