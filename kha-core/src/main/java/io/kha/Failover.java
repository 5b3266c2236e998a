package io.kha;

import io.kha.internal.util.Shown;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Something that a drill stopped on a host, and the host that took over.
 *
 * @param from the host on which the drill stopped something
 * @param at when it had stopped
 * @param to the host that took over; empty if none did, and for an apiserver, whose requests all others take
 * @param after the time from then until another host had taken over, cut to milliseconds
 */
public record Failover(String from, Instant at, Optional<String> to, Optional<Duration> after) implements JsonDocument {
    public Failover {
        from = Shown.visible(from);
        to = to.map(Shown::visible);
        after = after.map(time -> time.truncatedTo(ChronoUnit.MILLIS));
    }

    @Override
    public String toString() {
        return from
                + to.map(host -> " -> " + host).orElse("")
                + after.map(time -> " after " + Shown.time(time)).orElse("");
    }
}
