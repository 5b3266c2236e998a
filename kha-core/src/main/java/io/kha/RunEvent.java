package io.kha;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An {@link Event} with its time, its cluster and its run, for {@link Kha.Builder#listener}. Immutable. */
public final class RunEvent implements JsonDocument {
    private final String cluster;
    private final String run;
    private final Instant time;
    private final Duration took;
    private final Event event;
    private final @Nullable RunEvent before;

    private RunEvent(String cluster, String run, Instant time, Duration took, Event event, @Nullable RunEvent before) {
        this.cluster = Objects.requireNonNull(cluster, "cluster");
        this.run = Objects.requireNonNull(run, "run");
        this.time = Objects.requireNonNull(time, "time");
        this.took = Objects.requireNonNull(took, "took");
        this.event = Objects.requireNonNull(event, "event");
        this.before = before;
    }

    /** Returns an event for the test of a listener. The methods with the names of the parameters return the values. */
    public static RunEvent of(String cluster, String run, Instant time, Duration took, Event event) {
        return new RunEvent(cluster, run, time, took, event, null);
    }

    /** Returns this event with the event that its step waited for. */
    public RunEvent after(RunEvent before) {
        return new RunEvent(cluster, run, time, took, event, Objects.requireNonNull(before, "before"));
    }

    /** What happened, on which host and in which step. */
    public Event event() {
        return event;
    }

    /** The name of the cluster; empty at the start and end of a call that takes only a master. */
    public String cluster() {
        return cluster;
    }

    /**
     * The id of the call: the same for all of its events, and different for every call. A run that finds a host locked names the holder
     * by the part before the last hyphen.
     */
    public String run() {
        return run;
    }

    /** When it happened, by the clock of the run ({@link io.kha.step.Source#now}). */
    public Instant time() {
        return time;
    }

    /** How long the operations of the step have taken on this host so far, in this run. */
    public Duration took() {
        return took;
    }

    /**
     * The event that let the step of this event begin: the end of the step that it waited for last, on this host or on another. Empty for the
     * first steps of a run.
     */
    public Optional<RunEvent> waitedFor() {
        return Optional.ofNullable(before);
    }

    /** Returns cluster, run and event in one line. */
    @Override
    public String toString() {
        return cluster + " " + run + " " + event;
    }
}
