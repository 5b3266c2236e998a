package io.kha;

import io.kha.internal.util.Shown;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hours of each day in which an apply may begin nodes; see {@link Cancellation#outside}.
 *
 * @param from when the window opens
 * @param until when it closes; on the next day if that is before {@code from}
 * @param zone the time zone of both
 */
public record MaintenanceWindow(LocalTime from, LocalTime until, ZoneId zone) {
    private static final Pattern FORM = Pattern.compile("(\\d\\d:\\d\\d)-(\\d\\d:\\d\\d)(?: +(\\S+))?");

    public MaintenanceWindow {
        Objects.requireNonNull(zone, "zone");
        if (from.equals(Objects.requireNonNull(until, "until"))) {
            throw ErrorCode.INVALID_CALL.exception(
                    "the maintenance window opens and closes at " + from, "give two different times");
        }
    }

    /**
     * Reads a text such as {@code 22:00-04:00} or {@code 22:00-04:00 Europe/Berlin}.
     *
     * @param zone the time zone if the text names none
     * @throws KhaException if the text is no window
     */
    public static MaintenanceWindow parse(String text, ZoneId zone) {
        var parts = FORM.matcher(text.strip());
        var why = "";
        try {
            if (parts.matches()) {
                return new MaintenanceWindow(
                        LocalTime.parse(parts.group(1)),
                        LocalTime.parse(parts.group(2)),
                        parts.group(3) == null ? zone : ZoneId.of(parts.group(3)));
            }
        } catch (DateTimeException e) {
            why = " (" + Shown.reason(String.valueOf(e.getMessage())) + ")";
        }
        throw ErrorCode.INVALID_CALL.exception(
                Shown.quoted(text) + " is not a maintenance window" + why,
                "give its start and end times with four digits each, from 00:00 to 23:59, as in 22:00-04:00 or '22:00-04:00 Europe/Berlin'");
    }

    /** When the window closes that is open at this time; empty if none is. */
    public Optional<Instant> end(Instant now) {
        var today = now.atZone(zone).toLocalDate();
        return Stream.of(today.minusDays(1), today)
                .filter(day -> !now.isBefore(day.atTime(from).atZone(zone).toInstant()))
                .map(day -> day.plusDays(until.isBefore(from) ? 1 : 0)
                        .atTime(until)
                        .atZone(zone)
                        .toInstant())
                .filter(now::isBefore)
                .findFirst();
    }

    @Override
    public String toString() {
        return from + "-" + until + " " + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone);
    }
}
