package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.kubernetes.Token;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.util.LinkedHashSet;
import java.util.Set;

/** Before each operation, takes a token from every API server, and shows all tokens so far to all of them. */
final class PodTokens {
    final Set<Token> held = new LinkedHashSet<>();
    final Set<String> refusals = new LinkedHashSet<>();
    private final SimulatedFleet fleet;

    PodTokens(SimulatedFleet fleet) {
        this.fleet = fleet;
        look();
        fleet.failAlways(
                point -> {
                    if (point.op() != null) {
                        look();
                    }
                    return false;
                },
                Fault.exit(1, "never"));
    }

    void look() {
        fleet.hosts().forEach(host -> Processes.of(host, "kube-apiserver").forEach(it -> held.add(Token.issuedBy(it))));
        for (var host : fleet.hosts()) {
            Processes.of(host, "kube-apiserver")
                    .forEach(server -> held.stream()
                            .filter(token -> !token.isAcceptedBy(server))
                            .forEach(token -> refusals.add(host.name() + " refuses " + token)));
        }
    }

    void assertNoneWasRefused() {
        look();
        assertEquals(Set.of(), refusals);
    }
}
