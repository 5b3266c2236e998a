package io.kha.internal.render;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The units with which a member of etcd takes snapshots by a timer. */
public final class SnapshotUnits {
    /** Under this name the journal has what the program says. */
    public static final String IDENTIFIER = "kha-snapshot";

    private static final Pattern TIMES = Pattern.compile("(?m)^OnCalendar=\\S+ ([*\\d,]+):([*\\d,]+):");

    private SnapshotUnits() {}

    public static String service(String program) {
        return Text.SNAPSHOT_UNIT.with(Map.of("program", program, "identifier", IDENTIFIER));
    }

    /** The timer of one of so many members, which share the interval evenly. */
    public static String timer(Duration every, int index, int members) {
        var first = Duration.ofSeconds(every.toSeconds() * index / members);
        var hourly = every.toHours() == 0;
        var times = (hourly ? "*" : list(first.toHours(), every.toHours(), 24)) + ":"
                + list(first.toMinutesPart(), hourly ? every.toMinutes() : 60, 60) + ":"
                + list(first.toSecondsPart(), 60, 60);
        return Text.SNAPSHOT_TIMER.with(Map.of("times", times));
    }

    /** The interval of such a timer; empty for another text. */
    public static Optional<Duration> interval(String timer) {
        return TIMES.matcher(timer)
                .results()
                .map(times -> Duration.ofDays(1).dividedBy(count(times.group(1), 24) * count(times.group(2), 60)))
                .findFirst();
    }

    private static long count(String list, int all) {
        return list.equals("*") ? all : list.split(",", -1).length;
    }

    private static String list(long first, long step, long end) {
        return step == 1
                ? "*"
                : LongStream.iterate(first, n -> n < end, n -> n + step)
                        .mapToObj(n -> String.format(Locale.ROOT, "%02d", n))
                        .collect(Collectors.joining(","));
    }
}
