package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.InvalidClusterException;
import io.kha.transport.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The logins of a definition's file, on real servers. Nothing listens at the addresses that the hosts have in the cluster. */
class DefinedLoginsTest extends WithSshd {
    private final Ssh bare = Ssh.as("nobody").connectAttempts(1);

    private Path write(String name, String text, Object... values) throws IOException {
        for (var value : values) {
            text = text.replaceFirst("%s", value.toString());
        }
        return Files.writeString(folder.resolve(name), text.replace("$ME", Sshd.ME));
    }

    private Cluster defined(String lines, Object... values) throws IOException {
        return Definition.read(write(
                "cluster.yaml", "name: prod\nkubernetes: 1.36.2\nnetwork: {bridge: 10.244.0.0/16}\n" + lines, values));
    }

    private static Path known(Sshd sshd) throws IOException {
        return sshd.knownHosts("[127.0.0.1]:PORT {host_ed25519}");
    }

    private static void connects(Ssh ssh, Cluster cluster) throws InterruptedException {
        ssh.connect(cluster.masters().getFirst(), cluster).close();
    }

    private static void fails(Ssh ssh, Cluster cluster, String words) {
        var said = assertThrows(TransportException.class, () -> connects(ssh, cluster))
                .getMessage();
        assertTrue(said.contains(words), said);
    }

    @Test
    void two_hosts_behind_one_address_of_which_one_is_leaving_and_behind_a_jump_host() throws Exception {
        try (var gate = Sshd.start(folder);
                var inner = Sshd.start(Files.createDirectory(folder.resolve("inner")))) {
            var cluster = defined("""
                    ssh: {user: $ME, key: user, knownHosts: %s, jump: "$ME@127.0.0.1:%s"}
                    masters: [{address: 127.0.0.8, ssh: {address: 127.0.0.1, port: %s, jump: none}}]
                    leaving: [{address: 127.0.0.9, ssh: {address: 127.0.0.1, port: %s, key: inner/user, knownHosts: later}}]
                    """, known(gate).getFileName(), gate.port, gate.port, inner.port);
            connects(bare, cluster);
            assertFalse(gate.log().contains("direct-tcpip"));
            assertEquals(
                    List.of("[127.0.0.1]:" + inner.port),
                    List.copyOf(bare.unknownHostKeys(cluster).keySet()));
            Files.copy(known(inner), folder.resolve("later"));
            var leaving = cluster.leaving().getFirst();
            try (var first = bare.connect(leaving, cluster)) {
                bare.connect(leaving, cluster).close();
                first.tunnel(Sshd.ADDRESS, inner.port).close();
            }
            assertEquals(
                    4, gate.log().split("Accepted publickey", -1).length, "as a host, for the keys, and once for both");
        }
    }

    @Test
    void the_program_goes_before_the_definition_its_inventory_and_its_configuration() throws Exception {
        try (var sshd = Sshd.start(folder)) {
            var config = write(
                    "config",
                    "User configured\nIdentityFile %s\nUserKnownHostsFile /dev/null\nPort %s",
                    folder.resolve("user"),
                    sshd.port);
            write(
                    "hosts",
                    "[masters]\nm1 ip=127.0.0.8 ansible_host=127.0.0.1 ansible_user=listed ansible_port=%s",
                    sshd.port);
            var lines = "masters: [%s]\nssh: {config: config, knownHosts: " + known(sshd) + ", %s}";
            fails(bare, defined(lines, Sshd.ADDRESS, ""), "configured");
            fails(bare, defined(lines, "127.0.0.8", "inventory: hosts"), "listed");
            var cluster = defined(lines, "127.0.0.8", "inventory: hosts, user: written, key: of-a-colleague");
            fails(bare, cluster, "of-a-colleague does not exist");
            var own = bare.key(folder.resolve("user"));
            fails(own, cluster, "written");
            connects(own.user(Sshd.ME), cluster);
            fails(own.user(Sshd.ME).knownHosts(), cluster, ".pin(\"127.0.0.1:" + sshd.port);
            connects(own.config(config).user(Sshd.ME).knownHosts(known(sshd)), defined("masters: [127.0.0.1]"));
        }
    }

    @Test
    void an_inventory_does_not_lead_to_another_machine_of_the_same_name() throws Exception {
        try (var own = Sshd.start(folder);
                var other = Sshd.start(Files.createDirectory(folder.resolve("other")))) {
            write("hosts", "m1 ip=127.0.0.8 ansible_host=127.0.0.1 ansible_user=$ME ansible_port=%s", other.port);
            var lines = "masters: [{name: m1, address: %s}]\nssh: {inventory: hosts, key: %s, knownHosts: %s}";
            connects(bare.port(own.port), defined(lines, Sshd.ADDRESS, "other/user", known(other)));
            write("hosts", "m1 ip=127.0.0.8 ansible_host=localhost ansible_user=$ME ansible_port=%s", other.port);
            connects(bare.port(own.port), defined(lines, Sshd.ADDRESS, "user", known(own)));
        }
    }

    @Test
    void a_jump_host_gets_the_key_of_the_inventory() throws Exception {
        try (var sshd = Sshd.start(folder)) {
            write(
                    "hosts",
                    "127.0.0.1:%s ansible_user=$ME ansible_private_key_file=%s",
                    sshd.port,
                    folder.resolve("user"));
            var lines = "masters: [127.0.0.1]\nssh: {inventory: hosts, jump: '$ME@127.0.0.1:%s', knownHosts: %s}";
            connects(bare, defined(lines, sshd.port, known(sshd)));
        }
    }

    @Test
    void a_pattern_for_the_names_of_nodes_is_named() throws Exception {
        try (var sshd = Sshd.start(folder)) {
            write("config", "Host k8s-*\n User $ME");
            var cluster = defined(
                    "masters: [{name: k8s-1, address: 127.0.0.1}]\nssh: {config: config, key: user, port: %s, knownHosts: %s}",
                    sshd.port, known(sshd));
            assertTrue(bare.check(cluster).toString().contains("config, line 1 does not apply"));
            fails(bare, cluster, "config, line 1 does not apply");
        }
    }

    @Test
    void files_are_checked_without_hosts_and_passphrases() throws Exception {
        Sshd.key(folder, "locked", "ed25519", "a passphrase");
        var hosts = "masters: [127.0.0.8]\nworkers: [127.0.0.9]\n";
        assertEquals(List.of(), bare.check(defined(hosts + "ssh: {key: locked}")));
        var bad = defined(hosts + "ssh: {key: locked.pub, knownHosts: cluster.yaml}");
        assertEquals(
                2,
                assertThrows(InvalidClusterException.class, () -> bare.check(bad))
                        .problems()
                        .size());
    }
}
