package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ErrorCode;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.InterruptedRunException;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Loss;
import io.kha.Programs;
import io.kha.Report;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A deep verification names what only pods can show, and leaves nothing behind. On simulated hosts. */
class DeepVerificationTest {
    private final Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(Host.of("m1", "10.0.0.1"))
                    .workers(Host.of("w1", "10.0.0.11"), Host.of("w2", "10.0.0.12"))
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private final SimulatedFleet fleet = Built.fleet(cluster);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static List<String> objects(SimulatedFleet fleet) {
        return Stream.of("/api/v1/pods", "/api/v1/services", "/apis/networking.k8s.io/v1/networkpolicies")
                .flatMap(list -> Doc.parse(fleet.ask("GET", list, "", "").body()).at("items").items().stream())
                .map(Doc::name)
                .filter(name -> name.startsWith("kha-verify"))
                .toList();
    }

    /** Checks the deep findings, each as its check and host, and that nothing is left. */
    private Report finds(String... expected) {
        var report = kha.verifyDeeply(cluster);
        assertEquals(
                List.of(expected),
                report.findings().stream()
                        .filter(finding -> finding.check().startsWith("deep/"))
                        .map(finding -> (finding.check() + " " + finding.host()).strip())
                        .toList(),
                report::toString);
        assertEquals(List.of(), objects(fleet));
        return report;
    }

    private static void says(String text, Object all) {
        assertTrue(all.toString().contains(text), all::toString);
    }

