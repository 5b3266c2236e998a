package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forecast in the plans of all kinds of drains, and the ways on from its refusal. On simulated hosts. */
class DrainForecastTest {
    private static final String BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String SHOP = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: shop, namespace: default}
            spec:
              replicas: 2
              selector: {matchLabels: {app: shop}}
              template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: main, image: "nginx:1.28"}]}}
            """;
    private static final String BUDGET = """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: shop, namespace: default}
            spec: {maxUnavailable: %d, selector: {matchLabels: {app: shop}}}
            """;

    private final Host w1 = Host.of("w1", "10.0.0.11");
    private final Host w2 = Host.of("w2", "10.0.0.12");
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(w1)
                    .network(Cni.bridge("10.244.0.0/16")));
    private final Cluster newer = cluster.with(c -> c.kubernetes("1.36.3"));
    private SimulatedFleet fleet;
    private Kha kha;

    @AfterEach
    void close() {
        kha.close();
    }

    private void given(Cluster built) {
        fleet = SimulatedFleet.of(built.with(c -> c.workers(w1, w2)));
        kha = Built.kha(fleet);
        kha.apply(kha.plan(built)).orThrow();
    }

    private void post(String list, String object) {
        assertEquals(201, fleet.ask("POST", list, "application/json", object).status());
    }

    private void relax() {
        fleet.ask("PATCH", BUDGETS + "/shop", "application/merge-patch+json", "{spec: {maxUnavailable: 2}}");
    }

    private static void blocks(Object told, String node) {
        assertTrue(told.toString().contains("default/shop will block the drain of " + node), told::toString);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external", "stacked", "binaries"})
    @TakesTurns
    void everyKindOfDrainIsRefused_butNotTheReplacementOfTheNode(String layout) {
        var built = switch (layout) {
            case "init" -> InitLayout.of(cluster);
            case "stacked" -> cluster.with(c -> c.etcd(Etcd.stacked()));
            case "binaries" -> cluster.with(c -> c.binaries(Binaries.units()));
            default -> cluster;
        };
        given(built);
        post(DEPLOYMENTS, SHOP);
        post(BUDGETS, BUDGET.formatted(1));
        var upgrade = kha.plan(built.with(c -> c.kubernetes("1.36.3")));
        blocks(upgrade.errors(), "w1");
        assertEquals(ErrorCode.DRAIN_BLOCKED, ErrorCode.likelyCause(upgrade.diagnostics()));
        blocks(
                kha.plan(built.with(c -> c.maintenance(m -> m.hostUpdate("now"))))
                        .errors(),
                "w1");
        blocks(
                kha.plan(built.with(c -> c.workers(List.of()).leaving(List.of(w1))))
                        .errors(),
                "w1");
        blocks(kha.plan(built.with(c -> c.outForRepair("w1"))).errors(), "w1");
        blocks(kha.planHostReset(built, "w1").errors(), "w1");
        assertEquals(built.warnings(), kha.plan(built).problems());
        kha.apply(kha.plan(built.with(c -> c.workers(w2).leaving(List.of(w1))))).orThrow();
    }

    @Test
    void aSingleNodeIsUpgradedOnceTheBudgetOfItsAddonAllowsIt() {
        Function<Integer, Cluster> allowing = pods -> cluster.with(c -> c.workers(List.of())
                .mastersRunPods(true)
                .addons(Addons.of(Manifests.of("shop", SHOP + "---\n" + BUDGET.formatted(pods)))));
        given(allowing.apply(1));
        var upgraded = allowing.apply(1).with(c -> c.kubernetes("1.36.3"));
        var plan = kha.plan(upgraded);
        blocks(plan.errors(), "m1");
        assertTrue(plan.problems().toString().contains("coredns on m1 fit on no other node"), plan::diff);
        relax();
        kha.apply(kha.plan(upgraded)).orThrow();
    }

    @Test
    void podsWhoseTemplateNamesTheirNodeAreNoReasonToRefuse() {
        given(cluster);
        post(DEPLOYMENTS, SHOP.replace("{containers:", "{nodeName: w1, containers:"));
        post(BUDGETS, BUDGET.formatted(1));
        var plan = kha.plan(newer);
        assertEquals(List.of(), plan.errors());
        assertTrue(plan.problems().toString().contains("default/shop may block"), plan::diff);
    }

    @Test
    void aHostThatIsOutForRepairTakesNoPods() {
        given(cluster.with(c -> c.workers(w1, w2)));
        post(DEPLOYMENTS, SHOP);
        post(BUDGETS, BUDGET.formatted(1));
        var out = cluster.with(c -> c.workers(w1, w2).outForRepair("w2"));
        kha.apply(kha.plan(out)).orThrow();
        blocks(kha.plan(out.with(c -> c.kubernetes("1.36.3"))).errors(), "w1");

        var back = cluster.with(c -> c.workers(w1, w2));
        var upgraded = back.with(c -> c.kubernetes("1.36.3"));
        blocks(kha.plan(upgraded).errors(), "w1");
        kha.apply(kha.plan(back)).orThrow();
        assertEquals(List.of(), kha.plan(upgraded).errors());
    }

    @Test
    void anInterruptedRunIsWarnedOfAndNotRefused() {
        given(cluster);
        post(DEPLOYMENTS, SHOP);
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("upgrade apply"), Fault.exit(1, "cut"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(newer)));
        post(BUDGETS, BUDGET.formatted(1));
        var plan = kha.plan(newer);
        blocks(plan.problems(), "w1");
        assertTrue(kha.apply(plan).toString().contains("w1 stays cordoned"));
        assertEquals(List.of(), kha.plan(newer).errors());
        relax();
        Converged.to(kha, newer);
    }

    @Test
    void aSavedPlanOutlivesAnotherForecast_andWaitsWhileABudgetBlocks() {
        given(cluster);
        var saved = kha.plan(newer).toJson();
        post(DEPLOYMENTS, SHOP);
        post(BUDGETS, BUDGET.formatted(1));
        blocks(kha.apply(Plan.read(newer, saved)), "w1");
        relax();
        kha.apply(Plan.read(newer, saved)).orThrow();
    }
}
