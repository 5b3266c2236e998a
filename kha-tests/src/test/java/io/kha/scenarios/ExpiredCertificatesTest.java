package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Plan;
import io.kha.fixtures.Sample;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.step.Fleet;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters and workers that were off until their certificates had expired. */
class ExpiredCertificatesTest {
    private static final String KUBELET = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    @TempDir
    static Path folder;

    private Cluster cluster;
    private SimulatedFleet fleet;
    private Kha kha;
    private SimulatedHost worker;

    private void build(Layout layout) {
        cluster = layout.cluster(folder);
        fleet = Built.fleet(cluster);
        kha = Built.kha(fleet);
        worker = fleet.host(cluster.workers().get(1).name());
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private void offForAYear(List<SimulatedHost> hosts) {
        hosts.forEach(fleet::crash);
        fleet.advance(Duration.ofDays(400));
        hosts.forEach(fleet::boot);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(Layout.class)
    @TakesTurns
    void oneApplyBringsTheClusterBack(Layout layout) {
        build(layout);
        offForAYear(fleet.hosts());
        assertFalse(worker.unit("kubelet.service").isActive());

        var findings = kha.verify(cluster).findings();
        assertTrue(findings.getFirst().what().contains("certificates have expired"), findings::toString);
        assertEquals(
                1,
                findings.stream()
                        .filter(finding -> finding.check().equals("pki/ends"))
                        .count());
        assertTrue(findings.getFirst().what().contains("host/answers (" + Fleet.API.name()), findings::toString);
        assertTrue(
                findings.stream()
                        .noneMatch(finding -> finding.host().equals(Fleet.API.name())
                                || finding.check().equals("etcd/health")),
                findings::toString);
        findings.forEach(
                finding -> assertTrue(finding.remedy().contains("kha.planRenewal(cluster)"), finding::toString));

        Converged.to(kha, cluster);
        assertTrue(worker.below("/").stream().noneMatch(path -> path.endsWith("ca.key")));
    }

    @ParameterizedTest
    @EnumSource(names = {"STACKED", "BINARIES"})
    @TakesTurns
    void hostsThatStayedOnAreRenewedToo(Layout layout) {
        build(layout);
        fleet.advance(Duration.ofDays(400));
        assertFalse(kha.verify(cluster).healthy());
        var plan = kha.plan(cluster);
        assertTrue(plan.steps().stream().noneMatch(step -> step.id().equals("kubelet/expired")));
        kha.apply(Plan.read(cluster, plan.toJson())).orThrow();
        Converged.afterAnOutage(kha, fleet, cluster);
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource(names = {"INIT", "EXTERNAL", "BINARIES"})
    @TakesTurns
    void aWorkerComesBackAlone(Layout layout) {
        build(layout);
        fleet.crash(worker);
        fleet.advance(Duration.ofDays(350));
        kha.apply(kha.plan(cluster, Absent.hosts(worker.name()))).orThrow();
        fleet.advance(Duration.ofDays(50));
        fleet.boot(worker);
        var cause = kha.verify(cluster).findings().getFirst();
        assertEquals(List.of("pki/ends", worker.name()), List.of(cause.check(), cause.host()));

        var plan = Converged.to(kha, cluster);
        assertTrue(
                plan.steps().stream()
                        .allMatch(
                                step -> List.of(worker.name(), Fleet.API.name()).contains(step.host())),
                plan::diff);
    }

    @Test
    void aKubeletRotatesTheCertificateThatItWasGiven() {
        build(Layout.EXTERNAL);
        offForAYear(fleet.hosts());
        Converged.to(kha, cluster);
        var given = worker.text(KUBELET);
        fleet.advance(Duration.ofDays(320));
        assertNotEquals(given, worker.text(KUBELET));
    }

    @Test
    void anExpiredServingCertificateIsReplacedWithTheOther() {
        build(Layout.EXTERNAL);
        var serving = KUBELET.replace("client", "server");
        var foreign = "/var/lib/kubelet/pki/kubelet.crt";
        var old = worker.text(KUBELET);
        List.of(serving, foreign).forEach(path -> worker.write(path, old));
        offForAYear(fleet.hosts());
        Converged.to(kha, cluster);
        assertNotEquals(old, worker.text(serving));
        assertEquals(old, worker.text(foreign), "the kubelet has not made this one");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void anUpgradeWaitsUntilEtcdCanGiveASnapshot() {
        build(Layout.STACKED);
        offForAYear(fleet.hosts());
        var upgraded = Layout.STACKED.upgraded(cluster, folder, 1);
        var errors = kha.plan(upgraded).errors();
        assertTrue(
                errors.toString().contains("first apply the definition with the version that the cluster has"),
                errors::toString);
        Converged.to(kha, cluster);
        Converged.to(kha, upgraded);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTERNAL", "STACKED"})
    void theFirstMasterMayBeDead(Layout layout) {
        build(layout);
        offForAYear(fleet.hosts());
        var first = cluster.masters().getFirst().name();
        fleet.crash(fleet.host(first));
        var refused = assertThrows(KhaException.class, () -> kha.backup(cluster, Backup.at(folder.resolve("backup"))));
        assertTrue(refused.getMessage().contains("certificates have expired"), refused::getMessage);
        kha.apply(kha.plan(cluster, Absent.hosts(first))).orThrow();
        assertTrue(fleet.ask("GET", "/api/v1/nodes", "", "").found());
    }

    /** Some of the operations; all with {@code -Dkha.stride=1}. */
    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"EXTERNAL", "STACKED", "BINARIES"})
    @TakesTurns
    void aPowerCutAtAnyOperationLosesNothing(Layout layout) {
        build(layout);
        int stride = Sample.stride(29);
        for (int at = 1 + Sample.offset(stride), years = 0; ; at += stride) {
            offForAYear(fleet.hosts());
            var left = new AtomicInteger(at);
            var cut = new ArrayList<String>();
            fleet.failAt(
                    point -> point.op() != null
                            && !point.host().equals(Fleet.API.name())
                            && left.decrementAndGet() == 0
                            && cut.add(point.host()),
                    Fault.powerCut());
            var outcome = kha.apply(kha.plan(cluster));
            if (cut.isEmpty()) {
                outcome.orThrow();
                return;
            }
            fleet.boot(fleet.host(cut.getFirst()));
            kha.apply(kha.plan(cluster)).orThrow();
            // DNS pods gather on the first node that is back. That is a warning, and the next apply spreads them.
            kha.verify(cluster).orThrow();
            var again = kha.plan(cluster);
            assertTrue(
                    again.errors().isEmpty()
                            && again.steps().stream().allMatch(step -> step.id().equals("dns/spread")),
                    again::diff);
            if (++years % 7 == 0) { // the authorities last for ten years
                kha.close();
                build(layout);
            }
        }
    }
}
