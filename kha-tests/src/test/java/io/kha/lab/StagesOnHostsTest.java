package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.Kha;
import io.kha.examples.Lab;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One changed line takes a cluster through the two versions in {@code KHA_LAB_UPGRADES}, while one worker is held and the API and a Service are under load. */
@Tag("proof")
class StagesOnHostsTest {
    @Test
    void eachWorkerIsDrainedOnce_andNoRequestFails(@TempDir Path home) throws Exception {
        var lab = Lab.ofThisProcess();
        var script = new LabScript();
        var versions = (lab.version() + " " + lab.get("KHA_LAB_UPGRADES")).split(" ", -1);
        var user = new Newcomer(home, versions);
        var first = user.definition(versions[0])
                + user.site.lines()
                + "maintenance: {upgradeThrough: [%s]}\npools: [{name: storage, hosts: [%s], holdVersion: true}]\n"
                        .formatted(versions[1], lab.cluster().workers().get(1).address());
        if (lab.inLayout().binaries().isPresent()) {
            first = first.replaceFirst("ignorePreflight: \\[.*?], ", "") + "binaries: {}\n";
        }
        user.write("cluster.yaml", first);
        user.types("kha apply");
        var cluster = Definition.parse(first);
        try (var kha = Kha.over(lab.ssh());
                var client = ClusterClient.through(lab.ssh(), cluster, kha.access(cluster))) {
            Application.deploy(client.api(), UpgradeTest.APPLICATION.replace("kha.lab/nginx:1", "nginx:1.28"));
        }
        var kubelet = script.ssh("worker-2", "pidof kubelet");
        var last = first.replace("kubernetes: " + versions[0], "kubernetes: " + versions[2]);
        String plans;
        try (var api = Load.onApi(cluster, script.ssh("master-1", "cat /etc/kubernetes/pki/ca.crt"));
                var web = new Load(
                        SocketFactory.getDefault(),
                        new InetSocketAddress(cluster.masters().getFirst().address(), 30080),
                        "/")) {
            user.write("cluster.yaml", last);
            plans = user.types("kha apply --diff --confirm prod");
            System.out.println("    service: " + web);
            user.types("for try in 1 2 3 4 5; do kha verify && exit; sleep 10; done; exit 1");
            user.types("kha plan");
            assertTrue(user.types("kha status").contains("held at its version"));
            assertEquals(kubelet, script.ssh("worker-2", "pidof kubelet"));

            user.write("cluster.yaml", last.replace(", holdVersion: true", ""));
            plans += user.types("kha apply --diff --confirm prod");
            user.hasCluster(versions[2]);
            System.out.println("    service: " + web);
            assertEquals(0, web.failures(), web::toString);
            System.out.println("    API: " + api);
            if (cluster.masters().size() > 1) { // a single apiserver is away while it restarts
                assertEquals(0, api.failures(), api::toString);
            }
        }
        // An apply does no more than its plan shows.
        for (var worker : cluster.workers()) {
            assertEquals(
                    1,
                    plans.lines()
                            .filter(line -> line.matches("\\W*script drain: cordon " + worker.name() + "\\b.*"))
                            .count(),
                    worker::name);
        }
    }
}
