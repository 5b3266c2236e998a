package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Addons;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.ContainerRuntime;
import io.kha.Endpoint;
import io.kha.ErrorCode;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Images;
import io.kha.Kha;
import io.kha.Kubeadm;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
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

    private Cluster cluster = InitLayout.WRITTEN.with(c -> c.kubernetes("1.33.4")
            .pki(Yearly::certificates)
            .masters(hosts("m1 m2 m3"))
            .workers(hosts("w1")));
    private SimulatedFleet fleet = Built.fleet(cluster, hosts("m1 m2 m3 m4 m5 w1 w2"));
    private Kha kha = Built.kha(fleet);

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
        var plan = kha.planRestore(cluster, backup);
        says(plan.problems(), "next apply: operating system, etcd, Kubernetes configuration, add-ons, add-on web:");
        says(plan.highlights(), "pending edits wait for the next apply");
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
    void anEditThatChangesNoHostIsNoLongerPendingAfterTheNextApply() {
        var backup = backUp();
        define(c -> c.maintenance(m -> m.drainTimeout(Duration.ofMinutes(3))));
        var first = kha.planRestore(cluster, backup);
        says(first.highlights(), "pending edits");
        kha.apply(first).orThrow();

        var plan = kha.plan(cluster);
        assertTrue(plan.isEmpty(), plan::diff);
        kha.apply(plan).orThrow();
        assertFalse(kha.plan(cluster).updatesHistory());
        var second = kha.planRestore(cluster, backup).highlights().toString();
        assertFalse(second.contains("pending edits"), second);
    }

    @Test
    @TakesTurns
    void anEditThatNeedsTheApiDoesNotBlockARestoreWithoutAQuorum() {
        var before = define(c -> c.hardening(Hardening.cis()).kubeadm(k -> k.encryptionKeys(KEY)));
        loseQuorum();
        assertFalse(kha.plan(before).errors().toString().contains("kubeletServingCertificates"));
        var backup = Backup.at(folder.resolve("survivor"));
        kha.backup(cluster, backup, "m3");
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        assertFalse(fleet.ask("GET", "/api/v1/nodes/m1", "", "").found());
        assertEquals(List.of(), mastersWith("--kubelet-certificate-authority"));
        Converged.to(kha, cluster);
        assertEquals(cluster.masters(), mastersWith("--kubelet-certificate-authority"));
        assertEquals(cluster.masters(), mastersWith("--encryption-provider-config"));
    }

    @Test
    @TakesTurns
    void mastersThatJoinWithTheBackupsFlagsCatchUp_alsoAfterASavedPlanWasResumedAndTheEditDropped() {
        var backup = backUp();
        kha.apply(kha.plan(verbosity("2"))).orThrow();
        loseQuorum();
        var saved = kha.planRestore(verbosity("4"), backup).toJson();
        fleet.failAt(
                point -> point.host().equals("m5")
                        && point.op() != null
                        && point.op().describe().contains("kubeadm join"),
                Fault.exit(1, "stopped here"));
        says(kha.apply(confirmed(Plan.read(cluster, saved))), "stopped here");
        kha.apply(confirmed(Plan.read(cluster, saved))).orThrow();
        assertEquals(hosts("m3"), mastersWith("--v="));
        Converged.to(kha, verbosity("2"));
        assertEquals(cluster.masters(), mastersWith("--v=2"));
    }

    @Test
    void noMasterJoinsWithoutTheEncryptionThatTheOthersUse() {
        beginUnencrypted();
        allMastersEncryptAfterARestore();
    }

    private void beginUnencrypted() {
        kha.close();
        fleet = Built.withoutDefaults(cluster, hosts("m1 m2 m3 m4 m5 w1 w2"));
        kha = Built.kha(fleet);
    }

    private void allMastersEncryptAfterARestore() {
        var backup = backUp();
        kha.apply(confirmed(kha.plan(define(c -> c.kubeadm(k -> k.encryptionKeys(KEY))))))
                .orThrow();
        loseQuorum();
        kha.apply(kha.planRestore(verbosity("4"), backup)).orThrow();
        assertEquals(cluster.masters(), mastersWith("--encryption-provider-config"));
    }

    @Test
    void aBackupWithAnUnusedKeyFileDoesNotLetMastersJoinWithoutEncryption() {
        beginUnencrypted();
        var first = Backup.at(folder.resolve("first"));
        kha.backup(cluster, first);
        kha.apply(kha.planRestore(define(c -> c.kubeadm(k -> k.encryptionKeys(KEY))), first))
                .orThrow();
        assertEquals(List.of(), mastersWith("--encryption-provider-config"));
        allMastersEncryptAfterARestore();
    }

    private static List<String> ids(Plan plan) {
        assertEquals(List.of(), plan.errors());
        return plan.steps().stream().map(PlannedStep::id).toList();
    }

    private void failAt(String operation, Plan plan) {
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains(operation),
                Fault.exit(1, "stopped here"));
        says(kha.apply(confirmed(plan)), "stopped here");
    }

    @Test
    void flagsThatOnlyTheConfigMapLacksArePostponedWhileTheApiIsDown_andStayPending() {
        var backup = backUp();
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("snapshot-count", "5000"))));
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        failAt("set etcd's flags in the ConfigMap", kha.plan(cluster));
        cluster.masters().forEach(master -> fleet.host(master.name()).delete(APISERVER));
        var plan = kha.plan(cluster).orThrow();
        says(plan.postponed(), "cannot be stored in kubeadm-config");
        assertInstanceOf(Outcome.Postponed.class, kha.apply(plan));
        says(ids(kha.plan(cluster)), "stacked/flags-stored");
        says(kha.planRestore(cluster, backup).highlights(), "pending edits");
    }

    @Test
    void thePlanThatFinishesAFailedRestoreAppliesTheEdits_beforeMastersJoin() {
        var backup = backUp();
        loseQuorum();
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("quota-backend-bytes", "4294967296")))
                .hardening(Hardening.cis())
                .kubeadm(k -> k.encryptionKeys(KEY)));
        failAt("kubeadm join", kha.planRestore(cluster, backup));
        var plan = kha.plan(cluster);
        var order = List.of("stacked/flags", "settings/control-plane", "kubeadm/join-stacked", "restore/done");
        assertEquals(
                order, ids(plan).stream().filter(order::contains).distinct().toList());
        kha.apply(plan).orThrow();
        assertEquals(cluster.masters(), mastersWith("--audit-policy-file"));
        for (var master : cluster.masters()) {
            says(fleet.host(master.name()).text("/etc/kubernetes/manifests/etcd.yaml"), "4294967296");
        }
    }

    @Test
    void anApplyFinishesTheRestoreWithANewImageRepository() {
        var backup = backUp();
        loseQuorum();
        failAt("kubeadm join", kha.planRestore(define(c -> c.images(i -> i.repository("new.example/k8s"))), backup));
        var plan = kha.plan(cluster);
        assertTrue(ids(plan).containsAll(List.of("settings/control-plane", "settings/addons")), plan::summary);
        kha.apply(plan).orThrow();
        says(
                fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                        .body(),
                "new.example");
    }

    @Test
    void aRestoreWarnsOfWhatItLeavesAndDrops_andNoLaterOneCallsDroppedMastersBack() {
        var backup = backUp();
        var whole = verbosity("4");
        Stream.of("m2", "m3").forEach(name -> fleet.crash(fleet.host(name)));
        says(kha.planRestore(whole, backup).summary(), "or keep each lost host switched off");
        var plan = kha.planRestore(define(c -> c.masters(hosts("m1")).workers(List.of())), backup);
        says(plan.problems(), "the restore leaves work for the next apply: Kubernetes configuration, snapshot timer:");
        says(plan.problems(), "even if they still run: w1:");
        kha.apply(plan).orThrow();
        var refused = kha.planRestore(whole, backup);
        says(refused.summary(), "an earlier restore has dropped must not come back");
        assertFalse(refused.errors().toString().contains("reachable"), refused::summary);
    }

    @Test
    @TakesTurns
    void mastersJoinWithoutInvalidEdits_alsoInASecondAttempt() {
        kha.apply(kha.plan(define(c -> c.system(s -> s.packages("nfs-common")))))
                .orThrow();
        var backup = backUp();
        loseQuorum();
        define(c -> c.etcd(Etcd.stacked().extraArgs(Map.of("feature-gates", "Unknown=true")))
                .kubeadm(k -> k.kubectlUsers("typo")
                        .extraArgs(Kubeadm.Component.APISERVER, Map.of("oidc-ca-file", "/etc/kubernetes/pki/typo")))
                .system(s -> s.packages("nfs-common", "typo")
                        .debianPackages("typo2")
                        .services("typo", "typo2.service")
                        .modules("typo")
                        .sysctl(Map.of("vm.typo", "1"))));
        fleet.forget();
        failAt(
                "kubeadm join",
                Plan.read(cluster, kha.planRestore(cluster, backup).orThrow().toJson()));
        var refused = kha.plan(cluster);
        says(refused.errors(), "typo");
        says(refused.highlights(), "to finish without them, restore the same backup again");
        kha.apply(kha.planRestore(cluster, backup)).orThrow();
        says(fleet.log(), "nfs-common");
        assertFalse(fleet.log().toString().contains("typo"));
        assertFalse(fleet.host("m4").text("/etc/kubernetes/manifests/etcd.yaml").contains("feature-gates"));
        says(kha.plan(cluster).errors(), "feature-gates");
    }

    private Cluster audit(String level) {
        return define(c -> c.kubeadm(
                k -> k.auditPolicy("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: " + level + "}]}")));
    }

    @Test
    @TakesTurns
    void noHostJoinsWithSettingsWhoseFilesOrImagesItCannotGet() {
        var ca = "/etc/ssl/certs/login.pem";
        define(c -> c.system(s -> s.file(ca, ConfigFile.text("a")))
                .kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("oidc-ca-file", ca)))
                .images(i -> i.mirror("registry.k8s.io", "https://mirror.example")));
        kha.apply(kha.plan(audit("Metadata"))).orThrow();
        var backup = backUp();
        loseQuorum();
        audit("Request");
        var settings = "settings/control-plane";
        assertFalse(ids(kha.planRestore(cluster, backup)).contains(settings));
        var moved = cluster.with(c -> c.images(Images.pulled().repository("new.example/k8s")));
        says(ids(kha.planRestore(moved, backup)), settings);
        var dropped = cluster.with(c -> c.system(InitLayout.WRITTEN.system()).kubeadm(Kubeadm.defaults()));
        says(ids(kha.planRestore(dropped, backup)), settings);

        Built.withoutInitCopies(fleet);
        fleet.host("m3").delete("/var/lib/kha/settings/apiserver"); // as if only the lost founder knew the settings
        var survivor = Backup.at(folder.resolve("survivor"));
        kha.backup(cluster, survivor, "m3");
        define(c -> c.images(i -> i.login("new.example", "ci", KEY))); // restarts containerd without a quorum
        kha.apply(kha.planRestore(cluster, survivor)).orThrow();
        var joined = fleet.host("m4");
        says(
                joined.text(joined.text(APISERVER).replaceFirst("(?s).*--audit-policy-file=([\\w/.-]+).*", "$1")),
                "Request");
    }

    @Test
    void aNewHostGetsThePackageOfItsNewDefaultRuntime() {
        var backup = backUp();
        loseQuorum();
        define(c -> c.system(s -> s.packages("crun")
                .containerd(d -> d.runtimes(Map.of("crun", "/usr/bin/crun")).defaultRuntime("crun"))));
        assertEquals(
                List.of("m4", "m5"),
                kha.planRestore(cluster, backup).orThrow().steps().stream()
                        .filter(step -> step.id().equals("system/packages"))
                        .map(PlannedStep::host)
                        .toList());
    }

    @Test
    void aRestoreLeavesAPendingRepairToTheNextApply() {
        var backup = backUp();
        var plan = kha.planRestore(define(c -> c.outForRepair("w1")), backup);
        says(plan.problems(), "a restore cannot drain");
        kha.apply(plan).orThrow();
        says(ids(kha.plan(cluster)), "repair/drained");
    }

    @Test
    void hostsThatStayGetOnlyWhatTheRestoreNeeds() {
        var backup = backUp();
        var needed = ids(kha.planRestore(cluster, backup));
        define(c -> c.images(i -> i.mirror("docker.io", "https://mirror.example"))
                .network(cluster.network().image("new.example/flannel:v0.27.0"))
                .system(s -> s.file("/usr/bin", ConfigFile.text("a"))
                        .containerd(d -> d.runtimes(Map.of("typo", "/opt/typo")).defaultRuntime("typo"))));
        says(kha.plan(cluster).errors(), "a directory");
        var plan = kha.planRestore(cluster, backup);
        assertEquals(
                List.of(), ids(plan).stream().filter(id -> !needed.contains(id)).toList());
        says(plan.summary(), "mirror.example");
        kha.apply(plan).orThrow();
        assertFalse(fleet.ask("GET", "/apis/apps/v1/daemonsets", "", "").body().contains("new.example"));
    }

    @Test
    @TakesTurns
    void unitsStartAgainWithTheFlagsThatTheyHad() {
        var units = define(c -> c.etcd(Etcd.external())
                .endpoint(Endpoint.vip("10.0.0.9"))
                .programs(Built.PROGRAMS)
                .binaries(Binaries.units()));
        var flag = Map.of("feature-gates", "Unknown=true");
        define(c -> c.etcd(units.etcd().extraArgs(flag))
                .kubeadm(k ->
                        k.extraArgs(Kubeadm.Component.APISERVER, flag).extraArgs(Kubeadm.Component.KUBELET, flag)));
        try (var other = Built.kha(Built.fleet(units))) {
            var backup = Backup.at(folder.resolve("backup"));
            other.backup(units, backup);
            says(other.plan(cluster).errors(), "feature-gates");
            other.apply(confirmed(Plan.read(
                            cluster, other.planRestore(cluster, backup).toJson())))
                    .orThrow();
            assertEquals(List.of(), ids(other.plan(units)));
        }
    }

    @Test
    void etcdLeavesDockerWithoutAQuorum() {
        define(c -> c.kubernetes("1.20.2")
                .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s")))
                .runtime(ContainerRuntime.docker())
                .etcd(Etcd.external()));
        var hosts = Built.fleet(cluster);
        try (var other = Built.kha(hosts)) {
            var backup = Backup.at(folder.resolve("backup"));
            other.backup(cluster, backup);
            Stream.of("m1", "m2").forEach(name -> hosts.crash(hosts.host(name)));
            var plan = other.planRestore(
                    define(c -> c.masters(hosts("m3")).etcd(Etcd.external().unit())), backup);
            other.apply(plan).orThrow();
            assertTrue(hosts.host("m3").unit("kha-etcd.service").isActive());
            assertFalse(HostParts.of(hosts.host("m3"))
                    .containers
                    .launches()
                    .keySet()
                    .toString()
                    .contains("etcd"));
        }
    }

    private Cluster addon(String name) {
        return define(c -> c.addons(Addons.of(Manifests.of(
                name, "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: default}}"))));
    }

    @Test
    void aReplacedAddonStays_alsoWhenAnotherPlanFinishesTheRestore() {
        kha.apply(kha.plan(addon("old"))).orThrow();
        var backup = backUp();
        var plan = kha.planRestore(addon("new"), backup);
        assertEquals(
                List.of(),
                ids(plan).stream()
                        .filter(id -> id.matches("(addons|chart|manifests).*"))
                        .toList());
        failAt("restore-write", plan);
        kha.apply(kha.plan(cluster)).orThrow();
        assertTrue(fleet.ask("GET", "/api/v1/namespaces/default/configmaps/old", "", "")
                .found());
    }

    private record Mount(String id, String title) implements Step {
        @Override
        public List<Read<?>> reads(Scope scope) {
            return List.of();
        }

        @Override
        public Decision decide(Seen seen, Fleet fleet) {
            return Decision.change("not mounted", new Op.MakeDirectory("/mnt/share", "0755", "root:root"));
        }
    }

    @Test
    void aCustomStepWaitsWithTheWorkBeforeIt() {
        var backup = backUp();
        var recipe = Recipe.standard()
                .after("host/identity", Placement.on(Cluster::workers, new Mount("own/disk", "a disk")))
                .after("system/packages", Placement.on(Cluster::workers, new Mount("own/share", "a share")));
        try (var custom = Kha.over(fleet, o -> o.recipe(recipe))) {
            var plan = custom.planRestore(define(c -> c.system(s -> s.packages("nfs-common"))), backup);
            assertEquals(
                    List.of("own/disk"),
                    ids(plan).stream().filter(id -> id.startsWith("own/")).toList());
            says(plan.problems(), "a share");
        }
    }

    @Test
    @TakesTurns
    void theReleaseOfAFormerVipIsPostponedWhileAWorkerIsAway() {
        var hosts = Built.fleet(define(c -> c.endpoint(Endpoint.vip("10.0.0.9"))));
        try (var other = Built.kha(hosts)) {
            try (var moving = Kha.over(hosts, o -> o.recipe(Recipe.standard().without("settings/former-vip")))) {
                moving.apply(moving.plan(define(c -> c.endpoint(Endpoint.vip("10.0.0.8")))))
                        .orThrow();
            }
            hosts.crash(hosts.host("w1"));
            var outcome =
                    assertInstanceOf(Outcome.Postponed.class, other.apply(other.plan(cluster, Absent.hosts("w1"))));
            assertEquals(ErrorCode.POSTPONED, outcome.diagnostics().getFirst().code());
            says(outcome.reason(), "the release of the former endpoint needs all hosts");
            hosts.boot(hosts.host("w1"));
            says(ids(Converged.to(other, cluster)), "settings/former-vip");
        }
    }

    @Test
    void aRestoreIsNotUndoneToDataWhoseQuorumIsLost() {
        var backup = backUp();
        loseQuorum();
        kha.apply(kha.planRestore(define(c -> c.masters(hosts("m3"))), backup)).orThrow();
        says(kha.planUndoRestore(cluster).errors(), "only [m3] of 3 members");
    }

    @Test
    void anUndoThatLosesItsQuorumNamesOneWayOut() {
        kha.apply(kha.planRestore(cluster, backUp())).orThrow();
        failAt("restore-watchers", kha.planUndoRestore(cluster));
        Stream.of("m2", "m3").forEach(name -> fleet.crash(fleet.host(name)));
        var errors = kha.planUndoRestore(cluster).errors().toString();
        says(errors, "move m2, m3 to");
        assertFalse(errors.contains("clean hosts"), errors);
    }

    @Test
    void aRenewalThatSkipsAMasterIsPostponed_onceItsCertificatesAreDue() {
        fleet.host("m3").delete("/etc/kubernetes/scheduler.conf");
        fleet.host("w1").delete("/var/lib/kubelet/config.yaml");
        assertTrue(kha.planRenewal(cluster).isUpToDate());

        fleet.advance(Duration.ofDays(345));
        for (int night = 0; night < 2; night++) {
            var outcome = assertInstanceOf(Outcome.Postponed.class, kha.apply(kha.planRenewal(cluster)));
            assertEquals(ErrorCode.POSTPONED, outcome.diagnostics().getFirst().code());
            says(outcome.reason(), "m3 lacks");
        }
        kha.apply(kha.plan(cluster)).orThrow();
        assertTrue(kha.planRenewal(cluster).isUpToDate());
    }

    @Test
    void aMasterInRepairPostponesEveryRenewalFromTheOneThatItMisses() {
        var out = cluster.with(c -> c.outForRepair("m3"));
        kha.apply(kha.plan(out)).orThrow();
        assertTrue(kha.planRenewal(out).isUpToDate());
        fleet.advance(Duration.ofDays(345));
        for (int night = 0; night < 2; night++) {
            var outcome = assertInstanceOf(Outcome.Postponed.class, kha.apply(kha.planRenewal(out)));
            assertEquals(ErrorCode.POSTPONED, outcome.diagnostics().getFirst().code());
            says(outcome.reason(), "out for repair: m3");
            fleet.advance(Duration.ofDays(2));
        }
        assertTrue(kha.planRenewal(out, Absent.hosts("m3")).isUpToDate());
        kha.apply(kha.plan(cluster)).orThrow();
        assertTrue(kha.planRenewal(cluster).isUpToDate());
        assertTrue(kha.planRenewal(out).isUpToDate());

        fleet.crash(fleet.host("m2"));
        says(
                kha.planRenewal(cluster, Absent.hosts("m2")).problems(),
                "neither checked nor renewed, then apply the plan of kha.planRenewal");
    }

    @Test
    void theDrainForARepairIsPostponedWhileTheApiIsDown() {
        cluster.masters().forEach(master -> fleet.host(master.name()).stop("kubelet.service"));
        says(kha.apply(kha.plan(define(c -> c.outForRepair("w1")))).diagnostics(), "cannot drain");
        kha.apply(kha.plan(cluster)).orThrow();
        says(fleet.ask("GET", "/api/v1/nodes/w1", "", "").body(), "unschedulable");
    }
}
