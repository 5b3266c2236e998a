package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.step.Recipe;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which login and which host key a host of a cluster gets. */
@Timeout(120)
class LoginsByHostTest extends WithSshd {
    private static final Host HERE = Host.of("here", Sshd.ADDRESS);
    private static final String NAME = "here.example.org";

    private static Cluster pooled(Host host) {
        return Cluster.of(
                "prod",
                c -> c.kubernetes("1.34.2")
                        .masters(host)
                        .pools(Pool.named("edge").hosts(List.of(host)))
                        .programs(Programs.present())
                        .network(Cni.bridge("10.244.0.0/16")));
    }

    /** The cluster of a plan for which the host's DNS name had the loopback address. */
    private static Cluster resolved(Host host) {
        String json;
        try (var kha = Kha.over(SimulatedFleet.of(pooled(HERE)), o -> o.recipe(Recipe.of(List.of())))) {
            json = kha.plan(pooled(HERE)).toJson();
        }
        return Plan.read(pooled(host), json.replaceFirst("\\{", "{\"addresses\": {\"" + NAME + "\": \"127.0.0.1\"},"))
                .cluster();
    }

    private static void connects(Ssh ssh, Cluster cluster) throws InterruptedException {
        ssh.connect(cluster.masters().getFirst(), cluster).close();
    }

    private static String refused(Kind kind, Ssh ssh, Cluster cluster) {
        var e = assertThrows(TransportException.class, () -> connects(ssh, cluster));
        assertEquals(kind, e.kind(), e.getMessage());
        return e.getMessage();
    }

    @Test
    void the_login_of_a_host_goes_before_that_of_its_pool_and_the_common_one() throws Exception {
        try (var sshd = Sshd.start(folder)) {
            var right = sshd.ssh().port(sshd.port);
            var common = right.user("common");
            var cluster = pooled(HERE);

            var others = common.forHost("there", right).forPool("gpu", right);
            assertTrue(refused(Kind.AUTHENTICATION, others, cluster).contains("common"));
            connects(common.forPool("edge", right), cluster);
            var pool = common.forPool("edge", right.user("pooled"));
            assertTrue(refused(Kind.AUTHENTICATION, pool, cluster).contains("pooled"));
            connects(pool.forHost("here", pool.user(Sshd.ME)), cluster);
            assertEquals(Sshd.ME, whoami(pool.forHost(Sshd.ADDRESS, right), HERE));
            assertTrue(refused(Kind.REFUSED, pool, HERE).getMessage().contains("connect(host, cluster)"));
        }
    }

    @Test
    void a_pool_has_its_own_key_port_and_jump_host() throws Exception {
        try (var gate = Sshd.start(folder);
                var inner = Sshd.start(Files.createDirectory(folder.resolve("inner")))) {
            var common = gate.ssh().port(gate.port);
            connects(common.forPool("edge", inner.ssh().port(inner.port).jump(HERE, common)), pooled(HERE));
            assertTrue(inner.log().contains("Accepted publickey"), inner::log);
            assertTrue(gate.log().contains("target 127.0.0.1 port " + inner.port), gate::log);

            connects(inner.ssh().port(gate.port), pooled(inner.host())); // the definition's port stays
        }
    }

    @Test
    void a_host_by_name_is_dialled_at_its_address_and_known_by_its_name() throws Exception {
        try (var sshd = Sshd.start(folder)) {
            var cluster = resolved(Host.of("here", NAME).port(sshd.port));
            var named = sshd.ssh().knownHosts(sshd.knownHosts("[" + NAME + "]:PORT {host_ed25519}"));
            connects(named, cluster);
            connects(named.user("common").forHost(NAME, named), cluster);
            connects(sshd.ssh().pin(NAME, sshd.fingerprint("host_ed25519")), cluster);
            connects(sshd.ssh().reachedAt(NAME, Sshd.ADDRESS), cluster);
            assertTrue(refused(Kind.HOST_KEY, sshd.ssh(), cluster).contains(NAME));
        }
    }

    @Test
    void bad_values_are_refused_when_they_are_set() {
        var ssh = Ssh.as("ops");
        assertThrows(IllegalArgumentException.class, () -> ssh.port(0));
        assertThrows(IllegalArgumentException.class, () -> ssh.user("two words"));
        assertThrows(IllegalArgumentException.class, () -> ssh.forPool(" ", ssh));
        assertThrows(IllegalArgumentException.class, () -> ssh.forHost("ops@w1", ssh));
        assertThrows(IllegalArgumentException.class, () -> ssh.forHost("w1:2222", ssh));
    }
}
