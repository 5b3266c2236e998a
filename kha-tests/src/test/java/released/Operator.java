package released;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.HttpProxy;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A program as somebody wrote it for a77b103. This file does not change any more: it has to compile and to run as it is. With that release,
 * it has written the files in {@code src/test/resources/released/a77b103}.
 */
final class Operator {
    static final Secret SECRET = Secret.of("A".repeat(43) + "=");
    static final String MAPS = "/api/v1/namespaces/default/configmaps";

    static final Cluster EXTERNAL = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11").port(2222))
                    .etcd(Etcd.external().dataDir("/srv/etcd").clientPort(4001).peerPort(4002))
                    .endpoint(Endpoint.vip("10.0.0.80")
                            .on("eth0")
                            .port(9443)
                            .healthPort(8099)
                            .routerId(77))
                    .network(Cni.flannel("10.244.0.0/16").nodePrefix(25).backend("host-gw"))
                    .serviceSubnet("10.112.0.0/16")
                    .dnsDomain("example.org")
                    .programs(Programs.apt(
                            a -> a.uri("https://packages.example.org/k8s").unsigned()))
                    .images(i -> i.repository("registry.example.org/k8s")
                            .mirror("docker.io", "https://mirror.example.org")
                            .login("registry.example.org", "ops", SECRET))
                    .kubeadm(k -> k.certSans("api.example.org")
                            .ignorePreflight("Swap")
                            .extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "2h"))
                            .extraVolumes(
                                    Kubeadm.Component.APISERVER, List.of(new Kubeadm.Volume("/srv/a", "/a", true)))
                            .auditPolicy("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}")
                            .encryptionKeys(SECRET)
                            .kubelet(Map.of("maxPods", 50))
                            .kubeProxy(Map.of("mode", "nftables"))
                            .kubectlUsers("root"))
                    .pki(p -> p.leafValidity(Duration.ofDays(200)).renewBefore(Duration.ofDays(20)))
                    .system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128")
                            .user("ops")
                            .password(SECRET)))
                    .maintenance(m -> m.maxUnavailable("25%").drainTimeout(Duration.ofMinutes(3))));

    static final Cluster STACKED = Cluster.of(
            "stacked",
            c -> c.kubernetes("1.35.6")
                    .masters("10.0.0.1")
                    .etcd(Etcd.stacked().extraArgs(Map.of("election-timeout", "2500")))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    static final Cluster BINARIES = Cluster.of(
            "old",
            c -> c.kubernetes("1.7.0")
                    .masters("10.0.0.1")
                    .leaving("10.0.0.2")
                    .endpoint(Endpoint.existing("api.example.org", 6443))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .runtime(ContainerRuntime.docker())
                    .programs(Programs.present())
                    .system(s -> s.repository("own.repo", "[own]\ngpgcheck=1\n")
                            .update()
                            .selinuxPermissive()
                            .firewallOff())
                    .binaries(Binaries.units()
                            .packages("kubernetes", "flannel")
                            .environmentFiles()
                            .flanneld("0.14.0")
                            .plainHttp()
                            .ecdsa()
                            .withoutDns()));

    private Operator() {}

    /** Takes the folder for the files. */
    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        for (var cluster : List.of(EXTERNAL, STACKED, BINARIES)) {
            Files.writeString(
                    folder.resolve(cluster.name() + ".yaml"), Definition.toYaml(cluster, key -> Map.of("secret", key)));
        }
        Files.writeString(folder.resolve("prod.json"), Definition.toJson(EXTERNAL, key -> Map.of("secret", key)));
        keep(EXTERNAL, Backup.at(folder.resolve("prod.backup")).encrypted(SECRET), folder);
        keep(STACKED, Backup.at(folder.resolve("stacked.backup")), folder);
    }

    /** As the real kubeadm's add-ons do. Simulated masters of a77b103 had no taint, so its simulated add-ons have no toleration. */
    private static void tolerateMasters(SimulatedFleet fleet) {
        for (var addon : List.of("daemonsets/kube-proxy", "deployments/coredns")) {
            fleet.ask(
                    "PATCH",
                    "/apis/apps/v1/namespaces/kube-system/" + addon,
                    "application/merge-patch+json",
                    "{spec: {template: {spec: {tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}}}}");
        }
    }

    private static void keep(Cluster cluster, Backup backup, Path folder) throws IOException {
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.plan(cluster)).orThrow();
            fleet.ask("POST", MAPS, "application/json", "{\"metadata\": {\"name\": \"kept\"}}");
            tolerateMasters(fleet);
            kha.backup(cluster, backup);
            fleet.host(cluster.masters().get(0).name()).delete("/etc/sysctl.d/90-kha.conf");
            var repair = kha.plan(cluster);
            kha.apply(repair).orThrow();
            if (cluster.workers().isEmpty()) {
                Files.writeString(
                        folder.resolve("reset.json"), kha.resetCluster(cluster).toJson());
                kha.apply(kha.rotate(cluster, Rotation.TRUST_BOTH, Rotation.Key.FRONT_PROXY_CA))
                        .orThrow();
            } else {
                Files.writeString(folder.resolve("repair.json"), repair.toJson());
            }
            kha.verify(cluster).orThrow();
            System.out.println(kha.status(cluster).apiVersion() + ", certificates: "
                    + kha.certificates(cluster).size());
        }
    }
}
