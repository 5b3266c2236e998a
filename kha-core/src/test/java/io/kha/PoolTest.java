package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.render.Flannel;
import io.kha.internal.render.KubeadmDocuments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The definition of pools, and the texts that they change. */
class PoolTest {
    private static final Host MASTER = Host.of("m1", "10.0.0.1");
    private static final Host WORKER = Host.of("w1", "10.0.0.11");
    private static final Pool GPU = Pool.named("gpu").hosts("w1");
    private static final Cluster PLAIN = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters(MASTER)
                    .workers(WORKER)
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.present()));

    private static List<String> refused(Consumer<Cluster.Builder> change) {
        return assertThrows(InvalidClusterException.class, () -> PLAIN.with(change)).problems().stream()
                .filter(Diagnostic::isError)
                .map(Diagnostic::where)
                .toList();
    }

    @Test
    void aPoolNamesHostsOfTheClusterOrAddsWorkers() {
        var cluster = PLAIN.with(c -> c.pools(Pool.masters(), GPU.hosts("10.0.0.11", "10.0.0.12")));
        assertEquals(List.of(WORKER, Host.of("10.0.0.12")), cluster.workers());
        assertEquals(
                List.of("masters", "gpu", "gpu"),
                cluster.hosts().stream()
                        .map(host -> cluster.node(host).pool().orElseThrow().name())
                        .toList());
        assertEquals(
                cluster.workers(),
                cluster.with(c -> c.workers(cluster.workers())).workers());
        var own = Pool.named("own").hosts("m1");
        assertEquals(
                Optional.of(own),
                PLAIN.with(c -> c.pools(Pool.masters(), own)).node(MASTER).pool());
    }

    @Test
    void thePoolsSettingsLieOverTheClusters() {
        var cluster =
                PLAIN.with(c -> c.kubeadm(k -> k.kubelet(Map.of("kubeReserved", Map.of("cpu", "1", "memory", "1Gi")))
                                .extraArgs(
                                        Kubeadm.Component.KUBELET,
                                        Map.of("v", "1", "register-with-taints", "a=1:NoSchedule,b:NoExecute")))
                        .pools(GPU.kubelet(Map.of("kubeReserved", Map.of("cpu", "2")))
                                .kubeletArgs(Map.of("v", "4"))
                                .taints("a=2:NoSchedule")));
        assertEquals(
                Map.of("kubeReserved", Map.of("cpu", "2", "memory", "1Gi")),
                cluster.node(WORKER).kubelet());
        assertEquals(cluster.kubeadm().kubelet(), cluster.node(MASTER).kubelet());
        var flags = KubeadmDocuments.flags(cluster, WORKER, Kubeadm.Component.KUBELET);
        assertEquals("4", flags.get("v"));
        assertEquals("b=:NoExecute,a=2:NoSchedule", flags.get("register-with-taints"));
    }

    @Test
    void allMistakesAreNamedAtOnce() {
        var wrong = GPU.labels(Map.of("a b", "x", "kubernetes.io/os", "linux", "node-role.kubernetes.io/master", ""))
                .taints("a=b", "c=-:NoSchedule", "c:NoSchedule", "node.kubernetes.io/unreachable:NoExecute")
                .kubelet(Map.of("clusterDomain", "x", "maxPods", 254))
                .kubeletArgs(Map.of("register-with-taints", "x:NoSchedule"))
                .maxUnavailable(0);
        assertEquals(
                List.of(
                        "pools[2].hosts[0]",
                        "pools[0].labels.a b",
                        "pools[0].labels.kubernetes.io/os",
                        "pools[0].labels.node-role.kubernetes.io/master",
                        "pools[0].taints[0]",
                        "pools[0].taints[1]",
                        "pools[0].taints[2]",
                        "pools[0].taints[3]",
                        "pools[0].kubelet.clusterDomain",
                        "pools[0]",
                        "pools[0]",
                        "pools[0].maxUnavailable",
                        "pools[1].name",
                        "pools[1].hosts[0]",
                        "pools[2].hosts"),
                refused(c -> c.pools(wrong, GPU, Pool.masters().hosts("10.0.0.300"))));
    }

    @Test
    void aPoolWithoutHostsGetsAWarning() {
        var warnings =
                PLAIN.with(c -> c.pools(Pool.masters(), Pool.named("workers"))).warnings();
        assertEquals(
                List.of("pools[1]"), warnings.stream().map(Diagnostic::where).toList());
    }

    @Test
    void theShortNameOfAWorkerGetsAWarning() {
        var dotted = PLAIN.with(
                c -> c.workers(Host.of("w1.example.org", "10.0.0.11")).pools(GPU));
        assertTrue(
                dotted.warnings()
                        .toString()
                        .contains("w1 is read as an additional worker, not as the host w1.example.org"),
                dotted.warnings()::toString);
    }

    @Test
    void etcdNamesItsMembersAsAPoolDoes() {
        assertEquals(
                List.of(WORKER), PLAIN.with(c -> c.etcd(Etcd.external("w1"))).etcdMembers());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pools: [{name: a, hosts: [w1], taints: [{key: a, value: b, effect: NoExecute}]}] | write "a=b:NoExecute"
            pools: [{name: a, hosts: [w1], taints: [a: NoSchedule]}] | without a space after the colon
            kubeProxy: false | write serviceProxy: none
            kubeadm: {kubeProxy: false} | write serviceProxy: none
            endpoint: {nodeProxy: true} | write endpoint: nodeProxy
            """)
    void whatOtherToolsWriteIsAnsweredWithKhasWords(String line, String remedy) {
        var refusal = assertThrows(
                InvalidClusterException.class, () -> Definition.parse(Definition.toYaml(PLAIN) + line + "\n"));
        assertEquals(1, refusal.problems().size(), refusal::getMessage);
        assertTrue(refusal.getMessage().contains(remedy), refusal::getMessage);
    }

    @Test
    void whatBelongsToOneHostIsRefusedForSeveral() {
        var one = GPU.kubeletArgs(Map.of("node-ip", "10.0.0.11"));
        assertEquals(List.of(), PLAIN.with(c -> c.pools(one)).warnings());
        assertEquals(List.of("pools[0]"), refused(c -> c.pools(one.hosts("w1", "10.0.0.12"))));
    }

    @Test
    void aLeavingHostHasToLeaveItsPool() {
        var refusal = assertThrows(
                InvalidClusterException.class,
                () -> PLAIN.with(c -> c.pools(GPU).workers("10.0.0.12").leaving(List.of(WORKER))));
        assertTrue(refusal.getMessage().contains("remove the host from its pool too"), refusal::getMessage);
    }

    @Test
    void whatAReleaseOrTheDnsCannotBearIsRefused() {
        assertEquals(
                List.of("pools[0].kubelet"),
                refused(c -> c.kubernetes("1.29.1").pools(GPU.kubelet(Map.of("maxPods", 30)))));
        assertEquals(
                List.of("mastersRunPods", "pools"),
                refused(c -> c.kubernetes("1.14.1").pools(GPU).mastersRunPods(true)));
        assertEquals(
                List.of("pools"),
                refused(c -> c.pools(GPU.taints("a:NoSchedule"), Pool.masters().taints("b:NoExecute"))));
    }

    @Test
    void theManualsDefinitionIsReadAndWrittenAgain() throws IOException {
        var cluster = Definition.parse(
                Files.readString(Path.of("../docs/guides/build/hosts.md")).split("```(yaml)?", -1)[1]);
        assertTrue(cluster.mastersRunPods());
        assertEquals(
                List.of(new Taint("example.org/gpu", "true", "NoSchedule")),
                cluster.node(cluster.workers().get(2)).taints());
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
    }

    @Test
    void kubeadmIsToldToLeaveAMasterWithoutATaint() {
        assertTrue(KubeadmDocuments.join(PLAIN.with(c -> c.mastersRunPods(true)), MASTER, "/discovery")
                .contains("taints: []"));
    }

    @Test
    void flannelToleratesATaintThatEndsPods() {
        assertEquals(
                Flannel.manifest(PLAIN).replaceFirst(" *effect: \"?NoSchedule\"?\n", ""),
                Flannel.manifest(PLAIN.with(c -> c.pools(GPU.taints("a:NoExecute")))));
    }

    @Test
    void anyTextIsATaintThatIsReadAgainFromItsOwnText() {
        var random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            var taint = Taint.of(random.ints(random.nextInt(9), 0, 6)
                    .mapToObj(at -> "a/=: .".substring(at, at + 1))
                    .collect(Collectors.joining()));
            assertEquals(taint, Taint.of(taint.toString()));
        }
    }
}
