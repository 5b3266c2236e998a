package released;

import io.kha.Addons;
import io.kha.Backup;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Manifests;
import io.kha.Oidc;
import io.kha.Pool;
import io.kha.Secret;
import io.kha.ServiceProxy;
import io.kha.SnapshotTimer;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A program for 6edc1b59. This file does not change any more: it has to compile and to run as it is. With that release, it has written the
 * files in {@code src/test/resources/released/6edc1b59}.
 */
final class Provisioner {
    static final Secret SECRET = Secret.of("A".repeat(43) + "=");
    static final String MAPS = "/api/v1/namespaces/default/configmaps";

    static final Cluster PROD = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .mastersRunPods(true)
                    .pools(Pool.named("gpu")
                            .hosts("10.0.0.11")
                            .labels(Map.of("gpu", "yes"))
                            .taints("gpu=yes:NoSchedule")
                            .kubelet(Map.of("maxPods", 50)))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .downloads(d -> d)
                    .dns(d -> d.replicas(1).zone("corp.example", "10.0.0.53"))
                    .system(s -> s.file("/etc/motd", ConfigFile.text("prod\n")))
                    .maintenance(m ->
                            m.snapshots(SnapshotTimer.every(Duration.ofHours(6)).keep(3)))
                    .addons(Addons.none()
                            .install(List.of(
                                    Manifests.of("web", "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}"),
                                    Chart.of("db", "https://charts.example.org", "db", "1.0.0")
                                            .namespace("db")
                                            .values(Map.of("replicas", 2))
                                            .secretValue("auth.password", SECRET)))));

    static final Cluster CLOUD = Cluster.of(
            "cloud",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .etcd(Etcd.existing(e -> e.endpoints("https://10.0.0.5:2379")
                            .caFile("/etc/ssl/etcd/ca.crt")
                            .certFile("/etc/ssl/etcd/client.crt")
                            .keyFile("/etc/ssl/etcd/client.key")))
                    .network(Cni.chart(
                            "10.244.0.0/16",
                            Chart.of("network", "oci://example.org/charts", "network", "1.0.0")
                                    .values("{pods: '{podSubnet}', api: '{endpointHost}'}")))
                    .dualStack(DualStack.of("fd00:244::/56", "fd00:96::/112").address("m1", "fd00::1"))
                    .serviceProxy(ServiceProxy.none())
                    .cloudProvider(CloudProvider.external().providerId("m1", "example://1"))
                    .downloads(d ->
                            d.mirror("https://mirror.example.org").user("ops").password(SECRET))
                    .hardening(Hardening.cis().exempt("db"))
                    .kubeadm(k -> k.encryptionKeys(SECRET)
                            .oidc(Oidc.issuer("https://login.example.org").clientId("kubernetes"))
                            .file(Kubeadm.Component.APISERVER, "token", ConfigFile.secret(SECRET))
                            .patches(Map.of("kube-apiserver.yaml", "metadata: {annotations: {team: platform}}"))));

    private Provisioner() {}

    /** Takes the folder for the files. */
    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        Files.writeString(folder.resolve("prod.yaml"), Definition.toYaml(PROD, key -> Map.of("secret", key)));
        Files.writeString(folder.resolve("cloud.json"), Definition.toJson(CLOUD, key -> Map.of("secret", key)));
        var fleet = SimulatedFleet.of(PROD);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(PROD)).orThrow();
            fleet.ask("POST", MAPS, "application/json", "{\"metadata\": {\"name\": \"kept\"}}");
            kha.backup(PROD, Backup.at(folder.resolve("prod.backup")).encrypted(SECRET));
            kha.verify(PROD).orThrow();
        }
    }
}
