package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.Wording;
import io.kha.fixtures.Fleets;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A second event while all CAs and keys are rotated. */
class DuringRotationTest {
    private static final String PKI = "/etc/kubernetes/pki/";
    private static final String APPLY = "apply a new plan of kha.plan(cluster)";

    private final List<Host> hosts = Hosts.range("10.0.0.1", 6);
    private final Host m1 = hosts.get(0);
    private final Host m2 = hosts.get(1);
    private final Host m3 = hosts.get(2);
    private final Host m4 = hosts.get(3);
    private final Host w1 = hosts.get(4);
    private final Host w2 = hosts.get(5);
    private Cluster cluster = Cluster.of(
            "prod",
            c -> InitLayout.set(c.kubernetes("1.36.2")
                    .pki(Yearly::certificates)
                    .masters(m1, m2, m3)
                    .workers(w1)
                    .kubeadm(k -> k.kubectlUsers("root"))));
    private SimulatedFleet fleet = Built.fleet(cluster, hosts);
    private Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private Plan stage(Rotation stage) {
        return kha.planRotation(cluster, stage, Rotation.Key.values());
    }

    private Outcome apply(Plan plan) {
        assertEquals(List.of(), plan.errors());
        return kha.apply(confirmed(plan));
    }

    /** Takes a copy of hosts that have had the earlier stages. */
    private void rotateUpTo(Rotation next) {
        var done =
                List.of(Rotation.values()).subList(0, List.of(Rotation.values()).indexOf(next));
        use(Fleets.builtOnce(
                () -> {
                    done.forEach(stage -> apply(stage(stage)).orThrow());
                    return fleet;
                },
                cluster,
                hosts,
                next));
    }

    private void use(SimulatedFleet other) {
        kha.close();
        fleet = other;
        kha = Built.kha(fleet);
    }

    private void rotateFrom(Rotation next) {
        List.of(Rotation.values())
                .subList(List.of(Rotation.values()).indexOf(next), 3)
                .forEach(stage -> apply(stage(stage)).orThrow());
    }

    private void interrupt(Plan plan, Host host, String operation) {
        var armed = new AtomicBoolean(true);
        fleet.failAlways(
                point -> armed.get()
                        && point.op() != null
                        && point.host().equals(host.name())
                        && point.op().describe().contains(operation),
                Fault.exit(1, "injected"));
        var failed = assertInstanceOf(Outcome.Failed.class, apply(plan));
        assertTrue(failed.toString().contains("injected"), failed::toString);
        armed.set(false);
    }

    private void dies(Host host) {
        fleet.crash(fleet.host(host.name()));
        fleet.advance(Duration.ofMinutes(1));
    }

    private void replaceFirstMaster() {
        dies(m1);
        cluster = cluster.with(c -> c.masters(m4, m2, m3).leaving(List.of(m1)));
    }

    private String text(Host host, String path) {
        return fleet.host(host.name()).text(path);
    }

    private static void advises(List<Diagnostic> problems, String remedy) {
        assertFalse(problems.isEmpty());
        problems.forEach(problem -> assertTrue(problem.remedy().contains(remedy), problems::toString));
    }

    private void trustsBoth(Host host, String... kubeconfigs) {
        var bundle = text(m2, PKI + "ca.crt");
        assertEquals(2, bundle.lines().filter(line -> line.contains("BEGIN")).count());
        assertEquals(bundle, text(host, PKI + "ca.crt"));
        var data = Base64.getEncoder().encodeToString(bundle.getBytes(UTF_8));
        for (var name : kubeconfigs) {
            assertTrue(text(host, "/etc/kubernetes/" + name + ".conf").contains(data), name);
        }
    }

    private void isHealthy() {
        Converged.check(kha, cluster.with(c -> c.leaving(List.of())));
    }

    @ParameterizedTest
    @EnumSource(names = {"ISSUE_NEW", "DISTRUST_OLD"})
    @TakesTurns
    void aMasterIsReplacedBetweenStages(Rotation next) {
        rotateUpTo(next);
        replaceFirstMaster();
        advises(stage(next).errors(), APPLY);
        var plan = kha.plan(cluster);
        interrupt(plan, m4, "rotate-joined");
        advises(stage(next).errors(), APPLY);
        apply(Plan.read(cluster, plan.toJson())).orThrow();
        trustsBoth(m4, "admin", "controller-manager", "scheduler", "kubelet");
        assertTrue(text(m4, "/etc/kubernetes/manifests/kube-controller-manager.yaml")
                .contains("--cluster-signing-cert-file=" + PKI + "rotation/signer.crt"));
        rotateFrom(next);
        isHealthy();
    }

