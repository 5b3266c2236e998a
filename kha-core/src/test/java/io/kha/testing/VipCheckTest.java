package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** verify says where the VIP is, and of whom it cannot tell. */
class VipCheckTest {
    private static final String IP = "/usr/bin/ip";

    private final Lab lab = new Lab();

    @BeforeEach
    void build() {
        lab.apply().orThrow();
        lab.isDone();
    }

    private List<String> findings() {
        return lab.findings("endpoint/vip");
    }

    private static String untold(String host) {
        return "ERROR endpoint/vip " + host
                + ": the host's addresses are unknown, because `ip -o addr show` failed with exit status ";
    }

    @Test
    void where_the_command_is_missing_nobody_knows_whether_the_vip_is() {
        lab.fleet.host("ip-10-0-0-1").delete(IP); // who has it
        assertEquals(
                List.of(
                        untold("ip-10-0-0-1") + "127 (ip: not found): install iproute2 on the host, then verify again",
                        "WARNING endpoint/vip: the VIP 10.0.0.80 is on none of the masters that kha could check:"
                                + " check these masters, because one of them may have the VIP: [ip-10-0-0-1]"),
                findings());
    }

    @Test
    void a_dead_master_has_one_finding() {
        lab.fleet.crash(lab.fleet.host("ip-10-0-0-1"));
        try (var kha = Kha.over(lab.fleet, o -> o.api(Lab.API).executor(Runnable::run))) {
            var found = kha.verify(lab.cluster).findings();
            assertEquals(1, found.size(), found::toString);
            assertTrue(found.toString().contains("one more failure stops etcd"), found::toString);
        }
    }

    @Test
    void where_another_has_it_only_the_host_that_does_not_tell_is_named() {
        lab.fleet.host("ip-10-0-0-2").delete(IP);
        assertEquals(
                List.of(untold("ip-10-0-0-2") + "127 (ip: not found): install iproute2 on the host, then verify again"),
                findings());
    }

    @Test
    void what_had_no_time_to_end_has_said_nothing() {
        lab.fleet.program("ip", (_, _, _) -> Program.failed(137, ""));
        var found = findings();
        assertEquals(4, found.size(), found::toString);
        assertEquals(
                untold("ip-10-0-0-1") + "137: run this command on the host to see why it fails, then verify again",
                found.get(0));
        assertEquals(
                "WARNING endpoint/vip: the VIP 10.0.0.80 is on none of the masters that kha could check: check these"
                        + " masters, because one of them may have the VIP: [ip-10-0-0-1, ip-10-0-0-2, ip-10-0-0-3]",
                found.get(3));
    }

    @Test
    void a_vip_that_is_on_no_host_is_an_error() {
        lab.cluster.masters().forEach(master -> lab.fleet.host(master.name()).delete("/etc/kha/keepalived-check"));
        assertEquals(
                List.of(
                        "ERROR endpoint/vip: the VIP 10.0.0.80 is on no host:"
                                + " read keepalived's log on the masters, because the load balancer's check fails on every master"),
                findings());
    }
}
