package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Definition;
import io.kha.Host;
import io.kha.Pool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command without a login option. The hosts' keys are known only by their second addresses, so no other way leads to them. */
@Tag("proof")
@Tag("bare")
class LoginsInTheFileTest extends OnTheLab {
    @Test
    void theCommandBuildsAClusterWhoseHostsHaveOtherAddressesForSsh() throws IOException {
        var known = Files.readString(Path.of(lab.get("LAB_KNOWN_HOSTS")));
        for (var host : cluster.hosts()) {
            script.ssh(host.name(), "ip address add " + forSsh(host) + "/24 dev eth0");
            known = known.replace(host.address(), forSsh(host));
        }
        Files.writeString(file("known_hosts"), known);
        Files.copy(Path.of(lab.get("LAB_KEY")), file("key"));
        var master = cluster.masters().getFirst();
        var worker = cluster.workers().getFirst();
        var defined = cluster.with(c -> c.ssh(s -> s.forHost(master.name(), h -> h.address(forSsh(master)))
                        .forHost(worker.name(), h -> h.address(forSsh(worker))))
                .pools(Pool.named("inner").hosts(worker.name()).ssh(s -> s.jump("root@" + forSsh(master)))));
        var yaml = Definition.toYaml(defined);
        Files.writeString(file("cluster.yaml"), yaml + "ssh: {user: ops, key: key, knownHosts: known_hosts}\n");
        run("host-keys");
        run("apply --yes");
        var addresses = persistently("get", "nodes", "-o", "jsonpath={.items[*].status.addresses[0].address}");
        assertEquals(master.address() + " " + worker.address(), addresses.strip());

        Files.move(file("key"), file("other"));
        Files.writeString(file("cluster.yaml"), yaml + "ssh: {key: other, knownHosts: known_hosts}\n");
        run("plan"); // exits with 0 only if nothing is to do
        assertFalse(run("history --revision 1").contains("ssh:"));
    }

    private static String forSsh(Host host) {
        return host.address().replaceFirst("\\d+$", "1$0");
    }

    private String run(String words) {
        var line = "env -u SSH_AUTH_SOCK java " + lab.get("KHA_LAB_LAUNCHER") + " " + words + " -f \"$0\"";
        var said = Command.run(List.of("bash", "-c", line, file("cluster.yaml").toString()))
                .orFail("kha " + words);
        System.out.println("$ kha " + words + "\n" + said);
        return said;
    }
}
