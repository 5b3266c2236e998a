package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.Sample;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters without kubeadm on simulated hosts. */
class BinariesTest {
    private final List<Host> hosts = Hosts.range("10.0.0.1", 6);

    @TempDir
    static Path folder;

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;

    @BeforeEach
    void open() throws IOException {
        for (var name : "kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl flanneld"
                .split(" ")) {
            Files.writeString(folder.resolve(name), "#!/bin/sh\n");
        }
        cluster = Cluster.of(
                "prod",
                c -> c.kubernetes("1.35.6")
                        .pki(Yearly::certificates)
                        .masters(hosts.subList(0, 3))
                        .workers(hosts.get(5))
                        .endpoint(Endpoint.vip("10.0.0.80"))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .programs(Programs.folder(folder))
                        .binaries(Binaries.units()));
        bareHosts();
    }

    private void bareHosts() {
        fleet = SimulatedFleet.of(cluster.with(c -> c.masters(hosts.subList(0, 5))));
        kha = Built.kha(fleet);
    }

    private void builtHosts() {
        kha.close();
        fleet = Built.fleet(
                cluster, cluster.with(c -> c.masters(hosts.subList(0, 5))).hosts());
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Plan become(Cluster wanted) {
        fleet.forget();
        return Converged.to(kha, wanted);
    }

    private void refuses(Cluster wanted, String words) {
        var plan = kha.plan(wanted);
        assertTrue(plan.errors().toString().contains(words), plan::diff);
    }

    /** The restarts since the last {@link #become}, as {@code 1 kubelet} for the first host. */
    private List<String> restarts() {
        return fleet.log().stream()
                .filter(done -> done.toString().contains("systemd: restart "))
                .map(done -> done.host().replace("ip-10-0-0-", "")
                        + done.toString().replaceFirst(".*restart( .*)\\.service.*", "$1"))
                .toList();
    }

    private Cluster withFlag(Kubeadm.Component component, String name, String value) {
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(component, Map.of(name, value))));
    }

    private SimulatedHost host(int index) {
        return fleet.host(hosts.get(index).name());
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"1.36.2", "1.14.10", "1.7.0"})
    @TakesTurns
    void everyReleaseComesUpAndCostsOneExecutionAHost(String version) {
        cluster = cluster.with(c -> c.kubernetes(version));
        bareHosts();
        become(cluster);
        assertEquals(4, kha.plan(cluster).executions());
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void oneFlagRestartsOneProgramOnEachMaster(boolean files) {
        cluster = cluster.with(c -> c.binaries(files ? Binaries.units().environmentFiles() : Binaries.units()));
        become(cluster);
        var plan = become(withFlag(Kubeadm.Component.SCHEDULER, "profiling", "false"));
        assertEquals(List.of("1 kube-scheduler", "2 kube-scheduler", "3 kube-scheduler"), restarts());
        assertTrue(plan.diff().contains("+    --profiling=false"), plan::diff);
    }

    @Test
    void aNodeIsNotRenamed() {
        builtHosts();
        refuses(cluster.with(c -> c.workers(Host.of("w1", "10.0.0.6"))), "is already the node ip-10-0-0-6");
    }

    /** Applies a definition whose file the masters lose after the plan, which would refuse it otherwise. */
    private Outcome losing(String file, Cluster naming) {
        naming.masters().forEach(master -> fleet.host(master.name()).write(file, ""));
        var plan = kha.plan(naming);
        naming.masters().forEach(master -> fleet.host(master.name()).delete(file));
        return kha.apply(confirmed(plan));
    }

    @Test
    void aBadSettingStaysOnOneMasterAndCanBeTakenBack() {
        builtHosts();
        fleet.forget();
        var bad = withFlag(Kubeadm.Component.SCHEDULER, "config", "/etc/missing.yaml");
        for (int run = 0; run < 2; run++) {
            assertInstanceOf(Outcome.Failed.class, losing("/etc/missing.yaml", bad));
        }
        assertEquals(List.of("1 kube-scheduler"), restarts());
        assertTrue(kha.verify(bad).findings().toString().contains("kube-scheduler is activating"));
        become(cluster);
    }

    @Test
    void aFirstStartWithABadSettingIsMended() {
        assertInstanceOf(
                Outcome.Failed.class,
                losing("/missing.crt", withFlag(Kubeadm.Component.CONTROLLER_MANAGER, "root-ca-file", "/missing.crt")));
        assertFalse(become(cluster).diff().contains("control-plane-set"));
    }

    @Test
    @TakesTurns
    void anUnknownFlagIsRefusedBeforeAnySettingChanges() {
        fleet.programWhenInstalled(
                "kube-apiserver",
                (_, argv, _) -> argv.contains("--nope=1")
                        ? Program.failed(1, "Error: unknown flag: --nope\nUsage:")
                        : Program.ok("Kubernetes v1.35.6\n"));
        var bad = withFlag(Kubeadm.Component.APISERVER, "nope", "1");
        assertTrue(kha.apply(kha.plan(bad)).toString().contains("unknown flag: --nope"));
        assertEquals(List.of(), host(0).below("/etc/kubernetes"));
        assertEquals(List.of(), host(5).below("/etc/containerd"));
        become(cluster);
        refuses(bad, "unknown flag: --nope");
        assertTrue(kha.apply(kha.plan(cluster.with(c -> c.kubernetes("1.36.3"))))
                .toString()
                .contains("the binary's version is Kubernetes v1.35.6"));
    }

    @Test
    @TakesTurns
    void anUpgradeTakesControlPlanesFirstAndLeavesNoOldProgram() {
        builtHosts();
        host(5).stop("kubelet.service");
        refuses(cluster.with(c -> c.kubernetes("1.37.0")), "upgrade to 1.36 first");
        var plan = become(cluster.with(c -> c.kubernetes("1.36.3")));
        assertEquals(
                List.of("3 kube-scheduler", "1 kubelet", "1 kube-proxy", "2 kubelet"),
                restarts().subList(8, 12));
        assertTrue(plan.diff().contains("script drain: cordon ip-10-0-0-6"));
        assertFalse(host(0).below("/opt/kubernetes").stream().anyMatch(path -> path.matches(".*1\\.35.*/kube.*")));
        refuses(cluster, "the only way to downgrade");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void mastersComeGoAndDie() {
        become(cluster.with(c -> c.masters(hosts.getFirst())));
        become(cluster);
        fleet.crash(host(0));
        become(cluster.with(c -> c.masters(hosts.subList(2, 5)).leaving(hosts.subList(0, 2))));
        assertEquals(List.of(), host(1).below("/etc/kubernetes"));
    }

    @Test
    @TakesTurns
    void certificatesAreRenewedAndListed() {
        cluster = cluster.with(c -> c.binaries(Binaries.units().ecdsa()));
        become(cluster);
        fleet.advance(Duration.ofDays(350));
        become(cluster);
        assertEquals(3 * 3 + 4 * 2, restarts().size());
        var all = kha.certificates(cluster);
        assertTrue(all.getFirst().end().isAfter(fleet.clock().instant().plus(Duration.ofDays(300))));
        assertEquals(
                Set.of("EC"),
                all.stream()
                        .map(c -> c.certificate().getPublicKey().getAlgorithm())
                        .collect(Collectors.toSet()));
        assertEquals(
                3,
                all.stream()
                        .filter(c -> c.names().containsAll(List.of("10.96.0.1", "10.0.0.80")))
                        .count());
        fleet.crash(host(5));
        assertThrows(KhaException.class, () -> kha.certificates(cluster));
    }

    @Test
    void lastingSettingsAndTheWayOfBuildingStay() {
        builtHosts();
        refuses(cluster.with(c -> c.serviceSubnet("10.112.0.0/16")), "serviceSubnet (10.96.0.0/12 -> 10.112.0.0/16)");
        var kubeadm = Cluster.of(
                "prod",
                c -> c.kubernetes("1.35.6")
                        .masters(cluster.masters())
                        .endpoint(cluster.endpoint())
                        .network(cluster.network())
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        refuses(kubeadm, "set up without kubeadm");
        kha.apply(kha.planReset(cluster)).orThrow();
        become(kubeadm);
        refuses(cluster, "the node was set up with kubeadm");
    }

    private Cluster of2015() {
        return cluster.with(c -> c.kubernetes("1.7.0")
                .masters(hosts.get(0))
                .etcd(Etcd.external().members(hosts.get(0), hosts.get(5)).clientPort(4001))
                .binaries(Binaries.units()
                        .environmentFiles()
                        .plainHttp()
                        .flanneld("0.14.0")
                        .withoutDns()));
    }

    @Test
    void theLayoutOf2015() {
        cluster = of2015();
        bareHosts();
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
        assertTrue(become(cluster).summary().contains("two members"));
        assertTrue(host(0).text("/etc/etcd/etcd.conf").contains("ETCD_ADVERTISE_CLIENT_URLS=\"http://10.0.0.1:4001\""));
        host(5).write("/var/lib/docker/network/docker0", "172.17.0.1/16");
        assertTrue(
                kha.verify(cluster).findings().toString().contains("docker0 has 172.17.0.0/16, but etcd has 10.244."));
        become(cluster);
    }

    /** Has a part of bin/proof to itself, as it has the most effects. */
    @Tag("slow")
    @Test
    @TakesTurns
    void anApprovedBringUpGoesOnAfterTheControllerDied() {
        anApprovedPlanGoesOnAfterTheControllerDied("bring-up");
    }

    /** Every so many effects, so that the test stays short; {@code -Dkha.stride=1} takes all. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"2015", "upgrade", "renewal"})
    @TakesTurns
    void anApprovedPlanGoesOnAfterTheControllerDied(String work) {
        cluster = work.equals("2015") ? of2015() : cluster;
        var wanted = work.equals("upgrade") ? cluster.with(c -> c.kubernetes("1.36.3")) : cluster;
        int stride = Sample.stride(89);
        for (int last = 1 + Sample.offset(stride); ; last += stride) {
            if (work.equals("upgrade") || work.equals("renewal")) {
                builtHosts();
                fleet.advance(Duration.ofDays(work.equals("renewal") ? 350 : 0));
            } else {
                bareHosts();
            }
            var plan = kha.plan(wanted);
            if (!dies(plan, last)) {
                assertTrue(last > 50);
                return;
            }
            assertDoesNotThrow(
                    () -> {
                        // A member that was left without its certificate needs a step that the saved plan lacks.
                        var fresh = kha.plan(wanted);
                        var cutOff = work.equals("renewal") && fresh.diff().contains("pki/etcd-members");
                        kha.apply(cutOff ? fresh : Plan.read(wanted, plan.toJson()))
                                .orThrow();
                        Converged.check(kha, wanted);
                    },
                    "after effect " + last);
        }
    }

    private boolean dies(Plan plan, int last) {
        var left = new AtomicInteger(last);
        var controller = new Effects[1];
        controller[0] = new Effects(fleet, moment -> {
            if (moment.done() && left.decrementAndGet() == 0) {
                throw controller[0].die();
            }
        });
        try (var dying = Kha.over(controller[0], o -> o.executor(Runnable::run))) {
            dying.apply(plan).orThrow();
            return false;
        } catch (Effects.Died _) {
            return true;
        }
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void secretsAreEncryptedAndKeysRotated() {
        builtHosts();
        cluster = cluster.with(c -> c.kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "="))));
        become(cluster);
        assertEquals(
                6,
                restarts().stream()
                        .filter(restart -> restart.endsWith("kube-apiserver"))
                        .count());
        Converged.rotated(kha, fleet, cluster);
    }
}
