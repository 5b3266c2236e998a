package io.kha.k8s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What restores and renewals leave for the next apply. */
class LeftWorkTest {
    private static final String APISERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final Secret KEY = Secret.of("A".repeat(43) + "=");

    private Cluster cluster = InitLayout.WRITTEN.with(
            c -> c.kubernetes("1.33.4").masters(hosts("m1 m2 m3")).workers(hosts("w1")));
    private final SimulatedFleet fleet = Built.fleet(cluster, hosts("m1 m2 m3 m4 m5 w1 w2"));
    private final Kha kha = Built.kha(fleet);

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        kha.close();
    }

    private static List<Host> hosts(String names) {
        return Stream.of(names.split(" "))
                .map(name -> Host.of(name, name.replace("m", "10.0.0.1").replace("w", "10.0.0.2")))
                .toList();
    }

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private Cluster define(Consumer<Cluster.Builder> change) {
        cluster = cluster.with(change);
        return cluster;
    }

    private Cluster verbosity(String level) {
        return define(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("v", level))));
    }

    private Backup backUp() {
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        return backup;
    }

    private void loseQuorum() {
        Stream.of("m1", "m2").forEach(name -> fleet.crash(fleet.host(name)));
        fleet.advance(Duration.ofMinutes(1));
        define(c -> c.masters(hosts("m3 m4 m5")));
    }

    private List<Host> mastersWith(String flag) {
        return cluster.masters().stream()
                .filter(master -> fleet.host(master.name()).text(APISERVER).contains(flag))
                .toList();
    }

    @Test
    void aRestoreNamesPendingEdits_andLeavesThemToTheNextApply() {
        var backup = backUp();
        var map = "/api/v1/namespaces/default/configmaps/web";
        verbosity("4");
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("snapshot-count", "5000")))
                .system(s -> s.packages("nfs-common"))
                .addons(Addons.of(Manifests.of(
                        "web", "{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: default}}"))));
        var plan = kha.restore(cluster, backup);
        says(plan.problems(), "next apply: operating system, etcd, Kubernetes configuration, add-on web");
        says(plan.highlights(), "pending edits");
        kha.apply(plan).orThrow();
        assertEquals(List.of(), mastersWith("--v=4"));
        assertFalse(fleet.log().toString().contains("nfs-common"));
        assertFalse(fleet.ask("GET", map, "", "").found());

        says(Converged.to(kha, cluster).highlights(), "what the restore has left");
        assertEquals(cluster.masters(), mastersWith("--v=4"));
        assertTrue(fleet.log().toString().contains("nfs-common"));
        assertTrue(fleet.ask("GET", map, "", "").found());
    }

    @Test
    void anEditThatNeedsTheApiDoesNotBlockARestoreWithoutAQuorum() {
        var before = define(c -> c.hardening(Hardening.cis()).kubeadm(k -> k.encryptionKeys(KEY)));
        loseQuorum();
        assertFalse(kha.plan(before).errors().toString().contains("kubeletServingCertificates"));
        var backup = Backup.at(folder.resolve("survivor"));
        kha.backup(cluster, backup, "m3");
        kha.apply(kha.restore(cluster, backup)).orThrow();
        assertFalse(fleet.ask("GET", "/api/v1/nodes/m1", "", "").found());
        assertEquals(List.of(), mastersWith("--kubelet-certificate-authority"));
        Converged.to(kha, cluster);
        assertEquals(cluster.masters(), mastersWith("--kubelet-certificate-authority"));
        assertEquals(cluster.masters(), mastersWith("--encryption-provider-config"));
    }

    @Test
    void mastersThatJoinWithTheBackupsFlagsCatchUp_alsoAfterASavedPlanWasResumedAndTheEditDropped() {
        var backup = backUp();
        kha.apply(kha.plan(verbosity("2"))).orThrow();
        loseQuorum();
        var saved = kha.restore(verbosity("4"), backup).toJson();
        fleet.failAt(
                point -> point.host().equals("m5")
                        && point.op() != null
                        && point.op().describe().contains("kubeadm join"),
                Fault.exit(1, "stopped here"));
        says(kha.apply(Plan.read(cluster, saved)), "stopped here");
        kha.apply(Plan.read(cluster, saved)).orThrow();
        assertEquals(hosts("m3"), mastersWith("--v="));
        Converged.to(kha, verbosity("2"));
        assertEquals(cluster.masters(), mastersWith("--v=2"));
    }

    @Test
    void noMasterJoinsWithoutTheEncryptionThatTheOthersUse() {
        var backup = backUp();
        kha.apply(kha.plan(define(c -> c.kubeadm(k -> k.encryptionKeys(KEY))))).orThrow();
        loseQuorum();
        kha.apply(kha.restore(verbosity("4"), backup)).orThrow();
        assertEquals(cluster.masters(), mastersWith("--encryption-provider-config"));
    }

    @Test
    void aRestoreIsNotUndoneToDataWhoseQuorumIsLost() {
        var backup = backUp();
        loseQuorum();
        kha.apply(kha.restore(define(c -> c.masters(hosts("m3"))), backup)).orThrow();
        says(kha.undoRestore(cluster).errors(), "only [m3] of 3 members");
    }

    @Test
    void aRenewalThatSkipsAMasterIsPostponed_onceItsCertificatesAreDue() {
        fleet.host("m3").delete("/etc/kubernetes/scheduler.conf");
        fleet.host("w1").delete("/var/lib/kubelet/config.yaml");
        assertTrue(kha.renew(cluster).isUpToDate());

        fleet.advance(Duration.ofDays(345));
        for (int night = 0; night < 2; night++) {
            var outcome = assertInstanceOf(Outcome.Cancelled.class, kha.apply(kha.renew(cluster)));
            assertEquals(ErrorCode.POSTPONED, outcome.diagnostics().get(0).code());
            says(outcome.reason(), "m3 lacks");
        }
        kha.apply(kha.plan(cluster)).orThrow();
        assertTrue(kha.renew(cluster).isUpToDate());
    }

    @Test
    void theDrainForARepairIsPostponedWhileTheApiIsDown() {
        cluster.masters().forEach(master -> fleet.host(master.name()).stop("kubelet.service"));
        says(kha.apply(kha.plan(define(c -> c.outForRepair("w1")))).diagnostics(), "cannot drain");
        kha.apply(kha.plan(cluster)).orThrow();
        says(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body(), "unschedulable");
    }
}
