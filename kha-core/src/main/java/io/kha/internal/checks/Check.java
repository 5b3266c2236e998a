package io.kha.internal.checks;

import io.kha.internal.model.Draft;

/** Checks one part of a cluster's definition. Reports nothing that another check already reports. */
@FunctionalInterface
interface Check {
    void check(Draft draft, Findings findings);
}
