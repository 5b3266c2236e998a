package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Plans;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.model.RootCauses;
import io.kha.internal.remedy.Remedy;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class PlanWarningsTest {
    private static final Cluster CLUSTER =
            Cluster.of("prod", c -> c.kubernetes("1.36.2").masters("10.0.0.1").network(Cni.bridge("10.244.0.0/16")));

    private final Plan plan = PlanInternals.changed(
            Plans.of(CLUSTER, List.of(), List.of(), 0, List.of())
                    .plus(List.of(
                            Diagnostic.warning("dns", "risky", "edit").withCode(ErrorCode.INVALID_DEFINITION),
                            Diagnostic.warning("prod", "no API", "wait").withCode(ErrorCode.UNSAFE_CHANGE),
                            Diagnostic.warning("drain", "a is down", "scale").withCode(ErrorCode.DRAIN_BLOCKED),
                            Diagnostic.warning("drain", "b is down", "scale").withCode(ErrorCode.DRAIN_BLOCKED))),
            parts -> parts.highlights = List.of(Highlight.of(Highlight.EFFECT, "outage", "", "", List.of(), "no API")));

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
    void aRefusedPlanCountsItsPostponements() {
        var waits = plan.plus(List.of(Diagnostic.warning("postponed", "a", "b").withCode(ErrorCode.POSTPONED)));
        assertEquals("prod: no changes now, other work is postponed, 3 warnings", waits.toString());
        var refused = waits.plus(List.of(Diagnostic.error("", "bad", "fix").withCode(ErrorCode.DRIFT)));
        assertEquals("prod: cannot be applied: 1 problem, 4 warnings", refused.toString());
    }

    @Test
    void aSavedPlanKeepsItsLayout() {
        var what = Diagnostic.error("", "old", "").withAside("by a day");
        var refused = plan.plus(List.of(Remedy.RENEW.run().to(what, Wording.COMMAND)));
        var read = Plan.read(CLUSTER, refused.toJson());
        assertEquals(refused.problems(), read.problems());
        assertTrue(read.summary().contains("old\n  by a day\n  help: run\n          kha renew\n"), read::summary);
    }

    @Test
    void aHostNamedCauseIsNoRootCause() {
        var warned = plan.plus(List.of(
                Diagnostic.warning("cause", "old", "renew"),
                Diagnostic.warning(RootCauses.IN_PLAN, "m1 is off", "start it")));
        assertTrue(warned.summary().contains("warning: old\n  --> cause\n"), warned::summary);
        assertTrue(warned.summary().contains("\ncause: m1 is off\n"), warned::summary);
    }

    @Test
    void aLongRemedyIsKnownByItsActions_notByItsWords() {
        var renew = Remedy.RENEW.run().fixes(Wording.COMMAND).getFirst().actions();
        BiFunction<ErrorCode, List<Fix.Action>, Diagnostic> error = (code, actions) -> Diagnostic.error("", "bad", "")
                .withCode(code)
                .withRemedies(code.id(), List.of(Fix.of(code.id(), actions).withLines(List.of("a", "b", "c"))));
        var alike = plan.plus(List.of(error.apply(ErrorCode.DRIFT, renew), error.apply(ErrorCode.NOT_BUILT, renew)));
        assertTrue(alike.summary().contains("help: see error[drift] above"), alike::summary);
        var manual = plan.plus(
                List.of(error.apply(ErrorCode.DRIFT, List.of()), error.apply(ErrorCode.NOT_BUILT, List.of())));
        assertFalse(manual.summary().contains("above"), manual::summary);
    }

    @Test
    void aDefinitionsWarningHasItsPositionAsData_andShowsItOnce() {
        var cluster = Definition.parse("""
                name: prod
                kubernetes: 1.36.2
                masters: [10.0.0.1]
                network: {bridge: 10.244.0.0/16}
                kubeadm: {kubelet: {maxPods: many}}
                """);
        var warning = cluster.warnings().getFirst();
        assertEquals("kubeadm.kubelet.maxPods", warning.where());
        assertEquals(ErrorCode.INVALID_KUBELET_VALUE, warning.code());
        assertTrue(warning.message().startsWith("line 5, column 21, kubeadm.kubelet.maxPods: "), warning::message);
        var text = Messages.of(List.of(warning));
        assertTrue(text.contains("  --> line 5:21: kubeadm.kubelet.maxPods\n"), text);
        var warned = Plans.of(cluster, List.of(), List.of(), 0, List.of()).plus(cluster.warnings());
        assertTrue(warned.summary().contains(text), warned::summary);
        assertEquals(cluster.warnings(), Plan.read(cluster, warned.toJson()).diagnostics());
    }

    @Test
    void errorsComeBeforeAllWarnings() {
        var refused = plan.plus(List.of(Diagnostic.error("", "bad", "fix").withCode(ErrorCode.DRIFT)));
        assertTrue(refused.summary().startsWith(refused + "\nerror[drift]: bad\n"), refused::summary);
    }
}
