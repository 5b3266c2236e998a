package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Drill;
import io.kha.DrillAct;
import io.kha.DrillReport;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Failover;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Programs;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A drill on simulated hosts: others take over, and everything is as before. */
class DrillTest {
    private Cluster cluster = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                    .workers("10.0.0.11")
                    .endpoint(Endpoint.vip("10.0.0.80").on("eth0"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
    private SimulatedFleet fleet = SimulatedFleet.of(cluster);
    private Kha kha = Kha.over(fleet);

    @BeforeEach
    void build() {
        kha.apply(kha.plan(cluster)).orThrow();
    }

    private void layout(String layout) {
        kha.close();
        cluster = InitLayout.inCase(layout, cluster);
        fleet = Built.fleet(cluster);
        kha = Kha.over(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "external"})
    @TakesTurns
    void everyPartIsTakenOverAndPutBack(String layout) {
        layout(layout);
        var drill = kha.drill(cluster);
        var report = kha.run(drill);
        assertTrue(report.passed(), report::toString);
        assertEquals(drill.parts(), report.acts().stream().map(DrillAct::part).toList());
        assertEquals(0, report.lostWrites());
        var page = report.toHtml();
        assertTrue(page.contains("Drill of prod (simulated)"));
        assertEquals(
                report.acts().stream().mapToLong(act -> act.failovers().size()).sum(),
                Pattern.compile("class=\"stop\"[^>]*><title>stopped on")
                        .matcher(page)
                        .results()
                        .count());
        assertTrue(report.writes() >= 100, report::toString);
        assertTrue(kha.plan(cluster).isEmpty());
        assertTrue(report.toString().lines().allMatch(line -> line.length() <= 80), report::toString);
        for (var host : fleet.hosts()) {
            assertFalse(host.file("/usr/local/sbin/kha-drill").isFile(), host::name);
        }
    }

    @Test
    void aCancelledDrillPutsBackWhatItHasStoppedAndWaitsNoLonger() {
        var token = Cancellation.create();
        var drill = kha.drill(cluster, d -> d.parts(Drill.APISERVER));
        var began = fleet.clock().instant();
        var report = kha.run(drill, _ -> token.cancel(), token);
        assertTrue(fleet.clock().instant().isBefore(began.plusSeconds(2)));
        assertFalse(report.passed());
        assertTrue(report.toString().contains("cancelled"), report::toString);
        assertEquals(
                ErrorCode.CANCELLED,
                assertThrows(KhaException.class, report::orThrow).code());
        assertTrue(kha.verify(cluster).healthy());
    }

    @Test
    void thePortsOfPodsAreCheckedBeforeADrillAndNotWhileItWaits() {
        var pod = "{metadata: {name: late}, spec: {nodeName: "
                + cluster.masters().getFirst().name()
                + ", containers: [{name: c, image: 'a:1', ports: [{containerPort: 1, hostPort: 10250}]}]}}";
        var drill = kha.drill(cluster, d -> d.parts(Drill.ETCD));
        var report = kha.run(
                drill,
                _ -> fleet.ask("POST", "/api/v1/namespaces/default/pods", "application/json", pod),
                Cancellation.create());
        assertTrue(report.passed(), report::toString);
        var refusal = assertThrows(KhaException.class, () -> kha.drill(cluster));
        assertTrue(refusal.toString().contains("default/late"), refusal::toString);
    }

    @Test
    void aHostIsSwitchedOnAlsoWhereThatFailsAtFirst() {
        var failures = new AtomicInteger(2);
        var drill = kha.drill(
                cluster,
                d -> d.parts(Drill.HOST, Drill.ETCD).power(new Drill.Power() {
                    @Override
                    public void off(Host host) {
                        fleet.crash(fleet.host(host.name()));
                    }

                    @Override
                    public void on(Host host) {
                        if (failures.getAndDecrement() > 0) {
                            throw new IllegalStateException("the board does not answer");
                        }
                        fleet.boot(fleet.host(host.name()));
                    }
                }));
        var report = kha.run(drill);
        assertTrue(report.passed(), report::toString);
        assertEquals(2, report.acts().size());
    }

    @Test
    void aClusterWithoutAVipHasADrillToo() {
        var behind = Cluster.of(
                "behind",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.1", "10.0.0.2", "10.0.0.3")
                        .endpoint(Endpoint.existing("10.0.0.80", 6443))
                        .network(Cni.flannel("10.244.0.0/16"))
                        .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        try (var other = Kha.over(SimulatedFleet.of(behind))) {
            other.apply(other.plan(behind)).orThrow();
            var drill = other.drill(behind);
            assertEquals(
                    List.of(Drill.CONTROLLER_MANAGER, Drill.SCHEDULER, Drill.APISERVER, Drill.ETCD), drill.parts());
            assertTrue(other.run(drill).passed());
        }
    }

    @Test
    void aClusterThatIsNotHealthyIsLeftAlone() {
        fleet.host("ip-10-0-0-2").stop("kha-keepalived.service");
        var refused = assertThrows(KhaException.class, () -> kha.drill(cluster));
        assertTrue(refused.getMessage().contains("nothing was stopped"), refused::getMessage);
    }

    @Test
    void thePageAndTheTextAgreeThatOthersServeForAHostWithoutVip() {
        var now = fleet.clock().instant();
        var stop = new Failover("m1", now, Optional.empty(), Optional.empty());
        var act = new DrillAct(Drill.HOST, now, now.plusSeconds(9), List.of(stop), List.of(), List.of());
        var report = new DrillReport(
                "prod",
                now,
                now.plusSeconds(60),
                0,
                0,
                List.of(act),
                Map.of(),
                Optional.empty(),
                false,
                List.of(),
                List.of(),
                List.of());
        assertTrue(report.toString().contains("all others"), report::toString);
        assertTrue(report.toHtml().contains("<td>all others</td>"), report::toHtml);
    }

    @Test
    void textOfUsersStaysTextOnThePage() {
        var now = fleet.clock().instant();
        var stop = new Failover("<i>", now, Optional.empty(), Optional.empty());
        var act = new DrillAct(
                Drill.ETCD,
                now,
                now.plusSeconds(9),
                List.of(stop),
                List.of(Diagnostic.error("", "<u>", "")),
                List.of());
        var report = new DrillReport(
                "<b>",
                now,
                now.plusSeconds(60),
                0,
                0,
                List.of(act),
                Map.of(),
                Optional.empty(),
                false,
                List.of(Diagnostic.error("", "<script>", "")),
                List.of(),
                List.of());
        for (var given : List.of("<b>passed", "<script>", "<i>", "<u>")) {
            assertFalse(report.toHtml().contains(given), given);
        }
    }

    @Test
    void aDeadlineAndAFailedOperationHaveTheirCodes() {
        var drill = kha.drill(cluster, d -> d.parts(Drill.SCHEDULER));
        var late = kha.run(drill, _ -> {}, Cancellation.after(Duration.ZERO));
        assertEquals(
                ErrorCode.DEADLINE_EXCEEDED,
                assertThrows(KhaException.class, late::orThrow).code());
        fleet.failAt(point -> point.op() instanceof Op.Exec, Fault.exit(1, "does not stop"));
        var failed = assertThrows(KhaException.class, kha.run(drill)::orThrow);
        assertEquals(ErrorCode.OPERATION_FAILED, failed.code(), failed::getMessage);
    }
}
