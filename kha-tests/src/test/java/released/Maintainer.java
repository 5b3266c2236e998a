package released;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Metrics;
import io.kha.Plan;
import io.kha.Pool;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A program for 80b5873d. This file does not change any more: it has to compile and to run as it is. With that release, it has written the
 * files in {@code src/test/resources/released/80b5873d}.
 */
final class Maintainer {
    static final Secret SECRET = Secret.of("A".repeat(43) + "=");
    static final String MAPS = "/api/v1/namespaces/default/configmaps";

    static final Cluster PROD = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11"))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .downloads(d -> d)
                    .ssh(login -> login.user("ops"))
                    .system(s -> s.modules("dm_crypt").sysctl(Map.of("vm.max_map_count", "262144")))
                    .maintenance(m -> m.afterReturn(Gate.pause(Duration.ofSeconds(1)))));

    static final Cluster UPGRADED = PROD.with(c -> c.kubernetes("1.36.2"));

    static final Cluster STORAGE = PROD.with(c -> c.network(Cni.cilium("10.244.0.0/16", "1.19.6"))
            .outForRepair("w1")
            .pools(Pool.named("disks")
                    .hosts("10.0.0.21")
                    .holdVersion(true)
                    .ssh(login -> login.jump("ops@bastion.example.org"))
                    .system(s -> s.debianPackages("open-iscsi")
                            .services("iscsid")
                            .containerd(d -> d.root("/data/containerd"))))
            .maintenance(m -> m.beforeDrain(Gate.command("true"))));

    private Maintainer() {}

    /** Takes the folder for the files. */
    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        Files.writeString(folder.resolve("prod.yaml"), Definition.toYaml(PROD));
        Files.writeString(folder.resolve("storage.json"), Definition.toJson(STORAGE));
        var fleet = SimulatedFleet.of(PROD);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run).author("nightly"))) {
            kha.apply(kha.plan(PROD)).orThrow();
            fleet.ask("POST", MAPS, "application/json", "{\"metadata\": {\"name\": \"kept\"}}");
            try (var out = Files.newOutputStream(folder.resolve("prod.backup"))) {
                kha.backup(PROD, Backup.to(out).encrypted(SECRET));
            }
            var backup = Backup.at(folder.resolve("prod.backup")).encrypted(SECRET);
            kha.apply(kha.resetCluster(PROD)).orThrow();
            kha.apply(kha.restore(PROD, backup)).orThrow();
            fleet.advance(Duration.ofHours(1));

            Files.writeString(folder.resolve("upgrade.json"), kha.plan(UPGRADED).toJson());
            Files.writeString(
                    folder.resolve("restore.json"), kha.restore(PROD, backup).toJson());
            Files.writeString(
                    folder.resolve("reset.json"), kha.resetHosts(PROD, "w1").toJson());
            Files.writeString(
                    folder.resolve("rotate.json"),
                    kha.rotate(PROD, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA)
                            .toJson());
            fleet.host("m1").delete("/etc/sysctl.d/90-kha.conf");
            var repair = Files.writeString(
                    folder.resolve("repair.json"), kha.plan(PROD).toJson());
            kha.apply(Plan.read(PROD, repair)).orThrow();
            Metrics.of(kha.status(PROD)).with(kha.verify(PROD).orThrow()).write(folder.resolve("kha.prom"));
        }
    }
}
