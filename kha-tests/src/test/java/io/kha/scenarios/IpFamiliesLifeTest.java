package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm.Component;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters with IPv6 alone and with both families, on simulated hosts. */
class IpFamiliesLifeTest {
    private static final DualStack SIX = DualStack.of("fd00:10:244::/56", "fd00:10:96::/112")
            .address("m1", "fd00::1")
            .address("w1", "fd00::11")
            .address("w2", "fd00::12");
    private static final Host W1 = Host.of("w1", "10.0.0.11");
    private static final Host W2 = Host.of("w2", "10.0.0.12");
    private static final Cluster ONLY_FOUR = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(W1)
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private static final Cluster ONLY_SIX = ONLY_FOUR.with(c -> c.masters(Host.of("m1", "fd00::1"))
            .workers(Host.of("w1", "fd00::11"), Host.of("w2", "fd00::12"))
            .endpoint(Endpoint.vip("fd00::80"))
            .network(Cni.flannel(SIX.podSubnet()))
            .serviceSubnet(SIX.serviceSubnet()));

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), () -> word + " is not in " + said));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void aDualStackIsKept(boolean binaries, @TempDir Path folder) {
        var four = binaries ? ONLY_FOUR.with(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units())) : ONLY_FOUR;
        var both = four.with(c -> c.dualStack(SIX));
        var fleet = SimulatedFleet.of(both.with(c -> c.workers(W1, W2)));
        try (var kha = Built.kha(fleet)) {
            Converged.to(kha, both);
            assertEquals(2, kha.plan(both).executions());
            says(
                    fleet.host("w1").text("/etc/cni/net.d/10-kha.conflist"),
                    "10.244.11.0/24",
                    "fd00:10:244:11::/64",
                    "::/0");
            says(
                    kha.plan(four).errors(),
                    "10.244.0.0/16,fd00:10:244::/56",
                    "10.96.0.0/12,fd00:10:96::/112 -> 10.96.0.0/12");

            var moved = both.with(c -> c.dualStack(SIX.address("m1", "fd00::2")));
            says(kha.plan(moved).errors(), "does not have its second address fd00::2");
            fleet.host("m1").addAddress("fd00::2");
            says(kha.verify(moved).findings(), "lacks its second address fd00::2", "no IPv6 route to the pods of [m1]");
            Converged.to(kha, moved);
            if (!binaries) {
                moved = moved.with(c -> c.kubernetes("1.36.2"));
                kha.apply(kha.plan(moved)).orThrow();
            }

            Converged.to(kha, moved.with(c -> c.workers(W2).leaving(List.of(W1))));
            assertFalse(fleet.host("m1").text("/usr/local/sbin/kha-pod-routes").contains("fd00::11"));

            var replaced = moved.with(c -> c.workers(W2));
            var backup = Backup.at(folder.resolve("backup"));
            kha.backup(replaced, backup);
            says(
                    kha.planRestore(four.with(c -> c.workers(W2)), backup).errors(),
                    "bridge 10.244.0.0/16,fd00:10:244::/56 -> bridge 10.244.0.0/16");
            kha.apply(kha.planRestore(replaced, backup)).orThrow();
            Converged.check(kha, replaced);
        }
    }

    @Test
    void ipv6AloneIsAdoptedAndGetsNoSecondFamily() {
        var made = ONLY_SIX.with(c -> c.etcd(Etcd.stacked()));
        var fleet = SimulatedFleet.of(made);
        try (var kha = Built.kha(fleet)) {
            var found = adopted(kha, fleet, made);
            Converged.to(kha, found);
            says(
                    kha.plan(found.with(c -> c.dualStack(four()))).errors(),
                    "fd00:10:244::/56 -> fd00:10:244::/56,10.244.0.0/16");
        }
    }

    @Test
    void aDualStackIsAdopted() {
        var made = ONLY_SIX.with(c -> c.etcd(Etcd.stacked()).dualStack(four().nodePrefix(25)));
        var fleet = SimulatedFleet.of(made);
        try (var kha = Built.kha(fleet)) {
            var found = adopted(kha, fleet, made);
            says(
                    kha.plan(found.with(c -> c.dualStack(four()))).errors(),
                    "/64,25 in the cluster, not none fd00:10:244::/56,10.244.0.0/16 /64,24");

            Converged.to(kha, found);

            var worker = fleet.host("w1");
            var path = "/var/lib/kubelet/kubeadm-flags.env";
            worker.write(path, worker.text(path).replace(",10.0.0.11", ""));
            fleet.crash(worker);
            fleet.boot(worker);
            Built.withoutHistory(fleet);
            says(
                    assertThrows(
                                    KhaException.class,
                                    () -> kha.adopt(made.masters().getFirst()))
                            .getMessage(),
                    "needs one of each IP family",
                    "node-ip=IPV6,IPV4");
        }
    }

    private static DualStack four() {
        return DualStack.of("10.244.0.0/16", "10.96.0.0/12")
                .address("m1", "10.0.0.1")
                .address("w1", "10.0.0.11")
                .address("w2", "10.0.0.12");
    }

    /** Builds a cluster, takes away what shows that kha did, and reads its definition. */
    private static Cluster adopted(Kha kha, SimulatedFleet fleet, Cluster made) {
        Converged.to(kha, made);

        fleet.hosts()
                .forEach(host -> List.of(
                                "/var/lib/kha", "/etc/kubernetes/kha-init.yaml", "/etc/kubernetes/kha-join.yaml")
                        .forEach(host::delete));
        var found = kha.adopt(made.masters().getFirst());
        assertEquals(made.hosts(), found.hosts());
        assertEquals(made.dualStack(), found.dualStack());
        assertEquals(made.serviceSubnet(), found.serviceSubnet());
        assertEquals(Map.of(), found.kubeadm().extraArgs(Component.CONTROLLER_MANAGER));
        assertEquals(Map.of(), found.kubeadm().extraArgs(Component.KUBELET));
        assertEquals(Map.of(), found.kubeadm().kubeProxy());
        assertEquals(found, Definition.parse(Definition.toYaml(found)));
        var plan = kha.plan(found);
        assertEquals(List.of(), plan.problems());
        assertEquals(
                List.of(),
                plan.steps().stream()
                        .map(PlannedStep::id)
                        .filter(id -> !id.matches("adopt/.*|.*/identity|timer/set"))
                        .toList());
        return found;
    }
}
