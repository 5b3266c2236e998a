package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.Plan;
import java.util.List;

/** Asserts that a cluster is as its definition says. */
final class Converged {
    private Converged() {}

    /** Applies a definition by a saved plan, and returns the plan. */
    static Plan to(Kha kha, Cluster wanted) {
        var plan = kha.plan(wanted);
        kha.apply(Plan.read(wanted, plan.toJson())).orThrow();
        check(kha, wanted);
        return plan;
    }

    /** Nothing is left to do or to find. */
    static void check(Kha kha, Cluster wanted) {
        var again = kha.plan(wanted);
        assertTrue(again.isEmpty() && again.errors().isEmpty(), again::diff);
        assertEquals(List.of(), kha.verify(wanted).findings());
    }
}
