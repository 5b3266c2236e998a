package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Health;
import io.kha.Host;
import io.kha.Kha;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.internal.render.UnitFiles;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The tolerated failures, and plans that retire an address, follow what apiservers and workloads really use. */
class DependenciesTest {
    private static final Host M1 = Host.of("m1", "10.0.0.11");
    private static final Host M2 = Host.of("m2", "10.0.0.12");
    private static final Host M3 = Host.of("m3", "10.0.0.13");
    private static final Host M4 = Host.of("m4", "10.0.0.14");
    private static final Host W1 = Host.of("w1", "10.0.0.21");
    private static final List<Host> HOSTS = List.of(M1, M2, M3, M4, W1);
    private static final Cluster THREE = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.2")
                    .masters(M1, M2, M3)
                    .workers(W1)
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.vip("10.0.0.10"))
                    .network(Cni.flannel("10.244.0.0/16")));

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private static void tolerates(int failures, Kha kha, Cluster cluster) {
        for (var health : List.of(
                kha.verify(cluster).health().orElseThrow(), kha.status(cluster).health())) {
            assertEquals(failures, health.failuresTolerated().orElse(-1), health::toString);
        }
    }

    private static void useEtcdOf(SimulatedFleet fleet, Host master, Host member) {
        var path = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        var host = fleet.host(master.name());
        var flag = "--etcd-servers=https://" + member.address() + ":2379";
        host.write(path, host.text(path).replaceFirst("--etcd-servers=[^\"\n]*", flag));
    }

    /** Creates or replaces a workload in kube-system. */
    private static void run(SimulatedFleet fleet, String kind, String name, String container) {
        var list = "/apis/apps/v1/namespaces/kube-system/" + (kind.equals("DaemonSet") ? "daemonsets" : "deployments");
        fleet.ask("DELETE", list + "/" + name, "", "");
        fleet.ask("POST", list, "application/json", """
                {"apiVersion": "apps/v1", "kind": "%s", "metadata": {"name": "%s"},
                 "spec": {"selector": {"matchLabels": {"k8s-app": "%2$s"}}, "template": {"metadata": {"labels": {"k8s-app": "%2$s"}},
                  "spec": {"hostNetwork": true, "tolerations": [{"operator": "Exists"}],
                   "containers": [{"name": "main", "image": "registry.example.org/%2$s:1", %s}]}}}}""".formatted(kind, name, container));
    }

    private static void ciliumAt(SimulatedFleet fleet, String host, int port) {
        run(fleet, "DaemonSet", "cilium", """
                "env": [{"name": "KUBERNETES_SERVICE_HOST", "value": "%s"}, {"name": "KUBERNETES_SERVICE_PORT", "value": "%d"}]""".formatted(host, port));
    }

    @Test
    void apiserversThatAllUseOneMemberTolerateNoFailure() {
        var fleet = Built.fleet(THREE, HOSTS);
        try (var kha = Built.kha(fleet)) {
            useEtcdOf(fleet, M1, M2);
            tolerates(1, kha, THREE);
            useEtcdOf(fleet, M3, M2);
            tolerates(0, kha, THREE);
            says(kha.verify(THREE), "1 etcd member that the apiservers use, on m2");
            fleet.crash(fleet.host("m2"));
            assertEquals(Health.State.DOWN, kha.status(THREE).health().state());
        }
    }

    @Test
    @TakesTurns
    void aNetworkPluginWithTheFirstMastersAddressLowersTheTolerance_andKeepsThatMasterFromLeaving() {
        var fleet = SimulatedFleet.of(HOSTS);
        fleet.buildWithKubeadm("1.34.3", M1, List.of(W1));
        ciliumAt(fleet, M1.address(), 6443);
        run(fleet, "Deployment", "monitor", "\"args\": [\"--url=https://10.0.0.11:6443/metrics\"]");
        try (var kha = Built.kha(fleet)) {
            var three = kha.adopt(M1).with(c -> c.addMasters(M2, M3).endpoint(Endpoint.vip("10.0.0.10")));
            var growth = kha.plan(three);
            says(growth.summary(), "kube-system/cilium");
            kha.apply(confirmed(growth)).orThrow();
            tolerates(0, kha, three);
            says(kha.verify(three), "the DaemonSet kube-system/cilium has the address of m1");

            var replaced = three.with(c -> c.replace("m1", M4));
            says(
                    kha.plan(replaced).errors(),
                    "depends on the address of m1, which leaves: DaemonSet kube-system/cilium");

            ciliumAt(fleet, "10.0.0.10", 8443);
            tolerates(1, kha, three);
            var plan = kha.plan(replaced);
            assertEquals(List.of(), plan.errors());
            says(plan.summary(), "Deployment kube-system/monitor");
        }
    }

    @Test
    void aDeadMasterIsReplacedAllTheSame_andItsUsersAreNamed() {
        var fleet = Built.fleet(THREE, HOSTS);
        fleet.ask("POST", "/api/v1/namespaces/kube-system/configmaps", "application/json", """
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "cilium-config"}, "data": {"k8s-api-server": "https://m1:6443"}}""");
        run(fleet, "DaemonSet", "cilium", "\"envFrom\": [{\"configMapRef\": {\"name\": \"cilium-config\"}}]");
        try (var kha = Built.kha(fleet)) {
            tolerates(0, kha, THREE);
            fleet.crash(fleet.host("m1"));
            var plan = kha.plan(THREE.with(c -> c.replace("m1", M4)), Absent.hosts("m1"));
            assertEquals(List.of(), plan.errors());
            says(plan.summary(), "DaemonSet kube-system/cilium");
        }
    }

    @Test
    void aVipThatTheNetworkPluginUsesIsNotRemoved() {
        var fleet = Built.fleet(THREE, HOSTS);
        ciliumAt(fleet, "10.0.0.10", 8443);
        try (var kha = Built.kha(fleet)) {
            for (var next : List.of(Endpoint.nodeProxy(), Endpoint.vip("10.0.0.9"))) {
                says(
                        kha.plan(THREE.with(c -> c.endpoint(next))).errors(),
                        "depends on the former endpoint 10.0.0.10:8443: DaemonSet kube-system/cilium");
            }
            ciliumAt(fleet, M2.address(), 6443);
            assertEquals(
                    List.of(),
                    kha.plan(THREE.with(c -> c.endpoint(Endpoint.nodeProxy()))).errors());
        }
    }

    @Test
    void addressesThatAreNoDependencyDoNotCount() {
        var fleet = Built.fleet(THREE, HOSTS);
        run(fleet, "DaemonSet", "calico-node", """
                "args": ["--cidr=10.0.0.11/24", "--peer=10.0.0.110:179", "--role", "m1", "hosts { 10.0.0.11 registry }"],
                "env": [{"name": "NO_PROXY", "value": "10.0.0.11"}, {"name": "METHOD", "value": "can-reach=10.0.0.11"},
                  {"name": "ETCD", "value": "https://10.0.0.11:2379,https://10.0.0.12:2379,https://10.0.0.13:2379"}]""");
        try (var kha = Built.kha(fleet)) {
            tolerates(1, kha, THREE);
            assertEquals(List.of(), kha.verify(THREE).diagnostics());
            assertEquals(
                    List.of(), kha.plan(THREE.with(c -> c.replace("m1", M4))).errors());
        }
    }

    @Test
    void adoptionNamesAnEndpointThatIsTheOnlyMaster_andNotTheHostsOwnNames() {
        var fleet = SimulatedFleet.of(HOSTS);
        fleet.buildWithKubeadm("1.34.3", M1, List.of(W1));
        var path = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
        var stored = Doc.parse(fleet.ask("GET", path, "", "").body()).text("data", "ClusterConfiguration");
        var changed = stored + "\ncontrolPlaneEndpoint: 10.0.0.11:6443\n";
        fleet.ask(
                "PATCH",
                path,
                "application/merge-patch+json",
                Doc.of(Map.of("data", Map.of("ClusterConfiguration", changed))).toString());
        var master = fleet.host("m1");
        master.write("/etc/hosts", master.text("/etc/hosts") + "10.0.0.21 worker-one\n10.0.0.50 storage\n");
        try (var kha = Built.kha(fleet)) {
            var said = kha.adopt(M1).warnings().toString();
            says(said, "the endpoint 10.0.0.11:6443 is the only master's own address");
            says(said, "storage in /etc/hosts");
            assertTrue(!said.contains("worker-one"), said);
        }
    }

    @Test
    void commentsInKubeadmsDropInAreNoDrift() {
        var fleet = Built.fleet(THREE, HOSTS);
        var path = UnitFiles.KUBEADM_DROP_IN;
        var host = fleet.host("w1");
        try (var kha = Built.kha(fleet)) {
            host.write(path, "# Note: only for kubeadm\n\n" + host.text(path));
            assertTrue(!kha.verify(THREE).toString().contains(path + " differs"));
            host.write(path, host.text(path) + "Nice=-7\n");
            says(kha.verify(THREE), path + " differs");
        }
    }
}
