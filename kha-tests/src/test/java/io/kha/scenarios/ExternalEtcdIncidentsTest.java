package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Outcome;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.TransportException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Incidents on three masters that run etcd as systemd units. */
class ExternalEtcdIncidentsTest {
    private static final List<Host> HOSTS = IntStream.rangeClosed(1, 5)
            .mapToObj(i -> Host.of("h" + i, "10.0.0." + i))
            .toList();
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.2")
                    .pki(Yearly::certificates)
                    .masters(HOSTS.subList(0, 3))
                    .workers(HOSTS.subList(4, 5))
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16")));

    private final SimulatedFleet fleet = Built.fleet(CLUSTER, HOSTS);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    @Test
    void oneApplyReplacesALostCertificateAndExpiredOnes() {
        fleet.host("h1").delete("/etc/kubernetes/pki/apiserver.crt");
        fleet.host("h2").delete("/etc/kubernetes/pki/apiserver.key");
        fleet.advance(Duration.ofDays(370));
        kha.apply(kha.plan(CLUSTER)).orThrow();
        assertTrue(kha.planRenewal(CLUSTER).isUpToDate());
    }

    @Test
    void aRestoreKeepsALostMajorityInTheDefinition() {
        var saved = new ByteArrayOutputStream();
        kha.backup(CLUSTER, Backup.to(saved).unencrypted());
        off("h1", "h2");
        var plan = kha.planRestore(CLUSTER, Backup.from(new ByteArrayInputStream(saved.toByteArray())));
        says(plan.errors(), "move it to .leaving(..)");
        lacks(plan.errors(), "delete it");
    }

    @Test
    void aRenewalDoesNotPromiseAnApiThatIsDown() {
        fleet.host("h1").delete("/etc/kubernetes/pki/apiserver.crt");
        fleet.advance(Duration.ofDays(370));
        off("h3");
        var summary = kha.planRenewal(CLUSTER, Absent.hosts("h3")).summary();
        says(summary, "restarts kube-apiserver");
        lacks(summary, "stays available");
    }

    @Test
    void aReplacedMasterThatBootsIsNoMember() {
        off("h1");
        var replaced = CLUSTER.with(c -> c.masters(HOSTS.subList(1, 4)).leaving(HOSTS.subList(0, 1)));
        kha.apply(kha.plan(replaced)).orThrow();
        fleet.boot(fleet.host("h1"));
        var findings = kha.verify(CLUSTER).findings();
        says(findings, "the running etcd has no such member");
        lacks(findings, "one more failure");
        lacks(findings, "to start the member");
        says(findings, "first fix the error \"the host still has etcd data");
    }

    @Test
    void theRemedyForALostQuorumRevertsAPendingUpgrade() {
        off("h1", "h2");
        var report = kha.verify(CLUSTER.with(c -> c.kubernetes("1.36.2")));
        says(report, "change the definition to match the backup");
        says(report, "has 1.36.2: first fix the error \"the API is down because etcd has no quorum\", then apply");
    }

