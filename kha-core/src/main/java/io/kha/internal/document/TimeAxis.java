package io.kha.internal.document;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Where times are on a page's time line. */
public record TimeAxis(Instant began, Instant ended) {
    private static final double LEFT = 130;
    private static final double RIGHT = 975;
    private static final int MARKS = 12;
    private static final List<Integer> STEPS = List.of(1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600);

    public record Mark(double x, String text) {}

    public double x(Instant at) {
        var whole = Math.max(1, Duration.between(began, ended).toMillis());
        return LEFT + (RIGHT - LEFT) * Duration.between(began, at).toMillis() / whole;
    }

    public double width(Instant from, Instant until) {
        return Math.max(1, x(until) - x(from));
    }

    /** The beginning, for people. */
    @Override
    public String toString() {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
                .withZone(ZoneOffset.UTC)
                .format(began);
    }

    /** Marks at round times, as minutes and seconds since the beginning. */
    public List<Mark> marks() {
        var whole = Duration.between(began, ended).toSeconds();
        var step = STEPS.stream().filter(s -> whole / s <= MARKS).findFirst().orElse((int) (whole / MARKS) + 1);
        var marks = new ArrayList<Mark>();
        for (long second = 0; second <= whole; second += step) {
            marks.add(new Mark(
                    x(began.plusSeconds(second)), String.format(Locale.ROOT, "%d:%02d", second / 60, second % 60)));
        }
        return marks;
    }
}