    @ParameterizedTest
    @EnumSource(names = {"TRUST_BOTH", "DISTRUST_OLD"})
    @TakesTurns
    void aMasterIsReplacedWithinAStageThatRestartsEtcd(Rotation stage) {
        rotateUpTo(stage);
        interrupt(stage(stage), m3, "rotate-control-plane");
        replaceFirstMaster();
        apply(kha.plan(cluster)).orThrow();
        apply(stage(stage)).orThrow();
        assertEquals(text(m3, PKI + "etcd/ca.crt"), text(m4, PKI + "etcd/ca.crt"));
        assertTrue(kha.plan(cluster).isUpToDate());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void aNewMasterWaitsUntilAllSignWithTheNewKeys(boolean dead) {
        rotateUpTo(Rotation.ISSUE_NEW);
        interrupt(stage(Rotation.ISSUE_NEW), m3, PKI + "ca.key");
        if (dead) {
            dies(m1);
        }
        cluster = cluster.with(c -> c.masters(m4, m2, m3).leaving(List.of(m1)));
        var plan = kha.plan(cluster);
        assertInstanceOf(Outcome.Postponed.class, apply(plan));
        advises(plan.postponed(), "Rotation.ISSUE_NEW");
        apply(stage(Rotation.ISSUE_NEW)).orThrow();
        advises(stage(Rotation.DISTRUST_OLD).errors(), APPLY);
        apply(kha.plan(cluster)).orThrow();
        assertEquals(List.of(), stage(Rotation.DISTRUST_OLD).errors());
    }

    @Test
    void dueCertificatesAreRenewedWhileDeadHostsAreReplaced() {
        fleet.advance(Duration.ofDays(340));
        apply(stage(Rotation.TRUST_BOTH)).orThrow();
        var due = text(m2, PKI + "apiserver.crt");
        replaceFirstMaster();
        dies(w1);
        cluster = cluster.with(c -> c.workers(w2).leaving(List.of(m1, w1)));
        apply(kha.plan(cluster)).orThrow();
        assertNotEquals(due, text(m2, PKI + "apiserver.crt"));
        trustsBoth(w2, "kubelet");
        assertEquals(List.of(), stage(Rotation.ISSUE_NEW).errors());
    }

    @Test
    @TakesTurns
    void aLostCertificateIsSignedAfterAStopBetweenKeyAndBundle() {
        rotateUpTo(Rotation.ISSUE_NEW);
        interrupt(stage(Rotation.ISSUE_NEW), m3, PKI + "rotation/signer.crt");
        fleet.host(m3.name()).delete(PKI + "apiserver.crt");
        var plan = kha.plan(cluster);
        assertTrue(plan.diff().matches("(?s).*first in its bundle.*write its lost files.*"), plan::diff);
        assertEquals(List.of(), plan.destroys());
        apply(plan).orThrow();
        assertTrue(text(m3, PKI + "ca.crt").startsWith(text(m3, PKI + "rotation/cluster-ca-new.pem")));
        apply(stage(Rotation.ISSUE_NEW)).orThrow();
    }

    @Test
    void expiredCertificatesAreRenewedBetweenStages() {
        rotateUpTo(Rotation.ISSUE_NEW);
        fleet.advance(Duration.ofDays(370));
        apply(kha.plan(cluster)).orThrow();
        assertEquals(List.of(), stage(Rotation.ISSUE_NEW).errors());
    }

    @Test
    @TakesTurns
    void aMasterThatHasMissedTheEndCannotReviveTheRotation() {
        rotateUpTo(Rotation.ISSUE_NEW);
        var outdated = cluster;
        replaceFirstMaster();
        apply(kha.plan(cluster)).orThrow();
        rotateFrom(Rotation.ISSUE_NEW);
        fleet.boot(fleet.host(outdated.masters().getFirst().name()));
        var revived = kha.planRotation(outdated, Rotation.ISSUE_NEW);
        assertTrue(!revived.errors().isEmpty(), revived::summary);
        var errors = kha.plan(outdated).errors().toString();
        assertTrue(errors.contains("missed a rotation"), errors);

        var work = kha.status(outdated).unfinished();
        assertEquals(
                List.of("removal[" + m1 + "]"),
                work.stream().map(it -> it.kind() + it.hosts()).toList());
        var renewal = kha.planRenewal(outdated);
        advises(renewal.errors(), work.getFirst().remedy());
        assertFalse(renewal.summary().contains("ISSUE_NEW"), renewal::summary);
        assertFalse(kha.verify(outdated).toString().contains("ISSUE_NEW"));
        apply(kha.plan(cluster)).orThrow();
        assertEquals(List.of(), kha.status(outdated).unfinished());
    }

    @Test
    void aMasterThatDiedBeforeItGotTheNewKeyIsStale() {
        interrupt(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.SERVICE_ACCOUNTS), m1, "-new.key");
        var outdated = cluster;
        replaceFirstMaster();
        apply(kha.plan(cluster)).orThrow();
        rotateTokenKey(Rotation.values());
        comesBackStale(outdated);
    }

