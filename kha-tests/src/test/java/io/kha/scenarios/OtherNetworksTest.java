package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cni;
import io.kha.Loss;
import io.kha.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hosts that have another network than the definition's, and clusters whose network is replaced or dropped. */
class OtherNetworksTest extends WithSeededHosts {
    private static final String CNI = "/etc/cni/net.d/";
    private static final String CILIUM_HOST = "/sys/class/net/cilium_host";
    private static final Cni CALICO = Cni.manifest(
            PODS,
            NETWORK
                    + "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: calico-config, namespace: kube-system},"
                    + " data: {name: 10-calico.conflist}}");

    private Addons helm() {
        return Addons.none().helm(write("helm", "#!/bin/sh\n"));
    }

    private Chart agent(String name) {
        write(name + "/Chart.yaml", "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
        write(name + "/templates/agent.yaml", """
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: %s}
                spec:
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      hostNetwork: true
                      tolerations: [{operator: Exists}]
                      containers: [{name: agent, image: "registry.example.org/agent:1"}]
                      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}]
                """.formatted(name));
        return Chart.of(name, folder.resolve(name)).namespace("kube-system");
    }

    private static void isRefused(Plan plan, String words) {
        assertTrue(plan.errors().toString().contains(words), plan.errors()::toString);
    }

    private static void passes(Plan plan) {
        assertEquals(List.of(), plan.errors());
    }

    private static List<String> lostNetworks(Plan plan) {
        passes(plan);
        return plan.destroys().stream()
                .filter(loss -> loss.kind().equals(Loss.NETWORK))
                .map(Loss::name)
                .toList();
    }

    @Test
    void aFreshHostWithAnotherNetworksFileIsRefused() {
        var cilium = Cni.chart(PODS, agent("cilium"));
        fleet.host("w1").write(CNI + "99-loopback.conf", "{}");
        fleet.host("w1").write(CNI + "05-cilium.conflist", "{}");
        isRefused(planWith(c -> c.network(CALICO)), "`rm " + CNI + "05-cilium.conflist`");
        passes(planWith(c -> c.network(cilium).addons(helm())));
        passes(planWith(c -> c.network(Cni.none(PODS))));

        fleet.host("w1").write(CNI + "10-weave.conflist", "{}");
        isRefused(planWith(c -> c.network(cilium).addons(helm())), "`rm " + CNI + "10-weave.conflist`");
    }

    @Test
    void podmansFileIsRefusedIfPodsCanComeBeforeTheNetworksOwn() {
        var podman = CNI + "87-podman-bridge.conflist";
        fleet.hosts().forEach(host -> host.write(podman, "{}"));
        isRefused(planWith(c -> c.network(Cni.flannel(PODS))), "`rm " + podman + "`");
        passes(planWith(c -> c.network(Cni.bridge(PODS))));

        fleet.hosts().forEach(host -> host.delete(podman));
        running(_ -> {});
        fleet.hosts().forEach(host -> host.write(podman, "{}"));
        passes(kha.plan(cluster));
        isRefused(planWith(c -> c.workers(w1, m2)), "`rm " + podman + "`");
    }

    @Test
    void aHostMayJoinWithTheFilesThatTheMastersHave() {
        running(_ -> {});
        fleet.host("m2").write(CNI + "00-multus.conf", "{}");
        isRefused(planWith(c -> c.workers(w1, m2)), "00-multus.conf");
        fleet.host("m1").write(CNI + "00-multus.conf", "{}");
        passes(planWith(c -> c.workers(w1, m2)));
    }

    @Test
    void afterCiliumAHostJoinsOnlyTheSameClusterUntilItHasBooted() {
        running(_ -> {});
        var worker = fleet.host("w1");
        var gone = List.of(CILIUM_HOST, CNI + "10-canal.conflist", CNI + "10-kuberouter.conflist");
        gone.forEach(path -> worker.write(path, ""));
        var reset = kha.planHostReset(cluster, "w1");
        assertTrue(reset.problems().toString().contains("parts of Cilium can stay"), reset.problems()::toString);
        kha.apply(reset).orThrow();
        gone.forEach(path -> assertFalse(worker.file(path).exists(), path));
        passes(kha.plan(cluster));

        kha.apply(kha.planReset(cluster)).orThrow();
        isRefused(kha.plan(cluster), "reboot the host");
        fleet.crash(worker);
        fleet.boot(worker);
        passes(kha.plan(cluster));
        worker.write(CILIUM_HOST, ""); // as `kubeadm reset` leaves it
        isRefused(kha.plan(cluster), "reboot the host");
    }

    @Test
    void aRecentCiliumGoesWithoutABootUnlessItEncrypts() {
        running(_ -> {});
        var worker = fleet.host("w1");
        var maps = "/sys/fs/bpf/tc/globals/cilium_";
        var gone = List.of(CILIUM_HOST, maps + "ipcache_v2", maps + "lxc", "/sys/fs/bpf/cilium/devices");
        gone.forEach(path -> worker.write(path, ""));
        for (var sign : List.of(maps + "encrypt_state", "/sys/class/net/cilium_wg0")) {
            worker.write(sign, "");
            assertTrue(kha.planReset(cluster).problems().toString().contains("parts of Cilium can stay"), sign);
            worker.delete(sign);
        }

        var reset = kha.planReset(cluster);
        assertFalse(reset.problems().toString().contains("Cilium"), reset.problems()::toString);
        kha.apply(reset).orThrow();
        gone.forEach(path -> assertFalse(worker.file(path).exists(), path));
        passes(kha.plan(cluster));
    }

    @Test
    void aRunningNetworkIsNotReplaced() {
        running(_ -> {});
        var master = fleet.host("m1");
        master.write(CNI + "10-flannel.conflist", "{}");
        isRefused(planWith(c -> c.network(CALICO)), "the cluster runs the network flannel");
        isRefused(planWith(c -> c.network(Cni.bridge(PODS))), "the cluster runs the network flannel");
        passes(planWith(c -> c.network(Cni.none(PODS))));

        master.delete(CNI + "10-flannel.conflist");
        master.write(CNI + "10-flannel.conflist.cilium_bak", "{}");
        master.write(CNI + "05-cilium.conflist", "{}");
        passes(kha.plan(cluster));
    }

    @Test
    void droppingTheNetworksChartIsNamed() {
        var cilium = agent("cilium");
        var multus = agent("multus");
        given(c -> c.network(Cni.chart(PODS, cilium)).addons(helm().add(List.of(multus))));
        var none = cluster.with(c -> c.network(Cni.none(PODS)).addons(helm()));

        assertEquals(List.of("cilium"), lostNetworks(kha.plan(none)));
        assertEquals(List.of(), lostNetworks(kha.plan(none.with(c -> c.addons(helm().keep("cilium"))))));
        assertEquals(List.of(), lostNetworks(kha.plan(none.with(c -> c.addons(helm().add(List.of(cilium)))))));
        assertEquals(List.of(), lostNetworks(planWith(c -> c.network(Cni.chart(PODS, cilium.name("pods"))))));
    }

    @Test
    void verifyAsksForANetworkOnlyIfTheDefinitionHasNone() {
        running(c -> c.network(Cni.none(PODS)));
        assertTrue(kha.verify(cluster).findings().toString().contains("the definition has none"));
        var findings =
                kha.verify(cluster.with(c -> c.network(CALICO))).findings().toString();
        assertTrue(findings.contains("network not ready") && !findings.contains("the definition has none"), findings);
    }
}
