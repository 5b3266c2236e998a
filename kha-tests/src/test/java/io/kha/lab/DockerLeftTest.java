package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.ContainerRuntime;
import io.kha.examples.Lab;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster on Docker gets two more masters, whose members are containers, and then moves to containerd. */
@Tag("proof")
@Tag("kept")
class DockerLeftTest extends OnTheLab {
    @Test
    void nodesMoveToContainerd() {
        become(cluster.with(c -> c.masters(cluster.masters().getFirst())));
        become(cluster);
        var lasting =
                "sha256sum /etc/kubernetes/manifests/* /etc/kubernetes/pki/*.crt /etc/kha/keepalived.conf /usr/bin/kube*";
        var before = script.ssh("master-2", lasting);
        var env = new HashMap<>(lab.env());
        env.put("LAB_RUNTIME", "containerd");
        become(new Lab(env).cluster().with(c -> c.runtime(ContainerRuntime.containerd())));
        assertEquals(before, script.ssh("master-2", lasting));
        assertFalse(persistently("get", "nodes", "-o", "wide").contains("docker"));
        cluster.hosts()
                .forEach(host -> assertEquals(
                        "", script.ssh(host.name(), "docker ps -aq").strip()));
        masters()
                .forEach(master -> script.ssh(master, "systemctl is-active kha-etcd && systemctl is-active kha-nginx"));
    }
}
