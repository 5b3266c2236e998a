package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Event} with its time, its cluster and its run, for {@link Kha.Builder#listener}.
 *
 * @param cluster the name of the cluster; empty at the start and end of a call that takes only a master
 * @param run the id of the call: the same for all of its events, and different for every call. A run that finds a host locked names the
 *     holder by the part before the last hyphen
 * @param time when it happened, by the clock of the run
 * @param took how long the operations of the step have taken on this host so far, in this run
 * @param event what happened, on which host and in which step
 * @param waitedFor the event that let the step of this event begin: the end of the step that it waited for last, on this host or on
 *     another. Empty for the first steps of a run
 * @param title the title of the event's step, as the plan has it; the step's id if the plan does not have that step
 */
public record RunEvent(
        String cluster,
        String run,
        Instant time,
        Duration took,
        Event event,
        @JsonIgnore Optional<Event> waitedFor,
        @JsonIgnore String title)
        implements JsonDocument {
    /** Returns an event that waited for no other. */
    public static RunEvent of(String cluster, String run, Instant time, Duration took, Event event) {
        return new RunEvent(cluster, run, time, took, event, Optional.empty(), event.step());
    }

    @JsonProperty("event")
    private Map<String, @Nullable Object> eventKeys() {
        return event.toMap();
    }

    /** Returns cluster, run and event in one line. */
    @Override
    public String toString() {
        return cluster + " " + run + " " + event;
    }
}
