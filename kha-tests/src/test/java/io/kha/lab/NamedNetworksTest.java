package io.kha.lab;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Event;
import io.kha.Hardening;
import io.kha.Loss;
import io.kha.Progress;
import io.kha.ServiceProxy;
import io.kha.internal.util.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The real charts of Cilium and Calico on a master and a worker, with {@link NetworkStandIns} for their programs. {@code KHA_LAB_NETWORKS}
 * names the folder of the charts.
 */
@Tag("proof")
@Tag("bare")
class NamedNetworksTest extends OnTheLab {
    private static final String PODS = "10.244.0.0/16";
    private static final List<String> HOSTS = List.of("master-1", "worker-1");
    private static final String MOVED = "192.168.60.79";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private NetworkStandIns standIns;
    private Cluster base;
    private Cluster last;

    @BeforeAll
    void prepare() throws IOException {
        standIns = new NetworkStandIns(Path.of(lab.get("KHA_LAB_NETWORKS")));
        var image = NetworkStandIns.image(
                lab,
                file("networks.tar"),
                "kha.lab/cilium:1.19.6",
                "kha.lab/cilium:1.20.0",
                "quay.io/tigera/operator:v1.40.15",
                "quay.io/tigera/operator:v1.42.3",
                "quay.io/calico/node:v3.31.7",
                "quay.io/calico/node:v3.32.1");
        base = cluster.with(c -> c.network(Cni.none(PODS))
                .downloads(d -> d.mirror(standIns.mirror()))
                .images(i -> i.archives(Lists.with(i.archives(), image).toArray(Path[]::new))));
    }

    @AfterEach
    void reset() throws IOException {
        System.out.println(
                script.ssh("master-1", "kubectl --kubeconfig /etc/kubernetes/admin.conf get pods -A -o wide; true"));
        kha.apply(kha.planReset(last)).orThrow();
        Files.deleteIfExists(file("admin.conf"));
    }

    @AfterAll
    void stop() {
        standIns.close();
    }

    private static Cni cilium(String version, String values) {
        return Cni.cilium(PODS, version)
                .chart(c -> c.values(ciliumValues(version) + values).timeout(TIMEOUT));
    }

    /** The stand-ins need none of the kernel's mounts, settings and capabilities that the lab's hosts cannot give. */
    private static String ciliumValues(String version) {
        return """
                image: {override: 'kha.lab/cilium:%1$s'}
                operator: {image: {override: 'kha.lab/cilium:%1$s'}}
                envoy: {image: {override: 'kha.lab/cilium:%1$s'}}
                bpf: {autoMount: {enabled: false}}
                cgroup: {autoMount: {enabled: false}}
                sysctlfix: {enabled: false}
                securityContext: {capabilities: {ciliumAgent: [NET_ADMIN, NET_RAW]}}
                """.formatted(version);
    }

    private static Cni calico(String version) {
        return Cni.calico(PODS, version).chart(c -> c.timeout(TIMEOUT));
    }

    private void begin(Cluster wanted, int helm, Cni network) {
        last = wanted.with(c ->
                c.network(network).addons(Addons.none().helm(Path.of(lab.get("KHA_LAB_HELM_" + helm)))));
        become(last);
    }

    private Cluster withoutKubeProxy() {
        return base.with(c -> c.serviceProxy(ServiceProxy.none())
                .kubeadm(k -> k.withoutKubeProxyFields(k.kubeProxy().keySet())));
    }

    private void change(Cni network) {
        last = last.with(c -> c.network(network));
        var plan = kha.plan(last);
        assertFalse(plan.destroys().stream().anyMatch(loss -> loss.kind().equals(Loss.NETWORK)), plan::summary);
        become(last);
    }

    private String field(String namespace, String object, String path) {
        return script.ssh(
                        "master-1",
                        "kubectl --kubeconfig /etc/kubernetes/admin.conf -n " + namespace + " get " + object
                                + " -o 'jsonpath=" + path + "'")
                .strip();
    }

    private List<String> agents() {
        return List.of(field("kube-system", "pods -l k8s-app=cilium", "{.items[*].metadata.uid}")
                .split(" ", -1));
    }

    /** How many processes of each host have this address of the API. */
    private List<Integer> users(String address) {
        return HOSTS.stream()
                .map(host -> script.ssh(
                        host, "grep -lszx KUBERNETES_SERVICE_HOST=" + address + " /proc/[0-9]*/environ | wc -l"))
                .map(count -> Integer.valueOf(count.strip()))
                .toList();
    }

