package io.kha;

import io.kha.internal.document.Stored;
import java.util.OptionalInt;

/** The state of a cluster, and how many failures its control plane can take now. Immutable. */
public final class Health implements JsonDocument {
    /** What somebody on call has to know. Of those that apply, a cluster has the first. */
    public enum State {
        /** The API does not serve. */
        DOWN,
        /** kha cannot tell whether the API serves, for example because no master answers. */
        UNKNOWN,
        /** The API serves, but something has failed or could not be read, or etcd has two members, which is less available than one. */
        DEGRADED,
        /** The cluster works, but differs from its definition, for example before an upgrade. */
        DIFFERS,
        /** None of these. */
        HEALTHY
    }

    private final State state;
    private final OptionalInt failuresTolerated;
    private final String reason;
    private final boolean differs;

    Health(State state, OptionalInt failuresTolerated, String reason, boolean differs) {
        this.state = state == State.HEALTHY && differs ? State.DIFFERS : state;
        this.failuresTolerated = failuresTolerated;
        this.reason = reason;
        this.differs = differs;
    }

    static Health from(Stored json) {
        return new Health(
                json.at("state").among(State.values()),
                json.at("failuresTolerated").count(),
                json.at("reason").shown(),
                json.at("differs").flag());
    }

    /** Adds what checks have found. */
    Health with(boolean faults, boolean differences) {
        boolean works = state == State.HEALTHY || state == State.DIFFERS;
        return new Health(works && faults ? State.DEGRADED : state, failuresTolerated, reason, differs || differences);
    }

    /** The state. */
    public State state() {
        return state;
    }

    /**
     * How many more masters or etcd members can fail, whichever they are, while the API and the controllers still work. Zero if the cluster
     * is down; empty if that depends on something that kha could not read.
     */
    public OptionalInt failuresTolerated() {
        return failuresTolerated;
    }

    /** What has failed, is unknown or has no spare, for people; may be empty. */
    public String reason() {
        return reason;
    }

    /** Whether a difference from the definition was seen, in whatever state. Only a plan finds all of them. */
    public boolean differs() {
        return differs;
    }

    /** Returns these values as JSON, with the names of the accessors as keys. An unknown number is null. */
    @Override
    public String toJson() {
        return JsonDocument.super.toJson();
    }

    /** Returns one line, such as {@code DEGRADED, can take no failure: 2 of 3 etcd members work}. */
    @Override
    public String toString() {
        int count = failuresTolerated.orElse(-1);
        var risk = "can take "
                + (count < 0
                        ? "an unknown number of failures"
                        : count == 0 ? "no failure" : Plan.counted(count, "failure"));
        var fact = switch (state) {
            case DOWN -> "API DOWN";
            case UNKNOWN -> "state UNKNOWN";
            case DEGRADED -> "DEGRADED, " + risk;
            case DIFFERS -> "works but differs from the definition, " + risk;
            case HEALTHY -> risk;
        };
        return reason.isEmpty() ? fact : fact + ": " + reason;
    }
}
