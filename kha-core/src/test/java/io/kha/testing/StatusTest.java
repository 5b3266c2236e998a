package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.ClusterStatus;
import io.kha.EtcdMemberStatus;
import io.kha.HostStatus;
import io.kha.Leader;
import io.kha.internal.simulation.etcd.EtcdClusters;
import io.kha.internal.simulation.etcd.EtcdctlProgram;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The parts of a status that need no Kubernetes API. */
class StatusTest {
    private final Lab lab = new Lab();

    private ClusterStatus status() {
        try (var kha = lab.kha()) {
            return kha.status(lab.cluster);
        }
    }

    @Test
    void ofBareHosts() {
        var status = status();
        assertTrue(status.hosts().stream().allMatch(HostStatus::reachable));
        assertEquals(List.of("master", "etcd"), status.host("ip-10-0-0-1").roles());
        assertEquals(
                Optional.of("Debian GNU/Linux forky/sid"),
                status.host("ip-10-0-0-1").os());
        assertEquals(Optional.empty(), status.host("ip-10-0-0-1").ready());
        assertEquals("nobody: no member runs", status.leader(Leader.ETCD).toString());
        assertEquals(
                "nobody: no master has the address", status.leader(Leader.VIP).toString());
        assertFalse(status.leader(Leader.SCHEDULER).known());
        assertEquals(List.of(), status.certificates());
    }

    @Test
    void ofAClusterWithADeadMaster() {
        lab.apply().orThrow();
        var before = status();
        var leader = before.leader(Leader.ETCD).host().orElseThrow();
        lab.fleet.crash(lab.fleet.host(leader));
        var status = status();
        assertFalse(status.host(leader).reachable());
        assertFalse(status.complete());
        assertFalse(status.host(leader).unreachableReason().isEmpty());
        var members = status.etcd();
        assertEquals(3, members.size());
        for (var member : members) {
            var dead = member.name().equals(leader);
            assertEquals(dead ? Optional.empty() : Optional.of(true), member.healthy());
            assertEquals(Optional.of(false), member.learner(), "from the other members");
        }
        assertEquals(
                1,
                members.stream()
                        .map(EtcdMemberStatus::leader)
                        .filter(Optional.of(true)::equals)
                        .count());
        assertFalse(status.leader(Leader.ETCD).hosts().contains(leader));
        assertTrue(status.leader(Leader.VIP).host().isPresent());
        var ends = status.certificates().stream().map(c -> c.end()).toList();
        assertEquals(ends.stream().sorted().toList(), ends);
    }

    @Test
    void ofAMemberThatDoesNotReturnTheMemberList() {
        lab.apply().orThrow();
        var leader = status().leader(Leader.ETCD);
        var real = new EtcdctlProgram(EtcdClusters.in(lab.fleet));
        lab.fleet.programWhenInstalled(
                "etcdctl",
                (host, argv, input) ->
                        argv.contains("member") && !leader.hosts().contains(host.name())
                                ? Program.failed(1, "Error: etcdserver: request timed out")
                                : real.run(host, argv, input));
        var status = status();
        assertEquals(leader.hosts(), status.leader(Leader.ETCD).hosts());
        assertEquals(3, status.etcd().size());
    }
}
