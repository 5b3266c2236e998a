package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlanWarningsTest {
    private static final Cluster CLUSTER =
            Cluster.of("prod", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge("10.244.0.0/16")));

    private final Plan plan = Plan.of(CLUSTER, List.of(), List.of(), 0, List.of())
            .plus(List.of(
                    Diagnostic.of(ErrorCode.INVALID_DEFINITION, Problem.warning("dns", "risky", "edit")),
                    Diagnostic.of(ErrorCode.UNSAFE_CHANGE, Problem.warning("prod", "no API", "wait")),
                    Diagnostic.of(ErrorCode.DRAIN_BLOCKED, Problem.warning("drain", "a is down", "scale")),
                    Diagnostic.of(ErrorCode.DRAIN_BLOCKED, Problem.warning("drain", "b is down", "scale"))))
            .withHighlights(List.of(Highlight.of(Highlight.EFFECT, "outage", "", "", List.of(), "no API")));

    @Test
    void theMostHarmfulComeFirst_andNothingIsSaidTwice() {
        assertEquals("""
                prod: no changes, 3 warnings
                Effects:  no API
                            help: wait
                warning[drain-blocked]: a is down
                  --> drain
                  also: b is down
                  help: scale
                warning[invalid-definition]: risky
                  --> dns
                  help: edit
                """, plan.summary());
        assertEquals(plan.summary(), Plan.read(CLUSTER, plan.toJson()).summary());
    }

    @Test
    void errorsComeBeforeAllWarnings() {
        var refused = plan.plus(List.of(Diagnostic.of(ErrorCode.DRIFT, Problem.error("", "bad", "fix"))));
        assertTrue(refused.summary().startsWith(refused + "\nerror[drift]: bad\n"), refused::summary);
    }
}
