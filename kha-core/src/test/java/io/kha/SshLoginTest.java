package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SshLoginTest {
    private static final String BASE =
            "name: prod\nkubernetes: 1.36.2\nnetwork: {bridge: 10.244.0.0/16}\nmasters: [10.0.0.11]\n";

    @TempDir
    Path folder;

    @Test
    void aHostGoesBeforeItsPoolAndTheCluster_andAllIsWrittenBack() throws IOException, InterruptedException {
        var cluster = Definition.read(Files.writeString(folder.resolve("cluster.yaml"), BASE + """
                ssh: {user: ops, key: ~/id, port: 23, knownHosts: known}
                workers: [{name: w1, address: 10.0.0.21}, {name: w2, address: w2.example.org, port: 24}]
                pools: [{name: gpu, ssh: {user: gpu, jump: gate}, hosts: [{address: 10.0.0.21, ssh: {user: own}}, w2]}]
                leaving: [{address: "10.0.0.[31:32]", ssh: {port: 25}}]
                """));
        var top = SshLogin.defaults().user("ops").key(Path.of("~/id")).knownHosts(folder.resolve("known"));
        assertEquals(top.port(23), cluster.ssh(cluster.masters().getFirst()));
        assertEquals(top.port(23).user("own").jump("gate"), cluster.ssh(cluster.host("w1")));
        assertEquals(top.user("gpu").jump("gate"), cluster.ssh(cluster.host("w2")));
        assertEquals(top.port(25), cluster.ssh(cluster.leaving().get(1)));
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
        assertEquals(cluster, Definition.parse(Definition.toJson(cluster)));
        var printed = DefinitionFiles.of(folder.resolve("cluster.yaml")).toYaml();
        assertEquals(cluster, Definition.parse(printed));

        var named = cluster.with(c -> c.ssh(s -> s.forHost("w2.example.org", h -> h.address("203.0.113.2"))));
        var resolved = Resolution.with(named, Resolution.lookUp(named, _ -> List.of("10.0.0.22")));
        assertEquals(
                Optional.of("203.0.113.2"), resolved.ssh(resolved.host("w2")).address());
        assertThrows(
                InvalidClusterException.class, () -> cluster.with(c -> c.ssh(s -> s.forHost("w9", h -> h.port(1)))));
    }

    @Test
    void aKeyInTheHomeFolderIsWrittenForEveryColleague() {
        var text =
                Definition.toYaml(Definition.parse(BASE + "ssh: {key: ~/a}\nworkers: [{address: w, ssh: {key: ~/b}}]"));
        assertTrue(text.contains("~/a") && text.contains("~/b"), text);
    }

    @Test
    void aHostThatIsTakenOutTakesItsLoginAlong_andOneThatIsRenamedDoesNotLoseIt() {
        var cluster = Definition.parse(BASE + "workers: [{name: w1, address: 10.0.0.21, ssh: {user: own}}]");
        var leaving = cluster.with(c -> c.workers(List.of()).leaving(cluster.workers()));
        assertEquals(cluster.ssh(), leaving.ssh());
        assertEquals(Definition.parse(BASE), leaving.with(c -> c.leaving(List.of())));
        assertThrows(InvalidClusterException.class, () -> cluster.with(c -> c.workers("10.0.0.21")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssh: {password: hunter2} | give passwords to Ssh
            ssh: {jump: "ops:hunter2@gate"} | ssh.jump: this is not a jump host
            ssh: {key: "-----BEGIN PRIVATE KEY----- hunter2"} | the path of its file
            ssh: {key: LS0tLS1CRUdJTihunter2} | the content of a private key
            ssh: {address: 203.0.113.1} | under ssh of a host
            pools: [{name: a, hosts: [10.0.0.21], ssh: {config: a}}] | at the top level
            workers: [{address: 10.0.0.21, ssh: {port: 0}}] | workers[0].ssh.port: 0 is not a port
            workers: [{address: 10.0.0.21, ssh: {address: "a:22"}}] | without a user, a port
            workers: [{address: "10.0.0.[21:22]", ssh: {address: a}}] | at the same address and port
            workers: [{address: w, ssh: {port: 1}}];pools: [{name: a, hosts: [{address: w, ssh: {port: 2}}]}] | twice with different SSH settings
            workers: [{name: v, address: w, ssh: {port: 1}}];pools: [{name: a, hosts: [{address: w, ssh: {port: 2}}]}] | already has SSH settings
            """)
    void aMistakeIsNamed_andNoSecretRepeated(String lines, String words) {
        var said = assertThrows(InvalidClusterException.class, () -> Definition.parse(BASE + lines.replace(';', '\n')))
                .getMessage();
        assertTrue(said.contains(words) && !said.contains("hunter2"), said);
    }
}
