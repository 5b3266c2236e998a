package io.kha.internal.progress;

import io.kha.Event;
import io.kha.JsonDocument;
import io.kha.internal.util.Lists;
import java.time.Duration;
import java.util.List;

/**
 * A run is still waiting, and longest for this host.
 *
 * @param host empty for work on this machine
 * @param step empty outside of a step, as for the lock
 * @param others the other hosts that are busy
 */
public record Waiting(String host, String step, String what, Duration took, List<String> others)
        implements JsonDocument, Event {
    public static final Duration EVERY = Duration.ofSeconds(15);

    @Override
    public String toString() {
        return (host.isEmpty() ? "" : host + ": ")
                + (step.isEmpty() ? "still waiting for " : step + ": still running: ")
                + what
                + (took.toSeconds() == 0 ? "" : " (" + took.toSeconds() + " s)")
                + (others.isEmpty() ? "" : "; also waiting for " + Lists.few(others));
    }
}
