package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.internal.simulation.etcd.EtcdClusters;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that get another name or other roles, and joins that were given up. */
class ChangedMembersTest {
    private Lab lab = Lab.built();

    private Lab defined(Consumer<Cluster.Builder> change) {
        return new Lab(lab.cluster.with(change), lab.fleet);
    }

    private static void says(String words, Object said) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    @Test
    void aNodeIsNotRenamed() {
        var masters = lab.cluster.masters();
        var errors = defined(c -> c.masters(Host.of("m1", "10.0.0.1"), Host.of("m2", "10.0.0.2"), masters.get(2))
                        .workers(Host.of("w1", "10.0.0.11")))
                .plan()
                .errors();
        for (var last : List.of("1", "2", "11")) {
            says("keep the name: Host.of(\"ip-10-0-0-" + last + "\", \"10.0.0." + last + "\")", errors);
        }
    }

    @Test
    void aHostGivesUpOneRoleByLeavingFirst() {
        var wayOut = "a host cannot give up only one of its roles";
        var noMaster =
                defined(c -> c.masters("10.0.0.1", "10.0.0.2").etcd(Etcd.external("10.0.0.1", "10.0.0.2", "10.0.0.3")));
        says(
                "only as etcd members: ip-10-0-0-3: keep the role, because " + wayOut,
                noMaster.plan().errors());
        lab = defined(c -> c.etcd(Etcd.external("10.0.0.1", "10.0.0.2", "10.0.0.11")));
        says(wayOut, lab.plan().errors());

        defined(c -> c.masters("10.0.0.1", "10.0.0.2").leaving("10.0.0.3"))
                .apply()
                .orThrow();
        lab.apply().orThrow();
        lab.isDone();
    }

    @Test
    void aWorkerThatIsToBeAMasterIsToldToLeaveFirst() {
        var errors = defined(c -> c.masters("10.0.0.1", "10.0.0.2", "10.0.0.11")
                        .workers(List.of())
                        .leaving("10.0.0.3"))
                .plan()
                .errors();
        assertEquals(1, errors.size(), errors::toString);
        says("first apply a definition that names the host in .leaving(..)", errors);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLearnerOfAnAbandonedJoinLeavesBeforeAnotherHostJoins(boolean stacked) {
        if (stacked) {
            lab = Lab.built(lab.cluster.with(c -> c.etcd(Etcd.stacked())));
        }
        lab.wipe("ip-10-0-0-3");
        var etcd = EtcdClusters.in(lab.fleet).running().getFirst().cluster();
        EtcdClusters.add(etcd, "", "https://10.0.0.6:2380", true);
        says("the join of https://10.0.0.6:2380 never finished", lab.plan().errors());
        defined(c -> c.leaving("10.0.0.6")).apply().orThrow();
        assertEquals(List.of(3, 3L), List.of(etcd.members.size(), etcd.voters()));
    }
}
