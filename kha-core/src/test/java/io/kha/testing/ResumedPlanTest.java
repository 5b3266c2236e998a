package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.fixtures.HistoryWrites;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.step.Recipe;
import io.kha.transport.Op;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A saved plan whose run failed somewhere on its way does the rest: the document that was approved, and that of what remained. */
class ResumedPlanTest {
    private static final int RUNS = Integer.getInteger("kha.resumed", 2);

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(
            value = Trial.Kind.class,
            names = {"BRING_UP", "WORKER_ADDED", "ETCD_ARGUMENT", "ROUTER_ID", "BY_HAND"})
    @TakesTurns
    void theRestIsDone(Trial.Kind kind) {
        var whole = Trial.prepared(kind);
        whole.apply().orThrow();
        var operations = new TreeMap<String, Integer>();
        whole.fleet.log().stream()
                .filter(e -> !e.what().contains(HistoryWrites.FILE) && !e.what().contains(HistoryWrites.INIT_COPY))
                .forEach(e -> operations.merge(e.host(), 1, Integer::sum));
        for (int run = 0; run < RUNS; run++) {
            @SuppressWarnings("EnumOrdinal") // any number that differs by kind will do
            long seed = kind.ordinal() * 1000L + run;
            goesOn(kind, operations, new Random(seed), run % 2 == 0);
        }
    }

    /** The runtime's configuration is decided with a look at the masters, the rest of that step without. */
    @Test
    void aHalfDoneStepOnTheOnlyChangedHostGoesOn() {
        var cluster = Cluster.of(
                "two",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.11")
                        .workers("10.0.0.21")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        var fleet = SimulatedFleet.of(cluster);
        fleet.failAt(p -> p.host().equals("ip-10-0-0-11") && p.kind() == Point.Kind.OP, Fault.exit(1, "no"));
        fleet.failAt(
                p -> p.op() instanceof Op.Install i && i.versions().containsKey("containerd"), Fault.exit(1, "no"));
        try (var kha = Kha.over(fleet, o -> o.recipe(Recipe.standard(null)).executor(Runnable::run))) {
            var saved = Plan.read(cluster, kha.plan(cluster).toJson());
            assertInstanceOf(Outcome.Failed.class, kha.apply(saved));
            fleet.clearFailures();
            kha.apply(saved).orThrow();
        }
    }

    private static void goesOn(Trial.Kind kind, Map<String, Integer> operations, Random random, boolean remaining) {
        var lab = Trial.prepared(kind);
        var host = operations.keySet().stream().toList().get(random.nextInt(operations.size()));
        var index = 1 + random.nextInt(operations.get(host));
        var json = lab.plan().toJson();
        var first = new int[1];
        lab.fleet.failAt(
                p -> p.host().equals(host)
                        && p.kind() == Point.Kind.OP
                        && !HistoryWrites.is(p.op())
                        && ++first[0] == index,
                Fault.exit(1, "no"));
        var name = kind + ", operation " + index + " on " + host;
        var failed = assertInstanceOf(Outcome.Failed.class, apply(lab, json), name);
        var rest = apply(lab, remaining ? failed.remaining().toJson() : json);
        assertInstanceOf(Outcome.Applied.class, rest, () -> name + ": " + rest);
        lab.isDone();
    }

    private static Outcome apply(Lab lab, String json) {
        try (var kha = lab.kha()) {
            return kha.apply(Plan.read(lab.cluster, json));
        }
    }
}
