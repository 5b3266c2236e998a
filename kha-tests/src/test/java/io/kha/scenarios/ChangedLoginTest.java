package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Connection;
import io.kha.transport.Transport;
import io.kha.transport.TransportException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangedLoginTest {
    private static final String BASE =
            "name: prod\nkubernetes: 1.36.2\nnetwork: {bridge: 10.244.0.0/16}\nmasters: [10.0.0.11]\n";

    private static Cluster as(String user) {
        return Definition.parse(BASE)
                .with(c -> c.pools(Pool.masters().ssh(s -> s.jump(user)))
                        .ssh(s -> s.user(user).key(Path.of(user)).forHost("10.0.0.11", h -> h.address(user))));
    }

    @Test
    void aColleagueAppliesASavedPlan_andNobodySeesAChange() {
        try (var kha = Kha.over(SimulatedFleet.of(as("alice")))) {
            var saved = kha.plan(as("alice")).toJson();
            assertFalse(saved.contains("alice"));
            kha.apply(Plan.read(as("bob"), saved)).orThrow();
            var again = kha.plan(as("alice"));
            assertTrue(again.isEmpty() && !again.updatesHistory(), again::diff);
            assertFalse(kha.history(as("alice")).getFirst().definition().contains("ssh"));
        }
    }

    @Test
    void aConnectionIsNotKeptForAnotherLogin() {
        var fleet = SimulatedFleet.of(as("staging"));
        var users = new ArrayList<String>();
        try (var kha = Kha.over(new Transport() {
            @Override
            public Connection connect(Host host) throws InterruptedException {
                return fleet.connect(host);
            }

            @Override
            public Connection connect(Host host, Cluster cluster) throws InterruptedException {
                users.add(cluster.ssh().user().orElseThrow());
                return connect(host);
            }
        })) {
            List.of("staging", "staging", "prod").forEach(user -> kha.history(as(user)));
        }
        assertEquals(List.of("staging", "prod"), users);
    }

    @Test
    void aTransportThatWouldLoseTheLoginRefuses() {
        var cluster = as("ops");
        Transport wrapper = host -> SimulatedFleet.of(cluster).connect(host);
        assertThrows(
                TransportException.class,
                () -> wrapper.connect(cluster.masters().getFirst(), cluster));
    }
}
