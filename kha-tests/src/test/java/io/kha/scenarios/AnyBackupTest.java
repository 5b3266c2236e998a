package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.KeptSnapshot;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Engine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores onto a cluster that has changed since its backup. */
class AnyBackupTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String OLD = "1.33.4";
    private static final String NEW = "1.34.3";

    private Cluster cluster = InitLayout.WRITTEN.with(
            c -> c.kubernetes(OLD).masters(hosts("m1 m2 m3")).workers(hosts("w1")));
    private SimulatedFleet fleet;
    private Kha kha;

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

    private void build() {
        fleet = Built.fleet(cluster, hosts("m1 m2 m3 m4 m5 w1 w2"));
        kha = Built.kha(fleet);
    }

    /** Makes a backup, and then an object that it lacks. */
    private Backup backUp() {
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(cluster, backup);
        assertEquals(
                201,
                fleet.ask("POST", MAPS, "application/json", "{metadata: {name: later}}")
                        .status());
        fleet.advance(Duration.ofSeconds(1));
        return backup;
    }

    private Cluster define(Consumer<Cluster.Builder> change) {
        cluster = cluster.with(change);
        return cluster;
    }

    private void apply(Consumer<Cluster.Builder> change) {
        kha.apply(confirmed(kha.plan(define(change)))).orThrow();
    }

    private void off(String names) {
        hosts(names).forEach(host -> fleet.crash(fleet.host(host.name())));
        fleet.advance(Duration.ofMinutes(1));
    }

    private void stopAt(String host, String words, Plan plan) {
        fleet.failAlways(
                point -> point.host().equals(host)
                        && point.op() != null
                        && point.op().describe().contains(words),
                Fault.exit(1, "stopped here"));
        says(kha.apply(confirmed(plan)), "stopped here");
        fleet.clearFailures();
    }

    private static void says(Object said, String words) {
        assertTrue(said.toString().contains(words), said::toString);
    }

    private String get(String path) {
        return fleet.ask("GET", path, "", "").body();
    }

    /** Applies a restore whose plan names the loss of just these hosts, and which does no maintenance. */
    private void restores(Plan plan, String wiped) {
        assertEquals(List.of(), plan.errors());
        assertEquals(
                wiped,
                plan.destroys().stream()
                        .filter(loss ->
                                !List.of(Loss.ETCD_DATA, Loss.BACKUP_EDITS).contains(loss.kind()))
                        .map(Loss::name)
                        .collect(Collectors.joining(" ")));
        fleet.forget();
        kha.apply(confirmed(plan)).orThrow();
        assertEquals(
                List.of(),
                fleet.log().stream()
                        .map(Object::toString)
                        .filter(Pattern.compile("script (drain|update|upgrade)").asPredicate())
                        .toList());
    }

    private void isAsDefined(boolean hasLaterObject) {
        assertEquals(hasLaterObject, fleet.ask("GET", MAPS + "/later", "", "").found());
        var again = kha.plan(cluster);
        assertTrue(
                again.errors().isEmpty()
                        && again.steps().stream().allMatch(step -> step.id().equals("dns/spread")),
                again::summary);
        // Simulated pods leave a node as soon as its kubelet stops, so both DNS pods may end on one.
        assertEquals(
                List.of(),
                kha.verify(cluster).findings().stream()
                        .filter(it -> !it.what().startsWith("all DNS pods"))
                        .toList());
    }

    @Test
    @TakesTurns
    void anUpgradeIsRolledBackPastAHeldWorker_andForwardAgain() {
        build();
        var backup = backUp();
        apply(c -> c.kubernetes(NEW).maintenance(m -> m.holdWorkers(true)));
        off("m2");
        apply(c -> c.masters(hosts("m1 m3 m4")).leaving(hosts("m2")).workers(hosts("w1 w2")));
        says(kha.planRestore(cluster, backup).errors().getFirst().remedy(), OLD);
        fleet.host("w1").write("/var/lib/kubelet/pods/web/data", "kept");
        fleet.host("m1").write("/etc/kubernetes/cloud.conf", "kept");

        restores(kha.planRestore(define(c -> c.kubernetes(OLD)), backup), "w2 m1 m3 m4");
        define(c -> c.leaving(List.of()));
        isAsDefined(false);
        assertEquals("kept", fleet.host("w1").text("/var/lib/kubelet/pods/web/data"));
        assertEquals("kept", fleet.host("m1").text("/etc/kubernetes/cloud.conf"));
        says(fleet.host("m4").below("/var/lib/kha/restore-kept"), "/member/kha-identity");

        var present = kha.snapshots(cluster).stream()
                .filter(it -> it.name().contains("restore"))
                .findFirst()
                .orElseThrow();
        var forward = kha.planRestore(define(c -> c.kubernetes(NEW)), present);
        assertFalse(forward.problems().toString().matches("(?s).*(cannot test the download|patch version).*"));
        says(forward.problems(), "has rebuilt w2");
        restores(forward, "m1 m3 m4");
        assertTrue(fleet.ask("GET", MAPS + "/later", "", "").found());
    }

    @Test
    @TakesTurns
    void aRollBackToAKeptSnapshotGoesOnWhereverTheControllerDies() {
        build();
        apply(c -> c.kubernetes(NEW));
        backUp();
        define(c -> c.kubernetes(OLD));
        var before = kha.snapshots(cluster).getFirst();
        int stride = Sample.stride(40);
        // A run repeats some work of the one before, so each gets further.
        for (int effects = 1 + Sample.offset(stride); diesAfter(effects, before); effects += stride) {
            says(kha.snapshots(cluster), before.name());
            fleet.advance(Duration.ofSeconds(5));
        }
        isAsDefined(false);
        says(kha.snapshots(cluster), "-restore-");
    }

    private boolean diesAfter(int effects, KeptSnapshot snapshot) {
        var left = new AtomicInteger(effects);
        var controller = new Effects[1];
        controller[0] = new Effects(fleet, moment -> {
            if (moment.done() && left.decrementAndGet() == 0) {
                throw controller[0].die();
            }
        });
        try (var dying = Kha.over(controller[0], o -> o.executor(Runnable::run))) {
            dying.apply(dying.planRestore(cluster, snapshot)).orThrow();
            return false;
        } catch (Effects.Died _) {
            return true;
        }
    }

    @Test
    @TakesTurns
    void aRollBackWithoutAQuorumKeepsTheNewestMembersData() {
        build();
        var backup = backUp();
        apply(c -> c.kubernetes(NEW));
        fleet.host("m1").stop("kubelet.service");
        fleet.advance(Duration.ofMinutes(1));
        assertEquals(
                201,
                fleet.ask("POST", MAPS, "application/json", "{metadata: {name: last}}")
                        .status());
        List.of("m3", "m2").forEach(name -> fleet.host(name).stop("kubelet.service"));
        var plan = kha.planRestore(define(c -> c.kubernetes(OLD)), backup);
        assertFalse(plan.problems().toString().contains("keeps no snapshot"));
        stopAt("m3", "script rebuild", plan);
        restores(kha.planRestore(cluster, backup), "m3");
        isAsDefined(false);

        assertEquals(
                hosts("m2"), beforeRestore().stream().map(KeptSnapshot::master).toList());
        restores(kha.planRestore(define(c -> c.kubernetes(NEW)), beforeRestore().getFirst()), "m1 m2 m3");
        assertTrue(fleet.ask("GET", MAPS + "/last", "", "").found());
    }

    private List<KeptSnapshot> beforeRestore() {
        return kha.snapshots(cluster).stream()
                .filter(it -> it.before().equals("restore"))
                .toList();
    }

    @Test
    void aRollBackWithoutAQuorumWarnsIfNoMasterHasTheData() {
        define(c -> c.masters(hosts("m1")).etcd(Etcd.external().members(hosts("m5"))));
        build();
        var backup = backUp();
        apply(c -> c.kubernetes(NEW));
        fleet.host("m5").stop("kha-etcd.service");
        var problems = kha.planRestore(define(c -> c.kubernetes(OLD)), backup).problems();
        says(problems, "keeps no snapshot");
        says(problems, "kha.backup(cluster, backup, \"m5\")");
    }

    @Test
    @TakesTurns
    void aWorkerThatOnlyTrustsANewCaKeepsItsPods_alsoOnTheWayBack() {
        define(c -> c.masters(hosts("m1")));
        build();
        var backup = backUp();
        var worker = fleet.host("w1");
        worker.write("/var/lib/kubelet/pods/web/data", "kept");
        var files =
                List.of("/etc/kubernetes/pki/ca.crt", "/etc/kubernetes/kubelet.conf", "/var/lib/kubelet/pods/web/data");
        var before = files.stream().map(worker::text).toList();
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.values()))
                .orThrow();
        stopAt("w1", "restore-trust", kha.planRestore(cluster, backup));
        restores(kha.planRestore(cluster, backup), "m1");
        isAsDefined(false);
        assertEquals(before, files.stream().map(worker::text).toList());

        kha.apply(kha.planRestore(cluster, beforeRestore().getFirst())).orThrow();
        isAsDefined(true);
        assertEquals(before.getFirst(), fleet.host("m1").text(files.getFirst()));
        assertEquals(before, files.stream().map(worker::text).toList());
    }

    @Test
    @TakesTurns
    void aFailedUpgradeIsRolledBack_andNoOtherPlanBuildsOnWipedMasters() {
        build();
        var backup = backUp();
        var upgraded = cluster.with(c -> c.kubernetes(NEW));
        stopAt("m2", "kubeadm upgrade", kha.plan(upgraded));
        stopAt("m2", "script rebuild", kha.planRestore(cluster, backup));
        says(kha.plan(upgraded).errors(), "a restore was started");
        fleet.host("m3").stop("kubelet.service");
        assertFalse(
                kha.planRestore(cluster, backup).problems().toString().contains("keeps no snapshot"),
                "the first run has kept one");
        restores(kha.planRestore(cluster, backup), "m2");
        isAsDefined(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, NEW})
    @TakesTurns
    void theDataOfAHalfDoneUpgradeIsRestoredOntoAnOldSurvivorAndNewMasters(String version) {
        build();
        stopAt("m2", "kubeadm upgrade", kha.plan(define(c -> c.kubernetes(NEW))));
        var backup = backUp();
        off("m1 m2");
        if (version.equals(OLD)) {
            backup = Backup.at(folder.resolve("survivor"));
            kha.backup(cluster, backup, "m3");
        }
        define(c -> c.kubernetes(version).masters(hosts("m3 m4 m5")).leaving(hosts("m1 m2")));
        restores(kha.planRestore(cluster, backup), version.equals(OLD) ? "" : "m3");
        says(fleet.host("m5").text("/etc/kubernetes/manifests/kube-apiserver.yaml"), version);
    }

    @Test
    @TakesTurns
    void aBackupOfAnotherPatchReleaseNeedsNoRebuild() {
        define(c -> c.masters(hosts("m1")));
        build();
        var backup = backUp();
        apply(c -> c.kubernetes("1.33.5"));
        says(
                kha.planRestore(cluster.with(c -> c.kubernetes(NEW)), backup)
                        .errors()
                        .getFirst()
                        .remedy(),
                "1.33.5");
        var needless = kha.planRestore(cluster.with(c -> c.kubernetes(OLD)), backup).problems().stream()
                .filter(it ->
                        it.what().contains("only because their Kubernetes patch version differs from the backup's"));
        says(needless.map(Diagnostic::remedy).toList(), "1.33.5");
        restores(kha.planRestore(cluster, backup), "");
        isAsDefined(false);
        says(get("/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy"), "v1.33.5");
        var out = cluster.with(c -> c.outForRepair("w1"));
        kha.apply(kha.plan(out)).orThrow();
        says(kha.planRestore(out, backup).problems(), "kube-proxy can stay at the backup's " + OLD);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    @TakesTurns
    void aTimersSnapshotIsRestoredAfterStagesOfARotation(int stages) {
        define(c -> c.masters(hosts("m1"))
                .kubeadm(k -> k.kubectlUsers("root"))
                .maintenance(m -> m.snapshots(SnapshotTimer.every(Duration.ofHours(1)))));
        build();
        var snapshot = kha.snapshots(cluster).getFirst();
        backUp();
        var ca = fleet.host("w1").text("/etc/kubernetes/pki/ca.crt");
        Stream.of(Rotation.values())
                .limit(stages)
                .forEach(stage -> kha.apply(kha.planRotation(cluster, stage, Rotation.Key.values()))
                        .orThrow());
        stopAt("m1", "pki/ca.crt", kha.planRestore(cluster, snapshot));
        stopAt("m1", "restore-prepare", kha.planRestore(cluster, snapshot));
        restores(kha.planRestore(cluster, snapshot), "");
        isAsDefined(false);
        assertEquals(ca, fleet.host("w1").text("/etc/kubernetes/pki/ca.crt"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"external", "binaries", "hardened"})
    @TakesTurns
    void otherLayoutsAreRebuiltToo(String layout) {
        define(c -> c.masters(hosts("m1")).endpoint(Endpoint.vip("10.0.0.80")).network(Cni.bridge("10.244.0.0/16")));
        define(c -> {
            switch (layout) {
                case "external" -> c.etcd(Etcd.external());
                case "binaries" ->
                    c.kubernetes("1.36.2")
                            .etcd(Etcd.external())
                            .programs(Built.PROGRAMS)
                            .binaries(Binaries.units());
                default -> c.hardening(Hardening.cis()).kubeadm(k -> k.encryptionKeys(Secret.of("A".repeat(43) + "=")));
            }
        });
        build();
        var backup = backUp();
        kha.apply(kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.values()))
                .orThrow();
        restores(kha.planRestore(cluster, backup), "m1");
        isAsDefined(false);
        for (var stage : List.of(Rotation.TRUST_BOTH, Rotation.ISSUE_NEW)) {
            kha.apply(kha.planRotation(cluster, stage, Rotation.Key.values())).orThrow();
        }
        restores(kha.planRestore(cluster, backup), "w1 m1");
        isAsDefined(false);
    }

    @Test
    @TakesTurns
    void anExternalEtcdGoesBackByAMinorVersion() {
        define(c -> c.masters(hosts("m1"))
                .etcd(Etcd.external().members(hosts("m5")))
                .downloads(d -> d.version("etcd", "3.5.36")));
        var then = cluster;
        build();
        var backup = backUp();
        apply(c -> c.downloads(d -> d.version("etcd", "3.6.5")));
        cluster = then;
        restores(kha.planRestore(cluster, backup), "m5");
        isAsDefined(false);
    }

    @Test
    @TakesTurns
    void aRollBackIsGivenUpAfterAWorkersFailedWipe_butNotWithTheOldVersionOnWipedMasters() {
        define(c -> c.masters(hosts("m1")).etcd(Etcd.external().members(hosts("m5"))));
        var then = cluster;
        build();
        var backup = backUp();
        says(
                kha.planRestore(then.with(c -> c.masters(hosts("m4")).leaving(hosts("m1"))), backup)
                        .errors(),
                "all masters of the running cluster are leaving");
        apply(c -> c.kubernetes(NEW));
        stopAt("w1", "script rebuild", kha.planRestore(then, backup));
        assertTrue(fleet.ask("GET", MAPS + "/later", "", "").found());
        kha.apply(kha.planUndoRestore(cluster)).orThrow();
        assertFalse(fleet.host("w1").file("/var/lib/kha/restore-wiping").exists());

        stopAt("m5", "restore-prepare", kha.planRestore(then, backup));
        says(kha.planUndoRestore(then).errors(), "the data from before the restore is for Kubernetes " + NEW);
    }

    @Test
    void aLeavingMasterThatRunsIsWiped_andTheNextPlanResetsIt() {
        build();
        var backup = backUp();
        restores(kha.planRestore(define(c -> c.masters(hosts("m1 m2 m4")).leaving(hosts("m3"))), backup), "m3");
        apply(_ -> {});
        assertEquals(List.of(), fleet.host("m3").below("/var/lib/kha/restore-kept"));
        define(c -> c.leaving(List.of()));
        isAsDefined(false);
    }

    @Test
    void aRestoreLiftsKhasCordonAndUpdatesNothing_andNoUpdateIsRepeated() {
        define(c -> c.masters(hosts("m1")));
        build();
        stopAt("w1", "script update", kha.plan(define(c -> c.maintenance(m -> m.hostUpdate("january")))));
        var backup = backUp();
        says(get("/api/v1/nodes/w1"), "unschedulable");
        apply(_ -> {});
        restores(kha.planRestore(define(c -> c.maintenance(m -> m.hostUpdate("february"))), backup), "");
        assertFalse(get("/api/v1/nodes/w1").contains("unschedulable"));
        apply(_ -> {});
        define(c -> c.maintenance(m -> m.hostUpdate("january")));
        isAsDefined(false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rebuilt",
                "reset without masters",
                "reset without an apiserver",
                "reset without a quorum",
                "reset later"
            })
    @TakesTurns
    void aWorkerThatJoinedAfterTheBackupNeedsNoApi(String way) {
        define(c -> c.masters(hosts(way.endsWith("quorum") ? "m1 m2 m3" : "m1")));
        build();
        var backup = backUp();
        apply(c -> c.workers(hosts("w1 w2")));
        if (way.endsWith("apiserver")) {
            fleet.host("m1").stop("kubelet.service");
        } else {
            off(way.endsWith("quorum") ? "m1 m2" : "m1");
        }
        if (way.startsWith("reset without")) {
            var reset = kha.planHostReset(cluster, "w2");
            says(reset.problems(), "not drained");
            kha.apply(reset).orThrow();
            assertFalse(fleet.host("w2").file("/etc/kubernetes/kubelet.conf").exists());
            return;
        }
        define(c -> c.masters(hosts("m4")));
        if (way.equals("rebuilt")) {
            restores(kha.planRestore(cluster, backup), "w2");
        } else {
            restores(kha.planRestore(cluster.with(c -> c.workers(hosts("w1"))), backup), "");
            var reset = kha.planHostReset(cluster, "w2");
            says(reset.destroys(), "without a drain");
            kha.apply(reset).orThrow();
            apply(_ -> {});
        }
        isAsDefined(false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void noHostIsWipedUntilAllHaveWhatTheyNeed(boolean packages) {
        define(c -> c.masters(hosts("m1")));
        if (packages) {
            define(c -> c.programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));
        }
        var then = cluster;
        build();
        var backup = backUp();
        apply(c -> c.kubernetes(NEW));
        if (packages) {
            stopAt("m1", "kubeadm", kha.planRestore(then, backup));
            stopAt("m1", "check-kubelet", kha.planRestore(then, backup));
        } else {
            HostParts.of(fleet.host("m1"))
                    .containers
                    .removeImage(Engine.CONTAINERD, "registry.k8s.io/kube-apiserver:v" + OLD);
            fleet.registry(image -> !image.endsWith(OLD));
            says(kha.apply(kha.planRestore(then, backup)), "kube-apiserver:v" + OLD);
            var mirrored = kha.planRestore(
                    then.with(c -> c.images(i -> i.mirror("registry.k8s.io", "https://mirror.example.org"))), backup);
            says(mirrored.problems(), "cannot test the download of packages and images");
            assertTrue(mirrored.diff().indexOf("script pull-image")
                    > mirrored.diff().indexOf("script rebuild"));
            fleet.registry(_ -> true);
            stopAt("m1", "restore-try", kha.planRestore(then, backup));
        }
        assertFalse(fleet.log().toString().contains("script rebuild"));
        apply(_ -> {});
        isAsDefined(true);
        cluster = then;
        restores(kha.planRestore(cluster, backup), "w1 m1");
        isAsDefined(false);
    }

    @Test
    void aSecondNetworkDoesNotKeepWipedHostsOut_andAnotherRootDirIsNamed() {
        define(c -> c.masters(hosts("m1"))
                .kubeadm(k -> k.extraArgs(Kubeadm.Component.KUBELET, Map.of("root-dir", "/data/kubelet"))));
        build();
        var backup = backUp();
        apply(c -> c.kubernetes(NEW));
        Stream.of("m1", "w1").forEach(host -> fleet.host(host).write("/etc/cni/net.d/00-multus.conf", "{}"));
        var plan = kha.planRestore(define(c -> c.kubernetes(OLD)), backup);
        says(plan.problems(), "stay mounted in the kubelet's root-dir /data/kubelet");
        stopAt("m1", "restore-prepare", plan);
        restores(kha.planRestore(cluster, backup), "");
    }

    @Test
    void aBackupWithoutAnIdentityIsRefusedByMastersWithOtherCas() {
        define(c -> c.masters(hosts("m1")));
        build();
        var path = "/var/lib/kha/identity";
        var identity = fleet.host("m1").text(path);
        Stream.of("m1", "w1").forEach(host -> fleet.host(host).delete(path));
        var backup = backUp();
        Stream.of("m1", "w1").forEach(host -> fleet.host(host).write(path, identity));
        for (var stage : Rotation.values()) {
            kha.apply(kha.planRotation(cluster, stage, Rotation.Key.values())).orThrow();
        }
        says(kha.planRestore(cluster, backup).errors(), "the backup may be from another cluster");
    }

    @Test
    void theAdviceWorksWhenAMasterDiesDuringTheRepairOfAnother() {
        build();
        backUp();
        apply(c -> c.outForRepair("m3"));
        off("m3 m2");
        var advice = kha.plan(cluster).errors().toString();
        says(advice, "kha.backup(cluster, backup, \"m1\")");
        says(advice, "put clean hosts in their place");
        assertFalse(advice.contains("leaving"), advice);

        var survivor = Backup.at(folder.resolve("survivor"));
        kha.backup(cluster, survivor, "m1");
        restores(kha.planRestore(define(c -> c.masters(hosts("m1 m4 m5")).outForRepair()), survivor), "");
        isAsDefined(true);
    }

    @Test
    void aLeavingMemberIsNotWipedWhileItsDockerIsOff() {
        define(c -> c.kubernetes("1.20.2")
                .masters(hosts("m1"))
                .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                .network(Cni.bridge("10.244.0.0/16"))
                .endpoint(Endpoint.vip("10.0.0.80"))
                .runtime(ContainerRuntime.docker())
                .etcd(Etcd.external().members(hosts("m2 m3 m4"))));
        build();
        var backup = backUp();
        fleet.host("m4").stop("docker.service");
        define(c -> c.etcd(Etcd.external().members(hosts("m2 m3 m5"))).leaving(hosts("m4")));
        says(kha.planRestore(cluster, backup).errors(), "m4: Docker does not run");
    }

    @Test
    void anEarlierPatchUpgradeDoesNotCostTheWayBackOfTodaysStages() {
        define(c -> c.masters(hosts("m1")));
        build();
        apply(c -> c.kubernetes("1.33.5"));
        fleet.advance(Duration.ofDays(21));
        for (var stage : kha.stages(cluster.with(c -> c.kubernetes("1.36.2")))) {
            kha.apply(kha.plan(stage)).orThrow();
            fleet.advance(Duration.ofHours(1));
        }
        says(kha.snapshots(cluster), "upgrade-to-1.34");
    }

    @Test
    @TakesTurns
    void theStagesOfAnUpgradeSpareItsFirstSnapshot() {
        define(c -> c.masters(hosts("m1")));
        build();
        for (var stage : kha.stages(cluster.with(c -> c.kubernetes("1.37.2")))) {
            kha.apply(kha.plan(stage)).orThrow();
            fleet.advance(Duration.ofDays(7));
        }
        assertEquals(
                3, kha.snapshots(cluster).stream().filter(it -> !it.byTimer()).count());
        says(kha.snapshots(cluster), "upgrade-to-1.34");
    }
}
