package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Health.State;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Messages;
import io.kha.Metrics;
import io.kha.Outcome;
import io.kha.Report;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.internal.pki.Issuer;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Login;
import io.kha.internal.simulation.host.Restarts;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One state decides what verify, status and metrics say. What kha could not read is unknown, and a symptom stands under its cause. */
class VerdictTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 4)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.35.6")
                    .pki(Yearly::certificates)
                    .masters(HOSTS.subList(0, 3))
                    .workers(HOSTS.get(3))));
    private static final Cluster WITH_FLAG =
            CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("event-ttl", "2h"))));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER);
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private Report is(Cluster cluster, State state) {
        var report = kha.verify(cluster);
        var status = kha.status(cluster);
        boolean healthy = state == State.HEALTHY;
        assertEquals(state, report.health().orElseThrow().state(), report::toString);
        assertEquals(report.health().orElseThrow(), status.health());
        assertEquals(healthy, report.healthy());
        assertEquals(healthy, report.toString().startsWith("healthy"), report::toString);
        assertEquals(healthy, Messages.of(report).startsWith("healthy"), report::toString);
        assertEquals(healthy, status.toString().startsWith("prod: "), status::toString);
        says(Metrics.of(status), "kha_healthy{cluster=\"prod\"} " + (healthy ? 1 : 0));
        return report;
    }

    private static void says(Object said, String... words) {
        Stream.of(words).forEach(word -> assertTrue(said.toString().contains(word), said::toString));
    }

    private static void lacks(Object said, String... words) {
        Stream.of(words).forEach(word -> assertFalse(said.toString().contains(word), said::toString));
    }

    private static Diagnostic only(Report report) {
        assertEquals(1, report.findings().size(), report::toString);
        return report.findings().getFirst();
    }

    private static String advice(Diagnostic finding) {
        return finding.remedies().getFirst().actions().getFirst().id();
    }

    @Test
    void aCertificateIsAFailureInItsLastWeek() {
        var end = kha.certificates(CLUSTER).stream()
                .filter(it -> it.file().endsWith("/apiserver.crt"))
                .findFirst()
                .orElseThrow()
                .end();
        fleet.advance(Duration.between(fleet.clock().instant(), end).minusDays(8));
        says(is(CLUSTER, State.HEALTHY), "WARNING pki/ends");
        fleet.advance(Duration.ofDays(8).minusHours(2));
        says(is(CLUSTER, State.DEGRADED), "ERROR pki/ends");
        kha.apply(kha.planRenewal(CLUSTER)).orThrow();
        is(CLUSTER, State.HEALTHY);
    }

    @Test
    void aMasterThatIsOutForRepairIsNotHealthy() {
        var repairing = CLUSTER.with(c -> c.takeOutForRepair("h3"));
        kha.apply(kha.plan(repairing)).orThrow();
        fleet.crash(fleet.host("h3"));
        fleet.advance(Duration.ofMinutes(5));
        assertThrows(KhaException.class, is(repairing, State.DEGRADED)::orThrow);
    }

    @Test
    void twoEtcdMembersHaveAFindingAndACode() {
        var two = CLUSTER.with(c -> c.masters(HOSTS.subList(1, 3)).leaving(HOSTS.subList(0, 1)));
        fleet.crash(fleet.host("h1"));
        kha.apply(kha.plan(two)).orThrow();
        var report = is(two, State.DEGRADED);
        says(report.findings().getFirst(), "etcd has two members", "add a third");
        assertEquals(
                ErrorCode.ETCD_PROBLEM,
                assertThrows(KhaException.class, report::orThrow).code());
    }

    @Test
    void anEditDiffersUntilItIsApplied() {
        var key = Secret.of(Base64.getEncoder()
                .encodeToString("0123456789abcdefghijklmnopqrstuv".getBytes(java.nio.charset.StandardCharsets.UTF_8)));
        says(is(CLUSTER.with(c -> c.kubeadm(k -> k.encryptionKeys(key))), State.DIFFERS), "kubeadm.encryptionKeys");
        var report = is(WITH_FLAG, State.DIFFERS);
        says(only(report), "not applied: kubeadm.extraArgs.apiserver.event-ttl");
        assertEquals("apply", advice(only(report)));
        assertEquals(
                ErrorCode.DRIFT,
                assertThrows(KhaException.class, report::orThrow).code());
        kha.apply(kha.plan(WITH_FLAG)).orThrow();
        is(WITH_FLAG, State.HEALTHY);
        is(CLUSTER, State.DIFFERS);
    }

    @Test
    void aGivenCaDiffersUntilARotationHasInstalledIt() {
        var ca = new Issuer(new SecureRandom(), () -> fleet.simulatedKey().orElseThrow())
                .authority("given", Duration.ofDays(9000), fleet.clock().instant());
        var given = CLUSTER.with(c -> c.pki(p -> p.frontProxyCa(ca.certificate(), ca.key())));
        says(only(is(given, State.DIFFERS)), "not applied: pki.frontProxyCa", "use kha.planRotation");
        for (var stage : Rotation.values()) {
            kha.apply(confirmed(kha.planRotation(given, stage, Rotation.Key.FRONT_PROXY_CA)))
                    .orThrow();
        }
        is(given, State.HEALTHY);
    }

    @Test
    void aSettingThatOnlySteersARunDoesNotDiffer() {
        is(CLUSTER.with(c -> c.maintenance(m -> m.holdWorkers(true))), State.HEALTHY);
    }

    @Test
    void aClusterWithoutAHistoryIsHealthy() {
        Built.withoutHistory(fleet);
        is(CLUSTER, State.HEALTHY);
    }

    @ParameterizedTest
    @EnumSource(names = {"WITHOUT_SUDO", "SUDO_WANTS_PASSWORD"})
    void aLoginThatIsNotRootIsTheOnlyDiagnosis(Login login) {
        fleet.hosts().forEach(host -> HostParts.of(host).login = login);
        var report = is(CLUSTER, State.UNKNOWN);
        assertEquals(1, report.groups().size(), report::toString);
        List.of(report, Messages.of(report)).forEach(text -> lacks(text, "cause: "));
        var status = kha.status(CLUSTER);
        var plan = kha.plan(CLUSTER);
        for (var said : List.of(report.findings(), report, status, Metrics.of(status), plan.problems())) {
            says(said, "sudo");
            lacks(said, "DOWN", "quorum", "has a control plane", "been built", "apply a plan", "estore");
        }
        says(assertThrows(KhaException.class, () -> kha.history(CLUSTER)), "sudo");
        says(assertThrows(KhaException.class, () -> kha.certificates(CLUSTER)), "sudo");
        says(assertThrows(KhaException.class, () -> kha.access(CLUSTER)), "sudo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1", "h4", "h1 h2"})
    void someHostsWithoutSudoAreUnknown_andHideNoFailure(String hosts) {
        Stream.of(hosts.split(" ")).forEach(host -> HostParts.of(fleet.host(host)).login = Login.WITHOUT_SUDO);
        var report = is(CLUSTER, State.UNKNOWN);
        assertEquals(1, report.groups().size(), report::toString);
        says(report.health().orElseThrow(), "can take 1 failure", "sudo");
        fleet.host(hosts.split(" ")[0]).stop("kubelet.service");
        fleet.advance(Duration.ofMinutes(2));
        is(CLUSTER, State.DEGRADED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1 h2 h3 h4", "h1 h2 h3", "h2", "h4"})
    void readsThatFailAreUnknown(String hosts) {
        fleet.failAlways(
                point -> point.kind() == Point.Kind.READS
                        && List.of(hosts.split(" ")).contains(point.host()),
                Fault.of(Fault.Kind.UNANSWERED));
        var report = is(CLUSTER, State.UNKNOWN);
        report.findings().forEach(it -> says(it.headline(), "cannot read"));
        lacks(report, "quorum", "has a control plane", "apply a plan", "planRestore");
    }

    @Test
    void aRequestThatTheApiForbidsIsUnknown() {
        kha.close();
        kha = AlteredAnswers.kha(
                fleet,
                (_, read, answer) -> read instanceof Read.Api it && it.path().contains("apiservices")
                        ? new ApiAnswer(403, "")
                        : answer);
        says(only(is(CLUSTER, State.UNKNOWN)), "403");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "h4"})
    void aStoppedKubeletIsOneDiagnostic(String host) {
        fleet.host(host).stop("kubelet.service");
        for (int turn = 0; turn < 2; turn++) { // before and after the node is NotReady
            var finding = only(is(CLUSTER, State.DEGRADED));
            says(finding, "kubelet is stopped");
            lacks(finding, "TCP");
            fleet.advance(Duration.ofMinutes(2));
        }
    }

    @Test
    void anApplyThatStoppedInARestartIsTheCause() {
        fleet.failAt(
                point -> point.host().equals("h2")
                        && point.op() != null
                        && point.op().describe().contains("control-plane"),
                Fault.exit(1, "stopped"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(WITH_FLAG)));
        says(only(is(WITH_FLAG, State.DIFFERS)), "has not finished");
        for (var programs : List.of(List.of(Restarts.APISERVER), Restarts.BOTH)) {
            Restarts.whileDown(FleetParts.of(fleet), Map.of("h2", programs), () -> {
                var report = is(WITH_FLAG, State.DEGRADED);
                says(report.rootCause().orElseThrow(), "h2: the apply of revision 2", "has not finished");
                assertEquals(ErrorCode.UNFINISHED_WORK, only(report).code());
                assertEquals("apply", advice(only(report)));
            });
        }
        fleet.host("h4").stop("kubelet.service");
        says(kha.verify(WITH_FLAG).rootCause().orElseThrow(), "h4: kubelet is stopped");
        kha.apply(kha.plan(WITH_FLAG)).orThrow();
        is(WITH_FLAG, State.HEALTHY);
    }
}
