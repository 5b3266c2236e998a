package io.kha;

import io.kha.internal.util.Shown;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Something that a drill stopped on a host, and the host that took over. Immutable. */
public final class Failover implements JsonDocument {
    private final String from;
    private final Instant at;
    private final @Nullable String to;
    private final @Nullable Duration after;

    private Failover(String from, Instant at, @Nullable String to, @Nullable Duration after) {
        this.from = Shown.visible(from);
        this.at = at;
        this.to = to == null ? null : Shown.visible(to);
        this.after = after;
    }

    static Failover by(String from, Instant at, String to, Duration after) {
        return new Failover(from, at, Objects.requireNonNull(to, "to"), Objects.requireNonNull(after, "after"));
    }

    static Failover byNobody(String from, Instant at) {
        return new Failover(from, at, null, null);
    }

    /** The host on which the drill stopped something. */
    public String from() {
        return from;
    }

    /** When it had stopped. */
    public Instant at() {
        return at;
    }

    /** The host that took over; empty if none did, and for an apiserver, whose requests all others take. */
    public Optional<String> to() {
        return Optional.ofNullable(to);
    }

    /** The time from then until another host had taken over. */
    public Optional<Duration> after() {
        return Optional.ofNullable(after);
    }

    @Override
    public String toString() {
        return from + (to == null || after == null ? "" : " -> " + to + " after " + Shown.time(after));
    }
}
