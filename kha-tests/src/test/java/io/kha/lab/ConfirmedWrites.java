package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Cluster;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.k8s.ClusterClient;
import io.kha.ssh.Ssh;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;

/** Writes to a cluster whenever its API takes writes, and remembers those that were confirmed. */
final class ConfirmedWrites {
    private final Ssh ssh;
    private final Set<String> confirmed = new ConcurrentSkipListSet<>();
    private int next;

    ConfirmedWrites(Ssh ssh) {
        this.ssh = ssh;
    }

    /** Writes two ConfigMaps a second while the work runs. */
    void during(Cluster cluster, Runnable work) {
        var ended = new AtomicBoolean();
        var writer = CompletableFuture.runAsync(() -> write(cluster, ended), Thread.ofPlatform()::start);
        try {
            work.run();
        } finally {
            ended.set(true);
            writer.join();
        }
    }

    private void write(Cluster cluster, AtomicBoolean ended) {
        while (!ended.get()) {
            try (var kha = Kha.over(ssh);
                    var client = ClusterClient.through(ssh, cluster, kha.access(cluster))) {
                while (!ended.get()) {
                    var name = "write-" + next++;
                    new CoreV1Api(client.api())
                            .createNamespacedConfigMap(
                                    "default", new V1ConfigMap().metadata(new V1ObjectMeta().name(name)))
                            .execute();
                    confirmed.add(name);
                    OnTheLab.pause(Duration.ofMillis(500));
                }
            } catch (ApiException | KhaException _) {
                OnTheLab.pause(Duration.ofSeconds(5));
            }
        }
    }

    /** Asserts that the cluster has all confirmed writes, and returns their number. */
    int areAllIn(Cluster cluster) throws ApiException {
        try (var kha = Kha.over(ssh);
                var client = ClusterClient.through(ssh, cluster, kha.access(cluster))) {
            var lost = new TreeSet<>(confirmed);
            new CoreV1Api(client.api())
                    .listNamespacedConfigMap("default")
                    .execute()
                    .getItems()
                    .forEach(map -> lost.remove(map.getMetadata().getName()));
            assertEquals(Set.of(), lost, "confirmed writes are lost");
            return confirmed.size();
        }
    }
}
