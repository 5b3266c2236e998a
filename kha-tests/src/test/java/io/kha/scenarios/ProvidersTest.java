package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Endpoints and static pods that kha does not run. */
class ProvidersTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 4)
            .mapToObj(i -> Host.of("m" + i, "10.0.0.1" + i))
            .toList();
    private static final String SUPER_ADMIN = "/etc/kubernetes/super-admin.conf";
    private static final String STAYS = "the API stays available";
    private static final Cluster THREE = Cluster.of(
            "prod",
            c -> c.kubernetes("1.34.3")
                    .pki(Yearly::certificates)
                    .masters(HOSTS.subList(0, 3))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.existing("api.example.org", 6443))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                    .network(Cni.flannel("10.244.0.0/16")));
    private static final Cluster REPLACED =
            THREE.with(c -> c.masters(HOSTS.subList(1, 4)).leaving(HOSTS.subList(0, 1)));
    private static final Cluster UPDATED = THREE.with(c -> c.maintenance(m -> m.hostUpdate("june")));

    private SimulatedFleet fleet;
    private Kha kha;

    @AfterEach
    void close() {
        kha.close();
    }

    /** All cases share one cluster, whose endpoint's name stands for this address. */
    private void given(Cluster cluster, String address) {
        fleet = Built.fleet(cluster, HOSTS);
        kha = Built.kha(fleet);
        fleet.hosts()
                .forEach(host -> host.write("/etc/hosts", address + " api.example.org\n" + host.text("/etc/hosts")));
    }

    private void kubeVip(String host, String kubeconfig) {
        fleet.host(host).write("/etc/kubernetes/manifests/kube-vip.yaml", """
                kind: Pod
                metadata: {name: kube-vip, namespace: kube-system}
                spec:
                  containers: [{name: kube-vip, args: [manager], env: [{name: address, value: 10.0.0.80}]}]
                  volumes: [{name: kubeconfig, hostPath: {path: %s}}]
                """.formatted(kubeconfig));
    }

    private void withoutKha() {
        fleet.hosts()
                .forEach(host -> Stream.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
        fleet.ask(
                "PATCH",
                "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy",
                "application/merge-patch+json",
                "{spec: {template: {metadata: {annotations: null}}}}");
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private static String ops(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.ops().stream())
                .map(op -> op.with().getOrDefault("argv", "").replace("'", ""))
                .filter(argv -> argv.startsWith("bash -s "))
                .toList()
                .toString();
    }

    private void tolerates(int failures, Cluster cluster) {
        var health = kha.status(cluster).health();
        assertEquals(OptionalInt.of(failures), health.failuresTolerated(), health::toString);
    }

    @Test
    @TakesTurns
    void superAdminStaysAndIsRenewedIfItIsAdoptedOrMounted() {
        given(THREE, "10.0.0.80");
        withoutKha();
        var m1 = fleet.host("m1");
        var m2 = fleet.host("m2");
        var m3 = fleet.host("m3");
        m3.delete(SUPER_ADMIN);
        Stream.of(m1, m2).forEach(it -> it.write(SUPER_ADMIN, it.text("/etc/kubernetes/admin.conf")));
        kubeVip("m1", SUPER_ADMIN);
        var found = kha.adopt(HOSTS.getFirst());
        says(found.warnings(), "kube-vip on m1", "keeps and renews super-admin.conf");
        kha.apply(kha.plan(found)).orThrow();
        assertTrue(m1.file(SUPER_ADMIN).isFile() && m2.file(SUPER_ADMIN).isFile());
        // A file that came later stays only for a pod.
        m3.write(SUPER_ADMIN, m3.text("/etc/kubernetes/admin.conf"));
        assertEquals(
                List.of("m3"),
                kha.plan(found).steps().stream()
                        .filter(step -> !step.ops().isEmpty())
                        .map(PlannedStep::host)
                        .toList());
        says(kha.plan(found).summary(), "m3: Kubernetes configuration");
        kubeVip("m3", SUPER_ADMIN);
        assertTrue(kha.plan(found).isEmpty());
        says(ops(kha.planRotation(found, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA)), "kubeconfig-users kube-vip");
        says(ops(kha.plan(THREE.with(c -> c.kubernetes("1.35.6")))), "kubeconfig-users kube-vip");

        var old = m1.text(SUPER_ADMIN);
        var unmounted = m2.text(SUPER_ADMIN);
        fleet.advance(Duration.ofDays(350));
        says(kha.verify(found).findings(), SUPER_ADMIN + " expires");
        var renewal = kha.planRenewal(found);
        says(ops(renewal), "scheduler.conf super-admin.conf", "kubeconfig-users kube-vip");
        kha.apply(renewal).orThrow();
        assertNotEquals(old, m1.text(SUPER_ADMIN));
        assertNotEquals(unmounted, m2.text(SUPER_ADMIN));
        m1.write(SUPER_ADMIN, old);
        says(ops(kha.planRenewal(found)), "super-admin.conf");
    }

    @Test
    @TakesTurns
    void theMasterWhoseNameIsTheEndpointStays() {
        given(THREE, "10.0.0.11");
        says(kha.verify(THREE).health(), "can take no failure: it has 1 master as its endpoint");
        says(kha.plan(REPLACED).errors(), "would be down without m1");
        says(kha.plan(THREE.with(c -> c.outForRepair("m1"))).errors(), "would be down without m1");
        var direct = REPLACED.with(c -> c.endpoint(Endpoint.existing("10.0.0.11", 6443)));
        says(kha.plan(direct).errors(), "10.0.0.11:6443 would be down without m1");
        var update = kha.plan(UPDATED).summary();
        says(update, "the endpoint is unavailable");
        assertFalse(update.contains(STAYS), update);

        // As with KubeKey, only the workers have the first master's address.
        fleet.hosts()
                .forEach(host ->
                        host.write("/etc/hosts", host.text("/etc/hosts").replace("10.0.0.11 api", "127.0.0.1 api")));
        var named = REPLACED.with(c -> c.system(s -> s.hosts(Map.of("api.example.org", "10.0.0.11"))));
        says(kha.plan(named).errors(), "would be down without m1");
    }

    @Test
    @TakesTurns
    void onlyKubeVipsThatWorkCount() {
        given(THREE, "10.0.0.80");
        says(kha.status(THREE).health(), "can take 1 failure: kha cannot tell who provides the endpoint");
        says(kha.plan(REPLACED).problems(), "kha cannot tell who provides");
        kubeVip("m1", "/etc/kubernetes/admin.conf");
        kubeVip("m2", SUPER_ADMIN);
        fleet.host("m2").mkdir(SUPER_ADMIN);
        tolerates(0, THREE);
        says(kha.verify(THREE).findings(), "cannot take over the endpoint with its kube-vip");
        says(kha.plan(REPLACED).errors(), "would be down without m1");

        Converged.to(kha, THREE);
        tolerates(1, THREE);
        says(kha.plan(UPDATED).summary(), STAYS);
        fleet.host("m1")
                .write("/etc/kubernetes/manifests/audit.yaml", "{metadata: {name: audit}, spec: {containers: []}}");
        var plan = kha.plan(REPLACED);
        says(plan.problems(), "will not provide the endpoint", "will lack static pods", "no host that stays: audit");
        says(ops(plan), "leave-endpoint kube-vip 10.0.0.80");
        kubeVip("m4", SUPER_ADMIN);
        Converged.to(kha, REPLACED);
        tolerates(1, REPLACED);
    }

    @Test
    void keepalivedLeavesWithItsMasterAndHaproxyHasToListTheOthers() {
        given(THREE, "10.0.0.80");
        var members = Stream.of("m1", "m2", "m3").map(fleet::host).toList();
        members.forEach(host -> balancer(host, "server m1 10.0.0.11:6443 check\n"));
        tolerates(0, THREE);
        says(kha.plan(REPLACED).errors(), "lists no master that stays");

        members.forEach(
                host -> balancer(host, "server m1 10.0.0.11:6443\nserver b m2:6443\nserver c 10.9.0.13:6443\n"));
        fleet.host("m3").addAddress("10.9.0.13");
        tolerates(1, THREE);
        members.forEach(host -> host.below("/etc/systemd/system").stream()
                .filter(path -> path.endsWith(".wants/haproxy.service"))
                .forEach(host::delete));
        says(kha.plan(UPDATED).problems(), "does not start at boot", "haproxy.service`", "the endpoint is unavailable");
        var plan = kha.plan(REPLACED);
        says(
                plan.problems(),
                "stops and disables keepalived",
                "set up keepalived on it",
                "does not list the new master");
        kha.apply(plan).orThrow();
        assertFalse(fleet.host("m1").unit("keepalived.service").isActive());
        tolerates(1, REPLACED);
        fleet.host("m2").stop("haproxy.service");
        tolerates(0, REPLACED);
    }

    @Test
    void anAddressThatMayMoveIsNotBoundToItsHolder() {
        given(THREE, "10.0.0.80");
        var m1 = fleet.host("m1");
        m1.addAddress("10.0.0.80");
        says(kha.plan(REPLACED).errors(), "would be down without m1", "finds nothing that would move");
        tolerates(0, THREE);

        service(m1, "pacemakerd");
        var plan = kha.plan(REPLACED);
        assertEquals(List.of(), plan.errors());
        says(plan.problems(), "kha cannot tell who provides");
        says(kha.status(THREE).health(), "kha cannot tell who provides");
    }

    @Test
    @TakesTurns
    void khasOwnKeepalivedProvidesAnExistingEndpoint() {
        given(THREE.with(c -> c.endpoint(Endpoint.vip("10.0.0.80"))), "10.0.0.80");
        withoutKha();
        var found = kha.adopt(HOSTS.getFirst());
        assertTrue(found.endpoint().vip().isEmpty());
        kha.apply(kha.plan(found)).orThrow();
        tolerates(1, found);
        var replaced = found.with(c -> c.masters(REPLACED.masters()).leaving(REPLACED.leaving()));
        var plan = kha.plan(replaced);
        assertEquals(List.of(), plan.errors());
        says(plan.problems(), "will not provide the endpoint", "define the endpoint as kha's VIP");
        Stream.of("m2", "m3").forEach(name -> fleet.host(name).stop("kha-keepalived.service"));
        says(kha.plan(replaced).errors(), "would be down without m1");
    }

    @Test
    @TakesTurns
    void anApiserverIsNotBoundAwayFromItsEndpoint() {
        given(THREE, "10.0.0.80");
        var bound = THREE.with(
                c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("bind-address", "{address}"))));
        assertEquals(List.of(), kha.plan(bound).errors());
        kubeVip("m1", "/etc/kubernetes/admin.conf");
        says(kha.plan(bound).errors(), "would not answer at the endpoint api.example.org:6443");
        var moved = bound.with(c -> c.endpoint(Endpoint.vip("10.0.0.81")));
        says(kha.plan(moved).errors(), "would not answer at the endpoint api.example.org:6443");

        var m1 = fleet.host("m1");
        var manifest = "/etc/kubernetes/manifests/kube-vip.yaml";
        balancer(m1, "server m1 127.0.0.1:6443\n");
        says(kha.plan(bound).errors(), "on loopback, where HAProxy");
        balancer(m1, "server m1 10.0.0.11:6443\n");
        m1.write(manifest, m1.text(manifest) + "  hostAliases: [{ip: 127.0.0.1, hostnames: [kubernetes]}]\n");
        m1.write(manifest, m1.text(manifest).replace("env: [", "env: [{name: port, value: '6443'}, "));
        says(kha.plan(bound).errors(), "on loopback, where kube-vip");
        m1.delete(manifest);
        var hosts = m1.text("/etc/hosts");
        m1.write("/etc/hosts", hosts.replace("10.0.0.80 api", "127.0.0.1 api"));
        says(kha.plan(bound).errors(), "on loopback, where the host reaches the endpoint");
        m1.write("/etc/hosts", hosts);
        kha.apply(kha.plan(bound)).orThrow();

        // A proxy that kha does not know may listen at the endpoint now.
        kubeVip("m4", "/etc/kubernetes/admin.conf");
        var grown = kha.plan(bound.with(c -> c.masters(HOSTS)));
        assertEquals(List.of(), grown.errors());
        says(grown.problems(), "would not answer at the endpoint");
    }

    @Test
    void restartsBeforeAMoveAreJudgedByTheEndpointInUse() {
        given(THREE, "10.0.0.11");
        var moved = THREE.with(c -> c.endpoint(Endpoint.vip("10.0.0.80")));
        says(kha.plan(moved).problems(), "the endpoint is unavailable", "keep using one master's address");
    }

    @Test
    void aRestoreDoesNotWipeAllPodsOfKubeVipsDaemonSet(@TempDir Path folder) {
        given(THREE, "10.0.0.80");
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(THREE, backup);
        for (var master : THREE.masters()) {
            var host = fleet.host(master.name());
            host.write("/etc/kube-vip/running", "10.0.0.80\n"); // the simulation reports a process without a manifest
            host.delete("/etc/kubernetes/manifests/etcd.yaml");
        }
        says(kha.planRestore(THREE, backup).errors(), "kube-vip's DaemonSet");
        kubeVip("m1", "/etc/kubernetes/admin.conf");
        assertEquals(List.of(), kha.planRestore(THREE, backup).errors());
    }

    @Test
    void aDroppedFileStaysWhileAStaticPodMountsIt() {
        given(THREE, "10.0.0.80");
        kha.apply(kha.plan(THREE.with(c -> c.system(s -> s.file("/etc/vip.conf", ConfigFile.text("a\n"))))))
                .orThrow();
        kubeVip("m2", "/etc/vip.conf");
        says(kha.plan(THREE).errors(), "/etc/vip.conf, which the static pod kube-vip names");
        fleet.host("m2").delete("/etc/kubernetes/manifests/kube-vip.yaml");
        kha.apply(confirmed(kha.plan(THREE))).orThrow();
        assertFalse(fleet.host("m2").file("/etc/vip.conf").exists());
    }

    private void balancer(SimulatedHost host, String servers) {
        host.write(
                "/etc/keepalived/keepalived.conf",
                "vrrp_instance a {\n  virtual_ipaddress {\n    10.0.0.80/24\n  }\n}\n");
        host.write("/etc/haproxy/haproxy.cfg", "frontend api\n  bind *:6443\nbackend api\n" + servers);
        service(host, "keepalived");
        service(host, "haproxy");
    }

    private void service(SimulatedHost host, String name) {
        fleet.repository(name, "1.0-1", List.of("/usr/sbin/" + name), name + ".service", "/usr/sbin/" + name);
        host.install(name, "1.0-1");
        host.start(name + ".service");
    }

    @Test
    void theOnlyMasterWithoutAnEndpointIsNotPromisedToStay() {
        var one = Cluster.of(
                "prod",
                c -> c.kubernetes("1.34.3")
                        .pki(Yearly::certificates)
                        .masters(HOSTS.getFirst())
                        .etcd(Etcd.stacked())
                        .programs(THREE.programs())
                        .network(THREE.network()));
        given(one, "10.0.0.80");
        withoutKha();
        fleet.advance(Duration.ofDays(350));
        var summary = kha.plan(kha.adopt(HOSTS.getFirst())).summary();
        says(summary, "the only apiserver restarts");
        assertFalse(summary.contains(STAYS), summary);
    }
}