    private static void isHealthy(Cluster cluster) {
        var fleet = Built.fleet(cluster);
        try (var kha = Built.kha(fleet)) {
            assertEquals(List.of(), kha.verifyDeeply(cluster).findings());
            assertEquals(List.of(), objects(fleet));
            assertTrue(kha.plan(cluster).isEmpty());
        }
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @EnumSource
    @TakesTurns
    void everyLayoutPasses(Layout layout, @TempDir Path folder) {
        isHealthy(layout.cluster(folder));
    }

    @Tag("slow")
    @Test
    void aHardenedSingleNodePasses() {
        isHealthy(
                cluster.with(c -> c.workers(List.of()).hardening(Hardening.cis().podSecurity("restricted"))));
    }

    @Test
    void theReportHasThePlainChecksAndTheLeadersToo() {
        var report = finds();
        assertTrue(report.checks().containsAll(kha.verify(cluster).checks()));
        assertTrue(report.checks().contains("deep/mtu"));
        says("leaders: ", report);
    }

    @Test
    void aLinkThatLosesLargePacketsIsNamedFromBothSides() {
        fleet.host("w1").write("/sys/class/net/eth0/mtu", "1400\n");
        var report = finds("deep/mtu m1", "deep/mtu w1", "deep/mtu w1");
        says("between a pod and a pod on w1", report);
        says("a new pod has an MTU of 1500, but its node only 1400", report);
        assertFalse(report.healthy());
    }

    @Test
    void aNodeThatDoesNotForwardIsNamed() {
        fleet.host("w2").sysctl("net.ipv4.ip_forward", "0");
        finds("deep/network w1", "deep/network w2", "deep/service w2", "deep/dns w2");
    }

    @Test
    void aProfileThatForbidsSignalsIsNamed() {
        fleet.host("w2").write("/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined", "1\n");
        says("cannot signal its own child: Permission denied", finds("deep/signals w2"));
    }

    @Test
    void aKubeletThatTheApiserverDoesNotReachIsNamed() {
        fleet.failAt(
                point -> {
                    if (point.op() != null
                            && point.op().describe().endsWith("/pods")
                            && objects(fleet).size() == 4) {
                        fleet.host("w1").stop("kubelet.service"); // its pod has started
                    }
                    return false;
                },
                Fault.silence());
        says("were not fully tested from this node", finds("deep/logs w1", "deep/exec w1"));
    }

    @Test
    void aNodeThatIsOffIsNotPassedInSilence() {
        fleet.crash(fleet.host("w1"));
        says("the node was not tested: it does not answer", finds("deep/pods w1"));
    }

    @Test
    void aNodeUnderPressureIsNamedByVerifyAndStatus() {
        fleet.host("w1").fillDisk();
        var findings = kha.verify(cluster).findings();
        assertEquals(1, findings.size(), findings::toString);
        says("ERROR host/fit w1: only 0 MiB are free on /", findings);
        says("nodes/healthy (w1: the node has DiskPressure", findings);
        var status = kha.status(cluster);
        assertEquals(List.of("DiskPressure"), status.host("w1").pressure());
        assertEquals(List.of(), status.host("w2").pressure());
        says("evicts pods: DiskPressure", status);
        says("\"pressure\"", status.toJson());
        says("The node had condition: [DiskPressure]", finds("deep/pods w1"));
        fleet.host("w1").freeDisk();
        assertEquals(List.of(), finds().findings());
    }

    @Test
    void podsThatTheApiRefusesAreAnError() {
        fleet.failAt(
                point -> point.op() != null && point.op().describe().endsWith("/pods"),
                Fault.exit(1, "HTTP 403: no hostPath"));
        var report = finds("deep/pods");
        says("HTTP 403: no hostPath", report);
        assertFalse(report.healthy());
    }

    @Test
    void anOverloadedApiIsWorthARetry() {
        fleet.failAt(
                point -> point.op() != null && point.op().describe().endsWith("/pods"),
                Fault.exit(1, "HTTP 503: busy"));
        assertEquals(
                ErrorCode.API_UNAVAILABLE,
                finds("deep/pods").diagnostics().getFirst().code());
    }

    @Test
    void noPodStartsInAnotherCluster() {
        fleet.host("m1").write("/var/lib/kha/cluster", "other\n");
        assertEquals(
                ErrorCode.OTHER_CLUSTER,
                assertThrows(KhaException.class, () -> kha.verifyDeeply(cluster))
                        .code());
        assertEquals(List.of(), objects(fleet));
    }

    @Test
    void withoutAnApiNothingIsTried() {
        fleet.crash(fleet.host("m1"));
        says("the checks that need test pods could not run", kha.verifyDeeply(cluster));
    }

    private static boolean deletes(Point point) {
        return point.op() != null && point.op().describe().startsWith("DELETE");
    }

    @Test
    void aRefusedDeletionHoldsUpNoOther() {
        fleet.failAt(DeepVerificationTest::deletes, Fault.exit(1, "HTTP 403: protected"));
        says("HTTP 403: protected", kha.verifyDeeply(cluster));
        assertEquals(1, objects(fleet).size());
    }

    @Test
    void anInterruptionOfTheCleanupLeavesNothing() {
        fleet.failAt(
                point -> {
                    if (deletes(point) && objects(fleet).size() == 5) {
                        Thread.currentThread().interrupt();
                    }
                    return false;
                },
                Fault.silence());
        assertThrows(InterruptedRunException.class, () -> kha.verifyDeeply(cluster));
        assertTrue(Thread.interrupted());
        assertEquals(List.of(), objects(fleet));
    }

    @Test
    void podsThatWereLeftAreNoLossAndHoldUpNoDrain() {
        fleet.failAlways(DeepVerificationTest::deletes, Fault.lostBefore());
        kha.verifyDeeply(cluster);
        fleet.clearFailures();
        assertEquals(5, objects(fleet).size());
        var smaller = cluster.with(c -> c.workers(cluster.host("w1")).leaving(List.of(cluster.host("w2"))));
        var plan = kha.plan(smaller);
        assertTrue(plan.destroys().stream().noneMatch(loss -> loss.kind().equals(Loss.POD)), plan::toString);
        kha.apply(confirmed(plan)).orThrow();

        var other =
                "{metadata: {name: mine, labels: {io.kha/verify: x}}, spec: {nodeName: w1, containers: [{name: c, image: 'a:1'}]}}";
        fleet.ask("POST", "/api/v1/namespaces/default/pods", "application/json", other);
        says(
                "default/mine",
                kha.plan(cluster.with(c -> c.workers(List.of()).leaving(List.of(cluster.host("w1")))))
                        .destroys());
    }

    @Test
    void aLaterRunRemovesWhatAnEarlierOneLeft() {
        fleet.failAlways(point -> point.op() != null && point.op().describe().startsWith("DELETE"), Fault.lostBefore());
        says("WARNING deep/cleanup: kha's test objects may still exist", kha.verifyDeeply(cluster));
        assertEquals(5, objects(fleet).size());
        fleet.clearFailures();
        fleet.advance(Duration.ofMinutes(2));
        finds();
    }
}
