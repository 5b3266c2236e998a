package io.kha.internal.step;

import io.kha.step.StatusPart;

/** A part of a status that a cluster's health is computed from, so verify reads it too. */
public interface HealthPart extends StatusPart {
    /** Components that have instances but no leader. */
    String APISERVER = "apiserver";

    String ENDPOINT = "endpoint";

    /** The endpoint in use, if it is not the definition's. It counts as working unless it is known to be down. */
    String OTHER_ENDPOINT = "other endpoint";

    /** Has an instance if the hosts have no cluster yet. */
    String UNBUILT = "unbuilt";

    static boolean is(StatusPart part) {
        return part instanceof HealthPart || part.findsLeaders();
    }
}