    private void theVipMoves() {
        var former = last.endpoint().address();
        assertFalse(users(former).contains(0));
        last = last.with(
                c -> c.endpoint(Endpoint.vip(MOVED).on(lab.get("LAB_INTERFACE")).port(8443)));
        var plan = kha.plan(last);
        System.out.print(plan.summary());
        var atItsEnd = new ArrayList<List<Integer>>();
        var console = Progress.console();
        kha.apply(confirmed(plan), event -> {
                    console.accept(event);
                    if (event instanceof Event.Began began
                            && began.step().equals("settings/former-vip")
                            && atItsEnd.isEmpty()) {
                        atItsEnd.addAll(List.of(users(former), users(MOVED)));
                    }
                })
                .orThrow();
        assertEquals(List.of(0, 0), atItsEnd.get(0), "processes with the former address when it goes");
        assertFalse(atItsEnd.get(1).contains(0), atItsEnd::toString);
        assertFalse(script.ssh("master-1", "ip address").contains(former + "/"));
        become(last);
    }

    @Test
    void cilium_behindAVip_withoutKubeProxy() {
        begin(withoutKubeProxy(), 4, cilium("1.19.6", ""));
        assertEquals(
                "true cluster-pool " + PODS + " 24",
                field(
                        "kube-system",
                        "configmap cilium-config",
                        "{.data.kube-proxy-replacement} {.data.ipam} {.data.cluster-pool-ipv4-cidr} {.data.cluster-pool-ipv4-mask-size}"));
        change(cilium("1.20.0", ""));
        assertEquals(
                "2",
                field("kube-system", "daemonset cilium", "{.metadata.generation}"),
                "an upgrade restarts the agents once");
        theVipMoves();

        script.ssh(
                "master-1", "kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system delete daemonset cilium");
        assertFalse(kha.verify(last).healthy());
        become(last);
    }

    @Test
    void cilium_behindProxies_withKubeProxy() {
        begin(base.with(c -> c.endpoint(Endpoint.nodeProxy())), 3, cilium("1.19.6", ""));
        assertEquals("false", field("kube-system", "configmap cilium-config", "{.data.kube-proxy-replacement}"));
        change(cilium("1.20.0", "MTU: 1400\n"));

        var before = agents();
        change(cilium("1.20.0", "")); // only removes a key of the ConfigMap, and changes no template
        assertTrue(agents().stream().noneMatch(before::contains), "each agent has started anew");
    }

    @Test
    void cilium_behindProxies_withoutKubeProxy() {
        begin(withoutKubeProxy().with(c -> c.endpoint(Endpoint.nodeProxy())), 4, cilium("1.20.0", ""));
        assertFalse(users("127.0.0.1").contains(0), "each agent reaches the API by its node's proxy");
    }

    @Test
    void calico_behindAVip_withoutKubeProxy() {
        begin(withoutKubeProxy(), 3, calico("3.31.7"));
        assertEquals(
                "BPF " + PODS + " VXLANCrossSubnet NodeInternalIP",
                field(
                        "default",
                        "installation default",
                        "{.spec.calicoNetwork.linuxDataplane} {.spec.calicoNetwork.ipPools[*].cidr} {.spec.calicoNetwork.ipPools[*].encapsulation} {.spec.calicoNetwork.nodeAddressAutodetectionV4.kubernetes}"));
        var kinds = field("default", "crd installations.operator.tigera.io", "{.metadata.generation}");
        change(calico("3.32.1"));
        assertEquals(
                "quay.io/calico/node:v3.32.1 quay.io/calico/node:v3.32.1",
                field("calico-system", "pods", "{.items[*].spec.containers[0].image}"));
        assertNotEquals(kinds, field("default", "crd installations.operator.tigera.io", "{.metadata.generation}"));
        theVipMoves();
    }

    @Test
    void calico_behindProxies_hardened() {
        begin(base.with(c -> c.endpoint(Endpoint.nodeProxy()).hardening(Hardening.cis())), 4, calico("3.31.7"));
        var installation = field("default", "installation default", "{.metadata.uid}");
        change(calico("3.32.1"));
        change(calico("3.32.1").chart(c -> c.name("tigera"))); // the chart's hook would delete the network
        assertEquals(installation, field("default", "installation default", "{.metadata.uid}"));
    }
}
