package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.simulation.base.Json;
import io.kha.testing.SimulatedFleet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A partial {@code evictionHard} or {@code eviction-hard}, and etcd's feature gates, keep the defaults that they do not name. */
class ProtectiveValuesTest {
    private static final String ETCD = "/etc/kubernetes/manifests/etcd.yaml";
    private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final Map<String, Object> PARTIAL = Map.of("evictionHard", Map.of("memory.available", "500Mi"));
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.8")
                    .masters("10.0.0.11", "10.0.0.12", "10.0.0.13")
                    .workers("10.0.0.21")
                    .endpoint(Endpoint.nodeProxy())
                    .network(Cni.flannel("10.244.0.0/16"))
                    .kubeadm(k -> k.kubelet(PARTIAL))
                    .etcd(Etcd.stacked().extraArgs(Map.of("feature-gates", "StopGRPCServiceOnDefrag=true"))));

    private static Cluster kubelet(Map<String, Object> fields) {
        return CLUSTER.with(
                c -> c.kubeadm(k -> k.withoutKubeletFields(PARTIAL.keySet()).kubelet(fields)));
    }

    private static String threshold(SimulatedFleet fleet, String signal) {
        return Json.read(fleet.host("ip-10-0-0-21").text("/var/lib/kubelet/config.yaml"))
                .at("/evictionHard/" + signal)
                .asString("");
    }

    private static String flag(SimulatedFleet fleet, String host) {
        return fleet.host(host).text(FLAGS).replaceFirst("(?s).*--eviction-hard=([^\\s\"]*).*", "$1");
    }

    private static void isProtected(SimulatedFleet fleet) {
        assertEquals("500Mi", threshold(fleet, "memory.available"));
        assertEquals("10%", threshold(fleet, "nodefs.available"));
        assertTrue(fleet.host("ip-10-0-0-13")
                .text(ETCD)
                .contains("StopGRPCServiceOnDefrag=true,InitialCorruptCheck=true"));
    }

    private static void forgetDefaults(SimulatedFleet fleet) {
        for (var master : CLUSTER.masters()) {
            var host = fleet.host(master.name());
            var record = host.text(BuiltWith.PATH);
            host.write(BuiltWith.PATH, record.replace("etcd-corruption-check eviction-thresholds ", ""));
        }
    }

    @Test
    void aNewClusterHasThemBesideTheUsersValues() {
        var fleet = Built.fleet(CLUSTER);
        isProtected(fleet);
        try (var kha = Built.kha(fleet)) {
            assertEquals(List.of(), kha.status(CLUSTER).diagnostics());
            assertEquals(List.of(), kha.verify(CLUSTER).findings());
            assertEquals(List.of(), kha.plan(kubelet(Map.of())).destroys());
        }
    }

    @Test
    void anExistingClusterWaitsForTheEditThatItsStatusNames() {
        var fleet = SimulatedFleet.of(CLUSTER);
        try (var kha = Built.kha(fleet)) {
            var plain = kubelet(Map.of()).with(c -> c.etcd(Etcd.stacked()));
            kha.apply(kha.plan(plain)).orThrow();
            forgetDefaults(fleet);
            kha.apply(kha.plan(CLUSTER)).orThrow();
            assertEquals("", threshold(fleet, "nodefs.available"));
            assertFalse(fleet.host("ip-10-0-0-13").text(ETCD).contains("InitialCorruptCheck"));
            assertTrue(kha.plan(CLUSTER).isUpToDate());

            var advice = kha.status(CLUSTER).diagnostics().getLast();
            var asking = Definition.parse(Definition.edit(
                    Definition.toYaml(CLUSTER), advice.remedies().getFirst()));
            kha.apply(kha.plan(asking)).orThrow();
            isProtected(fleet);
            assertEquals(List.of(), kha.status(asking).diagnostics());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFlagIsCompletedToo(boolean isNew) {
        var plain = kubelet(Map.of()).with(c -> c.etcd(Etcd.stacked()));
        var flagged = Definition.parse(Definition.toYaml(plain) + """
                kubeadm: {extraArgs: {kubelet: {eviction-hard: "memory.available<500Mi"}}}
                pools: [{name: big, hosts: [10.0.0.21], kubeletArgs: {eviction-hard: "nodefs.available<0%"}}]
                """);
        var fleet = SimulatedFleet.of(plain);
        try (var kha = Built.kha(fleet)) {
            kha.apply(kha.plan(isNew ? flagged : plain)).orThrow();
            if (!isNew) {
                forgetDefaults(fleet);
                kha.apply(kha.plan(flagged)).orThrow();
                assertEquals("nodefs.available<0%", flag(fleet, "ip-10-0-0-21"));
                var advice = kha.status(flagged).diagnostics().getLast();
                flagged = Definition.parse(Definition.edit(
                        Definition.toYaml(flagged), advice.remedies().getFirst()));
                kha.apply(kha.plan(flagged)).orThrow();
            }
            var images = "imagefs.available<15%,imagefs.inodesFree<5%,";
            assertEquals(
                    "memory.available<500Mi," + images + "nodefs.available<10%,nodefs.inodesFree<5%",
                    flag(fleet, "ip-10-0-0-13"));
            assertEquals(
                    "nodefs.available<0%," + images + "memory.available<100Mi,nodefs.inodesFree<5%",
                    flag(fleet, "ip-10-0-0-21"));
            assertTrue(kha.plan(flagged).isUpToDate());
            assertEquals(List.of(), kha.status(flagged).diagnostics());
            assertEquals(List.of(), kha.verify(flagged).findings());
        }
    }

    @Test
    void explicitChoicesStay() {
        var off = Map.of("eviction-hard", "");
        assertEquals(off, ProtectiveValues.kubeletArgs(CLUSTER, off));
        var flag = ProtectiveValues.kubeletArgs(CLUSTER, Map.of("eviction-hard", "nodefs.available<1Gi"));
        assertTrue(flag.toString().contains("memory.available<500Mi")); // from the field
        var own = Map.<String, Object>of(
                "evictionHard", Map.of("memory.available", "500Mi"), "mergeDefaultEvictionSettings", false);
        assertEquals(own, ProtectiveValues.kubelet(kubelet(own)));
        for (var flags : List.of(
                Map.of("feature-gates", "InitialCorruptCheck=false"),
                Map.of("feature-gates", "LeaseCheckpoint=true", "experimental-initial-corrupt-check", "true"))) {
            assertEquals(
                    flags,
                    ProtectiveValues.etcd(
                            CLUSTER.with(c -> c.etcd(Etcd.stacked().extraArgs(flags)))));
        }
    }

    @Test
    void theSumOfReservedMemoryStays() {
        var reserved = List.of(Map.of("numaNode", 0, "limits", Map.of("memory", "1Gi")));
        var cluster = kubelet(Map.of("evictionHard", Map.of("nodefs.available", "0%"), "reservedMemory", reserved));
        assertEquals(
                Map.of(
                        "nodefs.available", "0%",
                        "nodefs.inodesFree", "5%",
                        "imagefs.available", "15%",
                        "imagefs.inodesFree", "5%"),
                ProtectiveValues.kubelet(cluster).get("evictionHard"));
    }
}
