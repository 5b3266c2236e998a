package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.Version;
import io.kha.examples.Lab;
import io.kha.k8s.Application;
import io.kha.k8s.ClusterClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Two upgrades, by packages or with {@code KHA_LAB_LAYOUT=binaries} from binaries, to the versions in {@code KHA_LAB_UPGRADES}: one under load, and one that is interrupted again and again. */
@Tag("proof")
@Tag("kept")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public class UpgradeTest extends OnTheLab {
    public static final String APPLICATION = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: web}
            data:
              nginx.conf: |
                user root; pid /var/lib/nginx/pid; error_log stderr; events {}
                http { access_log off; server { listen 80; location / { return 200; } } }
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 3
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers:
                  - name: nginx
                    image: kha.lab/nginx:1
                    command: [nginx, -c, /etc/web/nginx.conf, -g, "daemon off;"]
                    ports: [{containerPort: 80}]
                    volumeMounts: [{name: web, mountPath: /etc/web}]
                  volumes: [{name: web, configMap: {name: web}}]
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: web}
            spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
            """;

    /** The cluster after so many upgrades. */
    private Cluster after(int upgrades) {
        var first = Lab.ofThisProcess();
        var version = Version.parse((first.version() + " " + first.get("KHA_LAB_UPGRADES")).split(" ", -1)[upgrades]);
        var lab = labAt(version);
        if (binaries) {
            return lab.fromBinaries();
        }
        var archives = Stream.concat(
                        lab.cluster().images().archives().stream(),
                        Stream.of(Path.of(lab.get("LAB_IMAGES"), "nginx.tar")))
                .toArray(Path[]::new);
        return lab.packages(lab.cluster())
                .with(c -> c.images(i -> i.archives(archives))
                        .kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "2h"))));
    }

    @Test
    @Order(1)
    void usersDoNotNoticeAnUpgrade() throws Exception {
        become(after(0));
        try (var client = ClusterClient.through(lab.ssh(), cluster, kha.access(cluster))) {
            Application.deploy(client.api(), APPLICATION);
        }
        publishClusterInfo();
        budget(3);
        eventually(
                "a budget that never allows is named",
                Duration.ofMinutes(1),
                () -> kha.plan(after(1)).errors().toString().contains("default/web") ? "" : "not named");
        budget(2);
        eventually(
                "the plan has no errors",
                Duration.ofMinutes(1),
                () -> kha.plan(after(1)).errors().stream().map(Object::toString).collect(Collectors.joining()));
        Files.writeString(Path.of("target", "upgrade.diff"), kha.plan(after(1)).diff());
        try (var api = Load.onApi(cluster, script.ssh("master-1", "cat /etc/kubernetes/pki/ca.crt"));
                var web = new Load(
                        SocketFactory.getDefault(),
                        new InetSocketAddress(cluster.masters().getFirst().address(), 30080),
                        "/")) {
            try {
                become(after(1));
            } finally {
                System.out.println("    API: " + api + "\n    service: " + web);
            }
            assertTrue(api.failures() <= 0.001, api::toString);
            assertEquals(0, web.failures(), web::toString);
        }
        isAt(after(1));
    }

    private void budget(int pods) {
        persistently("patch", "pdb", "web", "-p", "{\"spec\": {\"minAvailable\": " + pods + "}}");
    }

    private void isAt(Cluster wanted) {
        var version = "v" + wanted.kubernetes();
        assertFalse(persistently("get", "nodes").contains("SchedulingDisabled"));
        if (binaries) {
            wanted.hosts()
                    .forEach(host -> assertEquals(
                            "Kubernetes " + version,
                            script.ssh(
                                    host.name(),
                                    "for p in $(pgrep ^kube); do /proc/$p/exe --version; done | sort -u")));
            return;
        }
        var images = persistently("-n", "kube-system", "get", "pods", "-o", "jsonpath={..spec.containers[*].image}");
        assertEquals(
                Set.of(version),
                Pattern.compile("kube-[a-z-]+:(\\S+)")
                        .matcher(images)
                        .results()
                        .map(found -> found.group(1))
                        .collect(Collectors.toSet()));
        assertTrue(persistently("-n", "kube-system", "get", "cm", "kubeadm-config", "-o", "yaml")
                .contains("kubernetesVersion: " + version));
    }

    @Test
    @Order(2)
    void anInterruptedUpgradeGoesOn() throws IOException {
        Dying.in(after(2), "master-1", binaries ? "restart kube-apiserver" : "upgrade apply", 10);
        Dying.in(after(2), "master-2", binaries ? "restart kube-apiserver" : "upgrade node", 10);
        script.crash("master-2");
        script.boot("master-2");
        Dying.in(after(2), "master-3", binaries ? "reload kubelet" : "install kubelet", 0);
        Dying.in(after(2), "worker-1", "script drain", 2);
        Dying.in(after(2), "worker-2", "restart kubelet", 0);
        become(after(2));
        isAt(after(2));
    }
}