    @Test
    void anOldVersionIsCorrectedBeforeAnyApply() {
        fleet.host("h1").delete("/etc/kubernetes/pki/apiserver.crt");
        says(
                kha.verify(CLUSTER.with(c -> c.kubernetes("1.34.2"))),
                "first fix the error \"the control plane has Kubernetes 1.35.2");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    @TakesTurns
    void onlyAFirstBuildStartsOver(boolean stacked, boolean first) {
        var three = stacked ? CLUSTER.with(c -> c.etcd(Etcd.stacked())) : CLUSTER;
        var wanted = first ? three : three.with(c -> c.masters(HOSTS.subList(0, 4)));
        var hosts = first ? SimulatedFleet.of(three) : Built.fleet(three, HOSTS);
        var last = first ? "h3" : "h4";
        hosts.failAt(
                at -> at.op() != null
                        && at.host().equals(last)
                        && at.op().describe().contains("kubeadm join"),
                Fault.exit(1, "no room"));
        try (var other = Built.kha(hosts)) {
            assertInstanceOf(Outcome.Failed.class, other.apply(other.plan(wanted)));
            var lost = HOSTS.stream().limit(first ? 2 : 3).map(Host::name).toArray(String[]::new);
            Stream.of(lost).forEach(it -> hosts.crash(hosts.host(it)));
            var errors = other.plan(wanted, Absent.hosts(lost)).errors().toString();
            assertEquals(first, errors.contains("planReset"), errors);

            hosts.host(last).delete(Notes.HISTORY); // as after a killed run
            hosts.advance(Duration.ofHours(stacked && !first ? 25 : 1));
            errors = other.plan(wanted, Absent.hosts(lost)).errors().toString();
            says(errors, "kha.planRestore(");
            assertEquals(first, errors.contains("planReset"), errors);
        }
    }

    @Test
    void aLostManifestComesBeforeItsNewFlag() {
        fleet.host("h1").delete("/etc/kubernetes/manifests/kube-apiserver.yaml");
        var edited = CLUSTER.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("v", "2"))));
        says(kha.verify(edited), "without that change");
        says(kha.verify(CLUSTER), "which writes it again");
    }

    @Test
    void theRemediesForADeadMasterIncludeALongRepair() {
        off("h3");
        var remedies = kha.verify(CLUSTER).diagnostics().getFirst().remedies();
        says(remedies.get(1).actions(), "add-hosts [h3] {path=outForRepair}");
    }

    @Test
    void aJoinedWorkerIsNoReasonToReset() {
        off("h1", "h2", "h3");
        var errors = kha.plan(CLUSTER.with(c -> c.masters(HOSTS.subList(1, 4))), Absent.hosts("h2", "h3"))
                .errors();
        says(errors, "restore");
        lacks(errors, "first build");
    }

    @Test
    void aSurvivingDedicatedMemberIsNotReset() {
        var dedicated = CLUSTER.with(
                c -> c.masters(HOSTS.subList(0, 1)).etcd(Etcd.external().members(HOSTS.subList(0, 3))));
        var hosts = Built.fleet(dedicated);
        Stream.of("h1", "h2").forEach(it -> hosts.crash(hosts.host(it)));
        try (var other = Built.kha(hosts)) {
            var findings = other.verify(dedicated).findings();
            says(findings, "you have a backup");
            lacks(findings, "first build");
        }
    }

    @ParameterizedTest
    @CsvSource({"HOST_KEY, has an untrusted host key", "REFUSED, refuses", "AUTHENTICATION, rejects the login"})
    void aMemberThatDeniesAccessIsNotGivenUp(TransportException.Kind kind, String words) {
        var denying = new ForwardingTransport(fleet) {
            @Override
            public Connection connect(Host host, Cluster of) throws InterruptedException {
                if (host.name().equals("h2")) {
                    throw new TransportException(kind, "h2", "denied");
                }
                return super.connect(host, of);
            }
        };
        try (var other = Kha.over(denying)) {
            var plan = other.plan(CLUSTER.with(c -> c.masters(HOSTS.subList(0, 4))));
            says(plan.errors(), "to be added, but h2 " + words);
            lacks(CombinedFaultsTest.advice(plan.diagnostics()), "move-hosts leaving");
            off("h1", "h2");
            says(other.verify(CLUSTER), "h2 " + words);
        }
    }

    @Test
    void aValidApiserverCertificateDoesNotHideExpiredOnes() {
        off("h1", "h2", "h3");
        fleet.advance(Duration.ofDays(370));
        Stream.of("h1", "h2", "h3").forEach(it -> fleet.boot(fleet.host(it)));
        var parts = FleetParts.of(fleet);
        var renew = List.of("kubeadm", "certs", "renew", "apiserver");
        parts.changing(() -> assertTrue(
                parts.runProgram(fleet.host("h1"), renew, new byte[0]).ok()));
        kha.apply(kha.plan(CLUSTER)).orThrow();
        assertTrue(kha.planRenewal(CLUSTER).isUpToDate());
    }

    private void off(String... hosts) {
        Stream.of(hosts).forEach(it -> fleet.crash(fleet.host(it)));
        fleet.advance(Duration.ofMinutes(2));
    }

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private static void lacks(Object said, String words) {
        assertFalse(said.toString().contains(words), said::toString);
    }
}
