package io.kha.internal.step;

import io.kha.step.StatusPart;

/** A part of a status that a cluster's health is computed from, so verify reads it too. */
public interface HealthPart extends StatusPart {
    /** Components that have instances but no leader. */
    String APISERVER = "apiserver";

    String ENDPOINT = "endpoint";

    /** Has an instance if the cluster does not use the definition's endpoint yet. */
    String NEW_ENDPOINT = "new endpoint";

    static boolean is(StatusPart part) {
        return part instanceof HealthPart || part.findsLeaders();
    }
}
