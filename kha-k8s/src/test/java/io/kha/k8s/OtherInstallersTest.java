package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm.Component;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.Fleets;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters as kubespray and kubeone leave them, on simulated hosts. */
class OtherInstallersTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 5)
            .mapToObj(i -> Host.of("node" + i + ".example.org", "10.0.0." + i))
            .toList();
    private static final String SSL = "/etc/kubernetes/ssl";
    private static final String OWN_UNIT = "/etc/systemd/system/kubelet.service.d/99-own.conf";
    private static final Cluster MADE = Cluster.of("prod", c -> c.kubernetes("1.35.6")
            .masters(HOSTS.subList(0, 2))
            .workers(HOSTS.get(2))
            .etcd(OutsideEtcd.at(HOSTS.subList(4, 5)))
            .endpoint(Endpoint.existing("10.0.0.1", 6443))
            .network(Cni.flannel("10.244.0.0/16"))
            .kubeadm(k -> k.certificatesDir(SSL)
                    .kubelet(Map.of("clusterDNS", List.of("169.254.25.10")))
                    .extraArgs(Component.APISERVER, Map.of("authorization-mode", "Node,RBAC", "bind-address", "::")))
            .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private SimulatedFleet fleet;
    private Kha kha;

    @AfterEach
    void close() {
        kha.close();
    }

    private static void byHand(SimulatedFleet fleet, Cluster cluster) {
        try (var kha = Built.kha(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
        }
        fleet.hosts().forEach(host -> Stream.concat(
                        Stream.of("/var/lib/kha"),
                        host.below("/etc/kubernetes").stream().filter(path -> path.contains("/kha-")))
                .forEach(host::delete));
    }

    private void givenKubespray() {
        fleet = Fleets.builtOnce(() -> {
            var made = SimulatedFleet.of(HOSTS);
            OutsideEtcd.start(made, HOSTS.subList(4, 5));
            byHand(made, MADE);
            for (var node : MADE.hosts()) {
                var host = made.host(node.name());
                host.write(OWN_UNIT, "[Service]\nExecStart=\nExecStart=/usr/bin/kubelet \\\n\t\t$KUBELET_ARGS\n");
                host.write("/etc/kubernetes/kubelet-config.yaml", "maxPods: 60\n");
                Stream.of("/etc/kubernetes/admin.conf", "/etc/kubernetes/kubelet.conf")
                        .filter(path -> host.file(path).exists())
                        .forEach(path -> host.write(path, host.text(path).replace("10.0.0.1:", "127.0.0.1:")));
            }
            made.host(HOSTS.get(0).name()).write("/etc/kubernetes/super-admin.conf", "kind: Config\n");
            made.host(HOSTS.get(2).name()).write("/etc/kubernetes/manifests/nginx-proxy.yml", "kind: Pod\n");
            patch(
                    made,
                    "/api/v1/namespaces/kube-system/configmaps/kube-proxy",
                    "{data: {kubeconfig.conf: \"clusters:\\n- cluster:\\n    server: https://127.0.0.1:6443\\n\"}}");
            patch(
                    made,
                    "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy",
                    "{spec: {template: {metadata: {annotations: null}}}}");
            return made;
        });
        kha = Built.kha(fleet);
    }

    private static void patch(SimulatedFleet fleet, String path, String body) {
        assertTrue(
                fleet.ask("PATCH", path, "application/merge-patch+json", body).found());
    }

    private SimulatedHost host(int index) {
        return fleet.host(HOSTS.get(index).name());
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).distinct().toList();
    }

    @Test
    void kubespraysClusterIsAdoptedAndWhatWouldNotReachItsNodesIsRefused() {
        givenKubespray();
        var found = kha.adopt(HOSTS.get(1));
        assertEquals(Endpoint.existing("127.0.0.1", 6443), found.endpoint());
        assertEquals(MADE.kubeadm().kubelet(), found.kubeadm().kubelet());
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        says(found.warnings(), "another installer's unit", "kubelet-config.yaml differs", "maxPods");
        assertEquals(
                List.of("adopt/kube-proxy", "adopt/node", "host/identity", "kubeadm/init"),
                ids(Converged.to(kha, found)));
        assertEquals(3, kha.plan(found).executions());

        says(
                kha.plan(found.with(c -> c.kubernetes("1.36.3").programs(MADE.programs())))
                        .errors(),
                "another installer's unit");
        says(
                kha.plan(found.with(c -> c.kubeadm(k -> k.kubelet(Map.of("maxPods", 60)))))
                        .errors(),
                "kubelets do not read kubeadm's");
        host(3).install("curl", "1.0-1");
        says(
                kha.plan(found.with(c -> c.workers(HOSTS.subList(2, 4)).programs(MADE.programs())))
                        .errors(),
                "cannot join without one: [node4.example.org]");
        says(
                kha.plan(found.with(c -> c.masters(HOSTS.get(1)).leaving(HOSTS.subList(0, 1))))
                        .problems(),
                "stays in the proxies' lists");
        says(kha.rotate(found, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA).errors(), "without certificatesDir");
        host(2).delete("/etc/kubernetes/manifests/nginx-proxy.yml");
        says(kha.verify(found).findings(), "the host's own proxy");
        Built.withoutHistory(fleet);
        host(0).delete("/etc/kubernetes/pki");
        says(assertThrows(KhaException.class, () -> kha.adopt(HOSTS.get(1))), "ln -s /etc/kubernetes/ssl");
    }

    @Test
    void afterTheHandOverKubespraysClusterIsKeptLikeAnyOther() {
        givenKubespray();
        var kept = kha.adopt(HOSTS.get(0));
        Converged.to(kha, kept);
        fleet.hosts().forEach(host -> host.delete(OWN_UNIT));
        kept = kept.with(c -> c.programs(MADE.programs()).endpoint(Endpoint.nodeProxy()));
        Converged.to(kha, kept);
        kept = kept.with(c -> c.workers(HOSTS.subList(2, 4)));
        Converged.to(kha, kept);
        assertTrue(host(3).file(SSL + "/ca.crt").isFile());
        kept = kept.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/pki")));
        says(ids(Converged.to(kha, kept)), "settings/control-plane", "settings/kubelet");
        assertFalse(fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                .body()
                .contains(SSL));
        Converged.to(kha, kept.with(c -> c.kubernetes("1.36.3")));
    }

    @Test
    void anotherFolderOfCertificatesOutlastsARestoreOntoBareHosts(@TempDir Path folder) {
        var stacked = MADE.with(c -> c.masters(HOSTS.get(0)).workers(List.of()).etcd(Etcd.stacked()));
        fleet = SimulatedFleet.of(stacked);
        kha = Built.kha(fleet);
        kha.apply(kha.plan(stacked)).orThrow();
        says(
                kha.plan(stacked.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/other"))))
                        .errors(),
                "cannot be added or changed");
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(stacked, backup);
        var reset = kha.resetCluster(stacked);
        kha.apply(reset).orThrow();
        assertEquals(List.of(), host(0).below("/etc/kubernetes"));
        kha.apply(kha.restore(stacked, backup)).orThrow();
        assertTrue(
                kha.plan(stacked).isUpToDate() && host(0).file(SSL + "/ca.key").isFile());
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> stacked.with(c -> c.kubeadm(
                                k -> k.certificatesDir("/ssl").encryptionKeys(Secret.of("A".repeat(43) + "="))))),
                "not a dedicated directory",
                "would not see");
    }

    @Test
    void kubeonesMachinesAreLeftToTheirController() {
        var made = MADE.with(c -> c.masters(HOSTS.get(0))
                .workers(HOSTS.subList(1, 3))
                .etcd(Etcd.stacked().extraArgs(Map.of("experimental-corrupt-check-time", "240m")))
                .kubeadm(k -> k.certificatesDir("/etc/kubernetes/pki")
                        .kubelet(Map.of("serverTLSBootstrap", true))
                        .extraArgs(
                                Component.KUBELET,
                                Map.of("volume-plugin-dir", "/var/lib/kubelet/volumeplugins", "pod-max-pids", "-1")))
                .kubernetes("1.33.4"));
        fleet = SimulatedFleet.of(made);
        byHand(fleet, made);
        fleet.hosts().forEach(host -> host.write("/etc/hosts", "127.0.0.1 localhost\n"));
        kha = Built.kha(fleet);
        patch(fleet, "/api/v1/nodes/" + HOSTS.get(2).name(), "{metadata: {labels: {machine-controller/owned-by: x}}}");
        var found = kha.adopt(HOSTS.get(0));
        assertEquals(HOSTS.subList(0, 2), found.hosts());
        assertEquals(
                made.kubeadm().extraArgs(Component.KUBELET), found.kubeadm().extraArgs(Component.KUBELET));
        says(found.warnings(), "not in the definition: node3.example.org", "does not approve these CSRs");
        kha.apply(kha.plan(found)).orThrow();
        says(
                kha.plan(found.with(c -> c.kubernetes("1.34.3").programs(MADE.programs())))
                        .problems(),
                "kha did not join: node3");
    }
}
