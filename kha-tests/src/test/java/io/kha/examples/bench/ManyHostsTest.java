package io.kha.examples.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Kha;
import io.kha.fixtures.TakesTurns;
import io.kha.step.Recipe;
import io.kha.testing.SimulatedFleet;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host costs the same among many as among few. Counted in bytes that are allocated, which no other load on the machine changes. */
@Tag("slow")
class ManyHostsTest {
    private final com.sun.management.ThreadMXBean threads =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    private record Cost(long plan, long apply, long noOp) {}

    @Test
    void a_host_costs_the_same_among_many() {
        cost(10); // what is made once
        var few = cost(20);
        var many = cost(320);
        near(few.plan(), many.plan(), "plan");
        near(few.apply(), many.apply(), "apply");
        near(few.noOp(), many.noOp(), "plan with nothing to do");
    }

    /** The masters cost the same at each size, so the second and the third size are compared by what they add. */
    @ParameterizedTest
    @ValueSource(strings = {"flannel", "bridge"})
    @TakesTurns
    void a_further_worker_costs_a_plan_the_same_among_many(String network) {
        planned(network, 1); // what is made once
        var few = planned(network, 15);
        var more = planned(network, 35);
        var many = planned(network, 200);
        few.forEach((what, least) -> {
            long first = (more.get(what) - least) / 20;
            long later = (many.get(what) - more.get(what)) / 165;
            // Saved plans repeat the routes up to a limit, which is not reached here.
            double factor = what.equals("toJson") && network.equals("bridge") ? 2 : 1.2;
            assertTrue(
                    later < first * factor, what + ": " + first + " bytes a worker up to 35, " + later + " up to 200");
        });
    }

    private Map<String, Long> planned(String network, int workers) {
        var text = ForecastBench.definition(network, workers);
        long began = threads.getCurrentThreadAllocatedBytes();
        var cluster = Definition.parse(text);
        long read = threads.getCurrentThreadAllocatedBytes() - began;
        try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.executor(Runnable::run))) {
            began = threads.getCurrentThreadAllocatedBytes();
            var plan = kha.plan(cluster);
            long planned = threads.getCurrentThreadAllocatedBytes() - began;
            assertEquals(List.of(), plan.errors());
            return Map.of(
                    "reading", read, "plan", planned, "diff", (long) plan.diff().length(), "toJson", (long)
                            plan.toJson().length());
        }
    }

    @Test
    void a_new_worker_changes_nothing_on_the_others() {
        var cluster = Definition.parse(ForecastBench.definition("flannel", 11));
        var grown = Definition.parse(ForecastBench.definition("flannel", 12));
        var fleet = SimulatedFleet.of(grown);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            fleet.forget();
            kha.apply(kha.plan(grown)).orThrow();
            var changed = grown.workers().stream()
                    .filter(host -> !fleet.log(host.name()).isEmpty())
                    .toList();
            assertEquals(grown.workers().subList(11, 12), changed);
            assertTrue(kha.plan(grown).isUpToDate());
        }
    }

    private static void near(long few, long many, String what) {
        assertTrue(many < few * 1.2, what + ": " + few + " bytes a host among 20, " + many + " among 320");
    }

    private Cost cost(int hosts) {
        var cluster = FileSteps.cluster(hosts);
        var placements = new ArrayList<>(FileSteps.recipe(20).placements());
        placements.set(19, placements.get(19).after("file/10")); // of all hosts
        var recipe = Recipe.of(placements);
        try (var kha = Kha.over(
                SimulatedFleet.of(cluster), o -> o.executor(Runnable::run).recipe(recipe))) {
            long began = threads.getCurrentThreadAllocatedBytes();
            var plan = kha.plan(cluster);
            long planned = threads.getCurrentThreadAllocatedBytes();
            kha.apply(plan).orThrow();
            long applied = threads.getCurrentThreadAllocatedBytes();
            assertEquals(List.of(), kha.plan(cluster).steps());
            long done = threads.getCurrentThreadAllocatedBytes();
            return new Cost((planned - began) / hosts, (applied - planned) / hosts, (done - applied) / hosts);
        }
    }
}
