package io.kha;

import io.kha.internal.util.Shown;
import java.util.OptionalInt;

/**
 * The state of a cluster, and how many failures its control plane can take now.
 *
 * @param state the state
 * @param failuresTolerated how many more masters or etcd members can fail, whichever they are, while the API and the controllers still
 *     work. Zero if the cluster is down; empty if that depends on something that kha could not read
 * @param reason what has failed, is unknown or has no spare, for people; may be empty
 * @param differs whether a difference from the definition was seen, in whatever state. Only a plan finds all of them
 */
public record Health(State state, OptionalInt failuresTolerated, String reason, boolean differs)
        implements JsonDocument {
    /** What somebody on call has to know. A known failure counts before what is unknown, and that before a difference. */
    public enum State {
        /** There is evidence that no API server serves. */
        DOWN,
        /** kha could not ask the API, or it could not read a part of the cluster and found no failure in the rest. */
        UNKNOWN,
        /** The API serves, but something has failed or is about to, or etcd has two members, which is less available than one. */
        DEGRADED,
        /** The cluster works, but differs from its definition, for example before an upgrade. */
        DIFFERS,
        /** The cluster works as defined, and kha has found nothing that a restart would break. One master is enough for that. */
        HEALTHY
    }

    public Health {
        state = state == State.HEALTHY && differs ? State.DIFFERS : state;
        reason = Shown.visible(reason);
    }

    /** Returns one line, such as {@code DEGRADED, can take no failure: 2 of 3 etcd members work}. */
    @Override
    public String toString() {
        int count = failuresTolerated.orElse(-1);
        var risk = "can take "
                + (count < 0
                        ? "an unknown number of failures"
                        : count == 0 ? "no failure" : Shown.counted(count, "failure"));
        var fact = switch (state) {
            case DOWN -> "API DOWN";
            case UNKNOWN -> "state UNKNOWN" + (count < 0 ? "" : ", " + risk);
            case DEGRADED -> "DEGRADED, " + risk;
            case DIFFERS -> "works but differs from the definition, " + risk;
            case HEALTHY -> risk;
        };
        return reason.isEmpty() ? fact : fact + ": " + reason;
    }
}