    @Test
    @TakesTurns
    void aMasterIsStaleDuringAndAfterASecondRotation() {
        rotateTokenKey(Rotation.TRUST_BOTH);
        var outdated = cluster;
        replaceFirstMaster();
        apply(kha.plan(cluster)).orThrow();
        rotateTokenKey(Rotation.ISSUE_NEW, Rotation.DISTRUST_OLD, Rotation.TRUST_BOTH);
        comesBackStale(outdated);
        dies(m1);
        apply(kha.plan(cluster)).orThrow(); // its kubelet has registered again
        rotateTokenKey(Rotation.ISSUE_NEW, Rotation.DISTRUST_OLD);
        comesBackStale(outdated);
        apply(kha.plan(cluster)).orThrow();
        assertEquals(List.of(), kha.status(outdated).unfinished());
    }

    @Test
    @TakesTurns
    void aMasterThatLeftBeforeTheRotationIsStale_evenAgainstOneOther() {
        var outdated = cluster;
        replaceFirstMaster();
        apply(kha.plan(cluster)).orThrow();
        rotateFrom(Rotation.TRUST_BOTH);
        comesBackStale(outdated);
        dies(m3);
        assertEquals(
                List.of(m1.name()), kha.status(outdated).unfinished().getFirst().hosts());
    }

    @Test
    void aWrongCaOnOneMasterAndALostHistoryOnAnotherMakeNoneStale() {
        fleet.host(m1.name()).write(PKI + "front-proxy-ca.crt", text(m1, PKI + "ca.crt"));
        fleet.host(m2.name()).delete("/var/lib/kha/history.json.gz");
        assertEquals(List.of(), kha.status(cluster).unfinished());
    }

    private void rotateTokenKey(Rotation... stages) {
        for (var stage : stages) {
            apply(kha.planRotation(cluster, stage, Rotation.Key.SERVICE_ACCOUNTS))
                    .orThrow();
        }
    }

    private void comesBackStale(Cluster outdated) {
        fleet.boot(fleet.host(m1.name()));
        var work = kha.status(outdated).unfinished();
        assertEquals(
                List.of("removal[" + m1 + "]"),
                work.stream().map(it -> it.kind() + it.hosts()).toList());
        var remedy = work.getFirst().remedy();
        for (var plan : List.of(
                kha.plan(outdated), kha.planRenewal(outdated), kha.planRotation(outdated, Rotation.TRUST_BOTH))) {
            assertTrue(plan.errors().toString().contains(remedy), plan::summary);
            assertFalse(plan.problems().toString().contains("the stage"), plan::summary);
        }
        var findings = kha.verify(outdated).findings().toString();
        assertTrue(findings.contains(remedy), findings);
    }

    @ParameterizedTest
    @EnumSource(Rotation.class)
    void aDeadMasterIsOneError_afterOneRound(Rotation next) {
        rotateUpTo(next);
        dies(m1);
        fleet.forget();
        var plan = stage(next);
        assertEquals(
                List.of(m1.name()),
                plan.errors().stream().map(Diagnostic::where).toList(),
                plan::summary);
        advises(plan.errors(), ".leaving(..)");
        assertEquals(1, fleet.executions().get(m2.name()));
    }

