package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Fix;
import io.kha.Kha;
import io.kha.fixtures.Fleets;
import io.kha.internal.simulation.kubernetes.ApiServers;
import io.kha.testing.SimulatedFleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An operator who takes the actions of the first remedy of verify's first finding, and reads no text. */
final class FirstRemedy implements AutoCloseable {
    static final String YAML = """
            name: prod
            kubernetes: 1.34.3
            masters: [{name: "m[1:3]", address: "10.0.0.[11:13]"}]
            workers: [{name: w1, address: 10.0.0.21}]
            endpoint: {vip: 10.0.0.10}
            etcd: {stacked: true}
            network: {flannel: 10.244.0.0/16}
            """;
    private static final Cluster FIRST = Definition.parse(YAML);

    final SimulatedFleet fleet;
    final Kha kha;
    Cluster cluster;

    /** The ids of the actions so far. */
    final List<String> taken = new ArrayList<>();

    /** What a person does for a manual action. */
    Runnable byHand = () -> {
        throw new AssertionError("the remedy needs a person");
    };

    /** Whether an apply only has to be planned without an error. */
    boolean onlyPlans;

    FirstRemedy() {
        this(Built.fleet(FIRST), FIRST);
    }

    FirstRemedy(SimulatedFleet fleet, Cluster cluster) {
        this.fleet = fleet;
        this.cluster = cluster;
        kha = Built.kha(fleet);
    }

    /** After the kubelets have noticed changed manifests. */
    List<Diagnostic> findings() {
        fleet.advance(Duration.ofMinutes(2));
        return kha.verify(cluster).findings();
    }

    /** Follows first remedies until verify finds nothing. Fails for a refusal, and if one that was followed comes again. */
    void toTheEnd() {
        var followed = new ArrayList<Fix>();
        for (var findings = findings(); !findings.isEmpty(); findings = findings()) {
            var first = findings.getFirst();
            assertTrue(!first.remedies().isEmpty(), () -> "no remedy for " + first);
            var fix = first.remedies().getFirst();
            assertTrue(!followed.contains(fix) && followed.size() < 4, () -> "a loop at " + first);
            followed.add(fix);
            follow(fix);
            if (onlyPlans) {
                return;
            }
        }
    }

    void follow(Fix fix) {
        for (var action : fix.actions()) {
            taken.add(action.id());
            if (action.kind().equals(Fix.Action.EDIT)) {
                var edit = Fix.of(fix.text(), List.of(action));
                cluster = Definition.parse(Definition.edit(Definition.toYaml(cluster), edit));
            } else if (action.kind().equals(Fix.Action.MANUAL)) {
                byHand.run();
            } else if (action.kind().equals(Fix.Action.COMMAND)) {
                run(action);
            } else if (action.id().equals("adopt")) {
                cluster = kha.adopt(cluster.masters().getFirst());
            } else {
                assertEquals("apply", action.id(), fix::toString);
                apply(fix);
            }
        }
    }

    /** Other commands than a deletion only show a cause, and a manual action follows them. */
    private void run(Fix.Action action) {
        var command = action.arguments().getOrDefault("command", "");
        if (command.startsWith("rm ")) {
            action.hosts().forEach(host -> fleet.host(host).delete(command.replaceAll("^rm |'", "")));
        }
    }

    private void apply(Fix fix) {
        var plan = kha.plan(cluster);
        assertEquals(List.of(), plan.errors(), () -> "refused: " + fix);
        if (!onlyPlans) {
            kha.apply(confirmed(plan)).orThrow();
        }
    }

    /** The masters without which the simulated API does not answer. */
    List<String> indispensable() {
        return cluster.masters().stream()
                .map(master -> master.name())
                .filter(name -> {
                    var copy = Fleets.copy(fleet);
                    copy.crash(copy.host(name));
                    copy.advance(Duration.ofMinutes(1));
                    return ApiServers.in(copy).all().isEmpty();
                })
                .toList();
    }

    @Override
    public void close() {
        kha.close();
    }
}
