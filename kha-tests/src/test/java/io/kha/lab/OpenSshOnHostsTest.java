package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Kha;
import io.kha.Secret;
import io.kha.Version;
import io.kha.examples.OpenSsh;
import io.kha.testing.TransportKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster is built through {@link OpenSsh}, and upgraded to the version in {@code KHA_LAB_UPGRADES}. */
@Tag("proof")
@Tag("kept")
class OpenSshOnHostsTest extends OnTheLab {

    /** The master's commands share a connection, and its sudo wants a password. The worker has a login for each command. */
    private Path config() throws IOException {
        return Files.write(
                file("ssh_config"),
                List.of(
                        "IdentityFile " + lab.get("LAB_KEY"),
                        "IdentityAgent none",
                        "UserKnownHostsFile " + lab.get("LAB_KNOWN_HOSTS"),
                        "Host " + cluster.masters().getFirst().address(),
                        "  User dev",
                        "  ControlMaster auto",
                        "  ControlPath " + lab.get("LAB_STATE") + "/openssh-control",
                        "  ControlPersist 10",
                        "Host *",
                        "  User ops"));
    }

    @Test
    void isBuiltAndUpgraded_andTheKitLeavesItAsItIs() throws Exception {
        script.ssh("master-1", "sed -i '1i AllowTcpForwarding no' /etc/ssh/sshd_config && systemctl reload ssh");
        var transport = OpenSsh.transport(config()).sudoPassword(Secret.of("lab-password"));
        kha.close();
        kha = Kha.over(transport);
        TransportKit.verify(transport, cluster.masters().getFirst());
        become(cluster);

        var newer = labAt(Version.parse(lab.get("KHA_LAB_UPGRADES"))).cluster();
        become(newer);
        assertEquals(
                "v" + newer.kubernetes() + " v" + newer.kubernetes(),
                persistently("get", "nodes", "-o", "jsonpath={.items[*].status.nodeInfo.kubeletVersion}")
                        .strip());

        for (var host : newer.hosts()) {
            TransportKit.verify(transport, host);
        }
        TransportKit.verify(lab.ssh(), newer.workers().getFirst());
        clean(newer, "healthy after the kit", Duration.ofSeconds(30));
        var plan = kha.plan(newer);
        assertTrue(plan.isUpToDate(), plan::diff);

        kha.close();
        var left = "ls /var/tmp | grep kha-; pgrep -af 'kha-[i]s-there|kha-[t]ransport-kit'; pgrep -ax cat; true";
        for (var host : newer.hosts()) {
            eventually(
                    "nothing is left",
                    Duration.ofSeconds(20),
                    () -> script.ssh(host.name(), left).strip());
        }
    }
}
