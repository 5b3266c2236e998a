package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Version;
import io.kha.examples.Lab;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.util.Lists;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three masters without a worker run an application through an upgrade to {@code KHA_LAB_UPGRADES}. */
@Tag("proof")
@Tag("kept")
class MastersWithPodsTest extends OnTheLab {
    private static Cluster open(Lab lab) {
        var nginx = Path.of(lab.get("LAB_IMAGES"), "nginx.tar");
        return lab.cluster()
                .with(c -> c.workers(List.of())
                        .mastersRunPods(true)
                        .images(i -> i.archives(Lists.with(i.archives(), nginx).toArray(Path[]::new))));
    }

    @Test
    void anApplicationAnswersAllThroughAnUpgrade() throws Exception {
        become(open(lab));
        areOpen();
        try (var client = ClusterClient.through(lab.ssh(), cluster, kha.access(cluster))) {
            Application.deploy(client.api(), UpgradeTest.APPLICATION);
        }
        var newer = open(labAt(Version.parse(lab.get("KHA_LAB_UPGRADES"))));
        eventually(
                "the plan has no errors",
                Duration.ofMinutes(1),
                () -> String.join(
                        "",
                        kha.plan(newer).errors().stream().map(Object::toString).toList()));
        var before = pods();
        var service = new InetSocketAddress(cluster.masters().getFirst().address(), 30080);
        try (var web = new Load(SocketFactory.getDefault(), service, "/")) {
            try {
                become(newer);
            } finally {
                System.out.println("    service: " + web + "\n" + persistently("get", "pods", "-o", "wide"));
            }
            var after = pods();
            assertTrue(Collections.disjoint(before, after), "every pod has moved: " + before + after);
            areOpen();

            become(newer.with(c -> c.mastersRunPods(false)));
            assertEquals(Collections.nCopies(3, NodeRoles.CONTROL_PLANE), words("nodes", "spec.taints[*].key"));
            assertEquals(
                    3,
                    persistently("get", "nodes", "-o", "name", "-l", NodeRoles.NO_BALANCERS)
                            .lines()
                            .count());
            assertEquals(after, pods());
            become(newer);
            areOpen();
            assertEquals(0, web.failures(), web::toString);
        }
    }

    private List<String> words(String kind, String field) {
        return persistently("get", kind, "-o", "jsonpath={.items[*]." + field + "}")
                .replace(' ', '\n')
                .lines()
                .toList();
    }

    private List<String> pods() {
        return words("pods", "metadata.name");
    }

    private void areOpen() {
        assertEquals(List.of(), words("nodes", "spec.taints[*].key"));
        assertFalse(persistently("get", "nodes", "--show-labels").contains(NodeRoles.NO_BALANCERS));
    }
}
