package io.kha.internal.recipe.components;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Programs;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.step.Decision;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rule for waiting for the other masters. */
class ComponentsTest {
    private static final Unfinished MARKER = new Unfinished("work");
    private static final Pattern SERVER = Pattern.compile("the apiserver of \\S*(\\d) is ready");

    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.3")
                    .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final Host second = cluster.masters().get(1);
    private final SimulatedFleet fleet = SimulatedFleet.of(cluster);

    private record Work(BiFunction<Seen, Fleet, List<Op>> ops) implements BuiltInStep {
        @Override
        public String id() {
            return "work";
        }

        @Override
        public String title() {
            return "the work is done";
        }

        @Override
        public List<Read<?>> reads(Scope scope) {
            return Stream.concat(Roles.reads().stream(), Stream.of(MARKER.read()))
                    .toList();
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.of("it is due", ops.apply(seen, fleet));
        }
    }

    @BeforeEach
    void masters() {
        fleet.hosts().forEach(host -> {
            host.write(Notes.MASTER, "");
            host.write(Roles.KUBELET.path(), "");
        });
    }

    /** For each master, the numbers of the masters that it waits for, in their order. */
    private List<String> waits(BiFunction<Seen, Fleet, List<Op>> ops) {
        var recipe = Recipe.of(List.of(Placement.on(Cluster::masters, new Work(ops))));
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run).recipe(recipe))) {
            return kha.plan(cluster).steps().stream()
                    .map(step -> SERVER.matcher(step.diff().toString())
                            .results()
                            .map(found -> found.group(1))
                            .collect(Collectors.joining()))
                    .toList();
        }
    }

    @Test
    void aMasterWaitsForTheOthersFirstAndForItselfLast() {
        assertEquals(
                List.of("231", "132", "123"), waits((seen, all) -> Components.inTurn(MARKER, List.of(), seen, all)));
    }

    @Test
    void anInterruptedMasterDoesNotAskTheOthers() {
        fleet.host(second.name()).write(MARKER.read().path(), "");
        assertEquals(List.of("231", "2", "123"), waits((seen, all) -> Components.inTurn(MARKER, List.of(), seen, all)));
    }

    @Test
    void aMasterThatIsDownIsWaitedForOnlyAfterItsTurn() {
        assertEquals(
                List.of("31", "2", "123"),
                waits((seen, all) -> Components.inTurn(MARKER, List.of(), seen, all, second::equals)));
    }

    @Test
    void workThatLeavesAMasterWholeWaitsAlsoAfterAnInterruption() {
        fleet.host(second.name()).write(MARKER.read().path(), "");
        assertEquals(List.of("23", "13", "12"), waits(Components::awaitOthers));
    }
}