    @Test
    void theCommandsMessagesHaveItsSpelling() {
        rotateUpTo(Rotation.ISSUE_NEW);
        cluster = Cluster.builder("prod")
                .kubernetes("1.36.2")
                .masters(m1, m2, m3)
                .workers(w1)
                .endpoint(cluster.endpoint())
                .network(cluster.network())
                .etcd(cluster.etcd())
                .build(Wording.COMMAND);
        var said = stage(Rotation.DISTRUST_OLD).errors() + " "
                + kha.planRotation(cluster, Rotation.ISSUE_NEW, Rotation.Key.ETCD_CA)
                        .errors()
                + kha.status(cluster).unfinished();
        assertTrue(said.contains("stage trust-both, so distrust-old is not the next stage"), said);
        assertFalse(said.contains("_"), said);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void anUpgradeOrASettingWaitsWhileAMasterIsReplaced(boolean upgrade) {
        rotateUpTo(Rotation.DISTRUST_OLD);
        replaceFirstMaster();
        var unchanged = cluster;
        var wanted = upgrade
                ? cluster.with(c -> c.kubernetes("1.36.4"))
                : cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.SCHEDULER, Map.of("v", "2"))));
        cluster = wanted;
        var plan = kha.plan(cluster);
        assertInstanceOf(Outcome.Postponed.class, apply(plan));
        advises(plan.postponed(), "Rotation.DISTRUST_OLD");
        if (upgrade) {
            advises(plan.postponed(), ".kubernetes(\"1.36.2\")");
            advises(stage(Rotation.DISTRUST_OLD).errors(), ".kubernetes(\"1.36.2\")");
            cluster = unchanged;
            apply(kha.plan(cluster)).orThrow();
        }
        rotateFrom(Rotation.DISTRUST_OLD);
        cluster = wanted;
        apply(kha.plan(cluster)).orThrow();
        var manifest = text(m4, "/etc/kubernetes/manifests/kube-scheduler.yaml");
        assertTrue(manifest.contains(upgrade ? "v1.36.4" : "--v=2"), manifest);
        isHealthy();
    }

    @Test
    @TakesTurns
    void noRotationBeginsBeforeAllKubeletsAreUpgraded() {
        cluster = cluster.with(c -> c.kubernetes("1.36.4"));
        interrupt(kha.plan(cluster), w1, "script drain");
        advises(stage(Rotation.TRUST_BOTH).errors(), APPLY);
        apply(kha.plan(cluster)).orThrow();
        assertEquals(List.of(), stage(Rotation.TRUST_BOTH).errors());
    }

    @Test
    void aWorkerComesBackBareFromItsRepair() {
        rotateUpTo(Rotation.ISSUE_NEW);
        kha.apply(kha.planHostReset(cluster, w1.name())).orThrow();
        var out = kha.plan(cluster.with(c -> c.outForRepair(w1.name())));
        advises(
                out.problems().stream()
                        .filter(it -> it.where().equals("rotation"))
                        .toList(),
                "from .outForRepair");
        apply(kha.plan(cluster)).orThrow();
        trustsBoth(w1, "kubelet");
        assertEquals(List.of(), stage(Rotation.ISSUE_NEW).errors());
    }

    @Test
    void filesThatAMasterHasLostComeBackWithBothKeys() {
        rotateUpTo(Rotation.ISSUE_NEW);
        List.of("front-proxy-ca.crt", "sa.pub")
                .forEach(name -> fleet.host(m1.name()).delete(PKI + name));
        apply(kha.plan(cluster)).orThrow();
        assertEquals(text(m2, PKI + "front-proxy-ca.crt"), text(m1, PKI + "front-proxy-ca.crt"));
        assertEquals(text(m2, PKI + "sa.pub"), text(m1, PKI + "sa.pub"));
    }

    @Test
    void twoMastersGoOnWithADeclaredOutage() {
        rotateUpTo(Rotation.DISTRUST_OLD);
        var withThree = stage(Rotation.DISTRUST_OLD);
        assertFalse(hasOutage(withThree), withThree::summary);
        dies(m1);
        cluster = cluster.with(c -> c.masters(m2, m3).leaving(List.of(m1)));
        apply(kha.plan(cluster)).orThrow();
        var plan = stage(Rotation.DISTRUST_OLD);
        assertTrue(hasOutage(plan), plan::summary);
        apply(plan).orThrow();
    }

    private static boolean hasOutage(Plan plan) {
        return plan.summary().contains("the API is unavailable while");
    }

    @Test
    void theLastStageCanBeRunAgain() {
        rotateUpTo(Rotation.DISTRUST_OLD);
        rotateFrom(Rotation.DISTRUST_OLD);
        var again = kha.planRotation(cluster, Rotation.DISTRUST_OLD);
        assertEquals(List.of(), again.steps());
        assertTrue(again.problems().toString().contains("no old key is revoked"), again::diff);
        apply(again).orThrow();
    }

    @Test
    @TakesTurns
    void hostsFromBinariesJoinBetweenStages() {
        cluster = cluster.with(c -> c.binaries(Binaries.units()).etcd(Etcd.external()));
        use(Built.fleet(cluster, hosts));
        rotateUpTo(Rotation.ISSUE_NEW);
        replaceFirstMaster();
        cluster = cluster.with(c -> c.workers(w1, w2));
        apply(kha.plan(cluster)).orThrow();
        trustsBoth(m4, "admin", "controller-manager", "scheduler", "kubelet");
        trustsBoth(w2, "kubelet");
        assertTrue(
                text(m4, "/etc/systemd/system/kube-controller-manager.service").contains("rotation/signer.crt"));
        rotateFrom(Rotation.ISSUE_NEW);
        isHealthy();
    }

    @Test
    void aMasterThatHasMissedAStageGivesNobodyItsKey() {
        rotateUpTo(Rotation.ISSUE_NEW);
        var old = Map.of("ca.key", text(m1, PKI + "ca.key"), "ca.crt", text(m1, PKI + "ca.crt"));
        apply(stage(Rotation.ISSUE_NEW)).orThrow();
        old.forEach((name, text) -> fleet.host(m1.name()).write(PKI + name, text));
        advises(kha.plan(cluster).errors(), "kha never overwrites a CA");

        old.keySet().forEach(name -> fleet.host(m1.name()).delete(PKI + name));
        apply(kha.plan(cluster)).orThrow();
        assertEquals(text(m2, PKI + "ca.key"), text(m1, PKI + "ca.key"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewMasterWithAnotherCaIsRefused(boolean onlyTheNoteIsLeft) {
        rotateUpTo(Rotation.DISTRUST_OLD);
        if (onlyTheNoteIsLeft) {
            interrupt(stage(Rotation.DISTRUST_OLD), m3, "remove " + PKI + "rotation/");
        }
        for (var name : List.of("ca.key", "ca.crt")) {
            fleet.host(m4.name()).write(PKI + name, text(m2, PKI + "front-proxy-" + name));
        }
        replaceFirstMaster();
        advises(kha.plan(cluster).errors(), "kha never overwrites a CA");
    }

    @Test
    void aWorkerMayHaveBothCasInTheOrderOfClusterInfo() {
        rotateUpTo(Rotation.DISTRUST_OLD);
        var old = text(m1, PKI + "rotation/cluster-ca-old.pem");
        fleet.host(w1.name()).write(PKI + "ca.crt", old);
        advises(stage(Rotation.DISTRUST_OLD).errors(), "that stage again");
        fleet.host(w1.name()).write(PKI + "ca.crt", old + text(m1, PKI + "rotation/cluster-ca-new.pem"));
        assertEquals(List.of(), stage(Rotation.DISTRUST_OLD).errors());
    }

    @Test
    void theLastStageRefusesAnotherClustersHostAlsoWithoutARotation() {
        fleet.host(m2.name()).write("/var/lib/kha/cluster", "stage\n");
        var plan = stage(Rotation.DISTRUST_OLD);
        assertTrue(plan.errors().toString().contains("belongs to the cluster \"stage\""), plan::diff);
    }

    @Test
    @TakesTurns
    void aLiveHostStaysSoThatADeadOneCanLeaveWhileTheSignerChanges() {
        rotateUpTo(Rotation.ISSUE_NEW);
        interrupt(stage(Rotation.ISSUE_NEW), m3, PKI + "ca.key");
        replaceFirstMaster();
        cluster = cluster.with(c -> c.workers(w2).leaving(List.of(m1, w1)));
        assertInstanceOf(Outcome.Postponed.class, apply(kha.plan(cluster)));
        advises(stage(Rotation.ISSUE_NEW).errors(), APPLY + ", but define [" + w1 + "] as nodes again");

        cluster = cluster.with(c -> c.workers(w1, w2).leaving(List.of(m1)));
        assertInstanceOf(Outcome.Postponed.class, apply(kha.plan(cluster)));
        apply(stage(Rotation.ISSUE_NEW)).orThrow();
    }
}
