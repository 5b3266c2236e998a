package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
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
import io.kha.fixtures.Fleets;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.adoption.Documents;
import io.kha.internal.render.HostsFile;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.FileState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Clusters as kubespray, KubeKey and kubeone leave them, on simulated hosts. */
class OtherInstallersTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 5)
            .mapToObj(i -> Host.of("node" + i + ".example.org", "10.0.0." + i))
            .toList();
    private static final String SSL = "/etc/kubernetes/ssl";
    private static final String OWN_UNIT = "/etc/systemd/system/kubelet.service.d/99-own.conf";
    private static final String KUBELET = "kubelet.service";
    private static final String UNIT = "/etc/systemd/system/" + KUBELET;
    private static final String CONVERSION = ".*(move the Kubernetes binaries|kubelet\\.service|reload).*";
    private static final List<String> PROGRAMS = List.of("kubeadm", "kubectl", "kubelet");
    private static final Cluster MADE = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(HOSTS.subList(0, 2))
                    .workers(HOSTS.get(2))
                    .etcd(OutsideEtcd.at(HOSTS.subList(4, 5)))
                    .endpoint(Endpoint.existing("10.0.0.1", 6443))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .kubeadm(k -> k.certificatesDir(SSL)
                            .kubelet(Map.of("clusterDNS", List.of("169.254.25.10")))
                            .extraArgs(
                                    Component.APISERVER,
                                    Map.of("authorization-mode", "Node,RBAC", "bind-address", "::")))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private SimulatedFleet fleet;
    private Kha kha;

    @AfterEach
    void close() {
        kha.close();
    }

    private static void byHand(SimulatedFleet fleet, Cluster cluster) {
        try (var kha = Built.kha(fleet)) {
            Built.buildWithoutDefaults(kha, fleet, cluster);
        }
        fleet.hosts()
                .forEach(host -> Stream.concat(
                                Stream.of("/var/lib/kha"),
                                host.below("/etc/kubernetes").stream().filter(path -> path.contains("/kha-")))
                        .forEach(host::delete));
    }

    private static Programs programs(String version) {
        try {
            var folder = Files.createDirectories(Path.of("target", "installers", version));
            for (var name : PROGRAMS) {
                Files.writeString(folder.resolve(name), "#!/bin/sh\necho " + name + " v" + version + "\n");
            }
            return Programs.folder(folder.toAbsolutePath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the kubelets from /usr/local/bin, with the files of an installer. */
    private static void installedBy(String installer, SimulatedFleet fleet, Cluster cluster) {
        byHand(fleet, cluster.with(c -> c.programs(programs("1.35.6"))));
        JsonNode files;
        try {
            files = Documents.first(Files.readString(Path.of("src/test/resources/installers", installer + ".yaml")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (var node : cluster.hosts()) {
            var host = fleet.host(node.name());
            host.delete("/etc/systemd/system/kubelet.service.d/10-kubeadm.conf");
            files.properties().stream()
                    .filter(file ->
                            cluster.workers().contains(node) || !file.getKey().contains("nginx"))
                    .forEach(file -> host.write(
                            file.getKey(),
                            file.getValue()
                                    .asString()
                                    .replace("@ADDRESS@", node.address())
                                    .replace("@NAME@", node.name())));
            for (var name : PROGRAMS) {
                host.write(
                        "/usr/local/bin/" + name,
                        "0755",
                        "root:root",
                        host.text("/usr/bin/" + name).getBytes(UTF_8));
                host.delete("/usr/bin/" + name);
            }
            HostParts.of(host).units.reload();
            host.stop(KUBELET);
            host.start(KUBELET);
        }
    }

    private void givenKubespray() {
        fleet = Fleets.builtOnce(() -> {
            var made = SimulatedFleet.of(HOSTS);
            OutsideEtcd.start(made, HOSTS.subList(4, 5));
            installedBy("kubespray", made, MADE);
            for (var node : MADE.hosts()) {
                var host = made.host(node.name());
                Stream.of("/etc/kubernetes/admin.conf", "/etc/kubernetes/kubelet.conf")
                        .filter(path -> host.file(path).exists())
                        .forEach(path -> host.write(path, host.text(path).replace("10.0.0.1:", "127.0.0.1:")));
            }
            made.host(HOSTS.get(0).name()).write("/etc/kubernetes/super-admin.conf", "kind: Config\n");
            made.host(HOSTS.get(2).name()).delete("/usr/local/bin/kubectl");
            patch(
                    made,
                    "/api/v1/namespaces/kube-system/configmaps/kube-proxy",
                    "{data: {kubeconfig.conf: \"clusters:\\n- cluster:\\n    server: https://127.0.0.1:6443\\n\"}}");
            patch(
                    made,
                    "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy",
                    "{spec: {template: {metadata: {annotations: null}}}}");
            var flannel = "/apis/apps/v1/namespaces/kube-flannel/daemonsets/kube-flannel-ds";
            var byService = made.ask("GET", flannel, "", "")
                    .body()
                    .replace("\"10.0.0.1\"", "\"10.96.0.1\"")
                    .replace("\"6443\"", "\"443\"");
            patch(made, flannel, byService);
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
        assertFalse(found.warnings().toString().contains("nginx-proxy"), "new workers do get that pod");
        assertEquals(Endpoint.existing("127.0.0.1", 6443), found.endpoint());
        says(found.kubeadm().kubelet(), "clusterDNS=[169.254.25.10]", "shutdownGracePeriod=60s");
        assertEquals("2", found.kubeadm().extraArgs(Component.KUBELET).get("v"));
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        assertEquals(
                List.of(
                        "adopt/kube-proxy",
                        "settings/stored",
                        "adopt/node",
                        "host/identity",
                        "host/sysctl",
                        "kubernetes/files"),
                ids(Converged.to(kha, found)));
        assertEquals(3, kha.plan(found).executions());

        says(
                kha.plan(upgraded(found).with(c -> c.programs(MADE.programs()))).errors(),
                "the definition asks for packages");
        host(2).write(OWN_UNIT, "[Service]\nExecStart=\nExecStart=/opt/bin/kubelet $KUBELET_ARGS\n");
        says(kha.plan(upgraded(found)).errors(), "node3.example.org", "kha cannot convert it");
        says(
                kha.plan(found.with(c -> c.kubeadm(k -> k.kubelet(Map.of("cpuCFSQuota", false)))))
                        .errors(),
                "kha cannot convert it");
        host(2).delete(OWN_UNIT);
        host(3).install("curl", "1.0-1");
        says(
                kha.plan(found.with(c -> c.masters(HOSTS.get(0), HOSTS.get(1), HOSTS.get(3))
                                .programs(programs("1.35.6"))))
                        .errors(),
                "cannot join without one: [node4.example.org]");
        says(
                kha.plan(found.with(c -> c.masters(HOSTS.get(1)).leaving(HOSTS.subList(0, 1))))
                        .problems(),
                "stays in the proxies' lists");
        says(
                kha.planRotation(found, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA)
                        .errors(),
                "without certificatesDir");
        host(2).delete("/etc/kubernetes/manifests/nginx-proxy.yml");
        says(kha.verify(found).findings(), "the host's own proxy");
        Built.withoutHistory(fleet);
        host(0).delete("/etc/kubernetes/pki");
        says(assertThrows(KhaException.class, () -> kha.adopt(HOSTS.get(1))), "ln -s /etc/kubernetes/ssl");
    }

    private static Cluster upgraded(Cluster cluster) {
        return cluster.with(c -> c.kubernetes("1.36.3").programs(programs("1.36.3")));
    }

    private List<String> kubelet(int index) {
        return HostParts.of(host(index)).units.launches().get(KUBELET).argv();
    }

    /** Adopts the cluster and adds a worker, for which no kubelet restarts or gets another unit. */
    private Cluster adoptedWithOneMoreWorker() {
        var found = kha.adopt(HOSTS.getFirst());
        var running = HostParts.of(host(2)).units.launches().get(KUBELET);
        var unit = host(2).text(UNIT);
        Converged.to(kha, found);
        var more = found.with(c -> c.workers(HOSTS.subList(2, 4)).programs(programs("1.35.6")));
        Converged.to(kha, more);
        assertSame(running, HostParts.of(host(2)).units.launches().get(KUBELET));
        assertEquals(unit, host(2).text(UNIT));
        return more;
    }

    @Test
    @TakesTurns
    void kubespraysClusterGetsAWorkerAndIsUpgradedWithItsKubeletsSettings() {
        givenKubespray();
        var more = adoptedWithOneMoreWorker();
        assertTrue(HostParts.of(host(2)).hasProgram("kubectl"));
        assertEquals("10", host(3).sysctl("kernel.panic")); // or its kubelet would not start
        says(host(3).text("/etc/kubernetes/kubelet.conf"), "https://127.0.0.1:6443");
        says(host(3).text("/etc/kubernetes/manifests/nginx-proxy.yml"), "path: /etc/kubernetes/kha-proxy");
        assertEquals(host(2).text("/etc/nginx/nginx.conf"), host(3).text("/etc/kubernetes/kha-proxy/nginx.conf"));

        Converged.stumblingEverywhere(
                kha, fleet, kha.plan(upgraded(more)), op -> op.describe().matches(CONVERSION));
        Converged.check(kha, upgraded(more));
        for (int i = 0; i < 4; i++) {
            assertEquals("/usr/bin/kubelet", kubelet(i).getFirst());
            says(kubelet(i), "--v=2", "--runtime-cgroups=/system.slice/containerd.service");
            says(host(i).text("/usr/bin/kubelet"), "v1.36.3");
            var path = "/api/v1/nodes/" + HOSTS.get(i).name() + "/proxy/configz";
            says(fleet.ask("GET", path, "", "").body(), "\"protectKernelDefaults\":true", "512Mi");
        }
        says(kubelet(2), "--address=10.0.0.3", "--node-ip=10.0.0.3", "--hostname-override=node3.example.org");
        says(host(2).text(UNIT + ".d/05-installer.conf"), "Wants=containerd.service");
    }

    @Test
    void kubekeysClusterGetsAWorkerAndIsUpgraded() {
        var name = "lb.kubesphere.local";
        var made = MADE.with(c -> c.masters(HOSTS.getFirst())
                .endpoint(Endpoint.existing(name, 6443))
                .kubeadm(k -> k.certificatesDir("/etc/kubernetes/pki")));
        fleet = SimulatedFleet.of(HOSTS);
        OutsideEtcd.start(fleet, HOSTS.subList(4, 5));
        installedBy("kubekey", fleet, made);
        host(0).write("/etc/hosts", "127.0.0.1 " + name + "\n::1 " + name + "\n");
        host(2).write("/etc/hosts", "10.0.0.1 " + name + "\n");
        kha = Built.kha(fleet);
        var more = adoptedWithOneMoreWorker();
        // Without flags of its own, a kubelet takes new settings as it is.
        var dropIn = UNIT + ".d/10-kubeadm.conf";
        host(2).write(dropIn, host(2).text(dropIn).replaceFirst(".*KUBELET_EXTRA_ARGS=.*", ""));
        var converted =
                kha.plan(more.with(c -> c.kubeadm(k -> k.kubelet(Map.of("cpuCFSQuota", false))))).steps().stream()
                        .filter(step -> step.id().equals("adopt/node"))
                        .map(PlannedStep::host);
        assertEquals(List.of(HOSTS.getFirst().name()), converted.toList());
        Converged.to(kha, upgraded(more));
        says(kubelet(0), "/usr/bin/kubelet", "--node-ip=10.0.0.1", "--hostname-override=node1.example.org");
        says(host(0).text("/usr/bin/kubelet"), "v1.36.3");
        assertEquals(List.of("10.0.0.1"), HostsFile.resolve(host(3).text("/etc/hosts"), name));
        assertEquals(List.of("127.0.0.1", "::1"), HostsFile.resolve(host(0).text("/etc/hosts"), name));
        // KubeKey's timer renews certificates with this path.
        assertEquals(FileState.Kind.LINK, host(0).file("/usr/local/bin/kubeadm").kind());
    }

    @Test
    void kubespraysProxiesAndFolderOfCertificatesCanBeLeft() {
        givenKubespray();
        var kept = kha.adopt(HOSTS.getFirst());
        Converged.to(kha, kept);
        kept = kept.with(c -> c.programs(programs("1.35.6")).endpoint(Endpoint.nodeProxy()));
        Converged.to(kha, kept);
        kept = kept.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/pki")));
        says(ids(Converged.to(kha, kept)), "settings/control-plane", "settings/kubelet");
        assertFalse(fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                .body()
                .contains(SSL));
        says(kubelet(2), "/usr/bin/kubelet", "--v=2");
    }

    @Test
    void anotherFolderOfCertificatesOutlastsARestoreOntoBareHosts(@TempDir Path folder) {
        var stacked =
                MADE.with(c -> c.masters(HOSTS.getFirst()).workers(List.of()).etcd(Etcd.stacked()));
        fleet = SimulatedFleet.of(stacked);
        kha = Built.kha(fleet);
        kha.apply(kha.plan(stacked)).orThrow();
        says(
                kha.plan(stacked.with(c -> c.kubeadm(k -> k.certificatesDir("/etc/kubernetes/other"))))
                        .errors(),
                "cannot be added or changed");
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(stacked, backup);
        var reset = kha.planReset(stacked);
        kha.apply(reset).orThrow();
        assertEquals(List.of(), host(0).below("/etc/kubernetes"));
        kha.apply(kha.planRestore(stacked, backup)).orThrow();
        assertTrue(
                kha.plan(stacked).isUpToDate() && host(0).file(SSL + "/ca.key").isFile());
        says(
                assertThrows(
                        InvalidClusterException.class,
                        () -> stacked.with(
                                c -> c.kubeadm(k -> k.certificatesDir("/ssl").auditPolicy("kind: Policy")))),
                "not a dedicated directory",
                "would not see");
    }

    @Test
    void kubeonesMachinesAreLeftToTheirController() {
        var made = MADE.with(c -> c.masters(HOSTS.get(0))
                .workers(HOSTS.subList(1, 3))
                .etcd(Etcd.stacked().extraArgs(Map.of("experimental-corrupt-check-time", "240m")))
                .kubeadm(k -> k.certificatesDir("/etc/kubernetes/pki")
                        .withoutKubeletFields(List.of("clusterDNS"))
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
        kha.apply(confirmed(kha.plan(found))).orThrow();
        says(
                kha.plan(found.with(c -> c.kubernetes("1.34.3").programs(MADE.programs())))
                        .problems(),
                "kha did not join: node3");
    }
}
