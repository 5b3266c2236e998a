package io.kha.scenarios;

import static io.kha.Kubeadm.Component.APISERVER;
import static io.kha.Kubeadm.Component.KUBELET;
import static io.kha.Kubeadm.Component.SCHEDULER;
import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.HttpProxy;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Kubeadm;
import io.kha.Oidc;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.Programs;
import io.kha.Secret;
import io.kha.SnapshotTimer;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files for the control plane and for hosts, and kubeadm's patches, on simulated hosts with the whole recipe. */
class DefinedFilesTest {
    private static final String FILES = "/etc/kubernetes/files";
    private static final String RESOLVER = "/etc/own/resolv.conf";
    private static final String SCHEDULING =
            "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration}";
    private static final String PATCH = "{metadata: {annotations: {team: first}}}";
    private static final List<Host> MASTERS = Hosts.range("10.0.0.1", 2);

    private static final Cluster PLAIN = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(MASTERS.subList(0, 1))
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private static final Cluster FULL = withFiles(PLAIN)
            .with(c -> c.kubeadm(k -> k.patches(Map.of("kube-apiserver.yaml", PATCH, "etcd.yaml", PATCH))));

    private SimulatedFleet fleet;
    private Kha kha;

    private static Cluster withFiles(Cluster cluster) {
        return cluster.with(c -> c.system(s -> s.file(RESOLVER, ConfigFile.text("nameserver 10.0.0.53\n")))
                .kubeadm(k -> tokens(k, "hidden-1")
                        .extraArgs(APISERVER, Map.of("token-auth-file", Kubeadm.path(APISERVER, "tokens.csv")))
                        .extraArgs(KUBELET, Map.of("resolv-conf", RESOLVER))
                        .oidc(Oidc.issuer("https://login.example.org").clientId("kubernetes"))
                        .schedulerConfig(SCHEDULING)));
    }

    private static Kubeadm tokens(Kubeadm kubeadm, String token) {
        return kubeadm.file(APISERVER, "tokens.csv", ConfigFile.secret(Secret.of(token + ",ci,1")));
    }

    private static Cluster with(UnaryOperator<Kubeadm> change) {
        return FULL.with(c -> c.kubeadm(change));
    }

    private SimulatedHost running(Cluster cluster) {
        fleet = Built.fleet(cluster, MASTERS);
        kha = Built.kha(fleet);
        return fleet.host(MASTERS.getFirst().name());
    }

    @AfterEach
    void close() {
        kha.close();
    }

    /** Applies a definition, and returns the programs that this restarts. */
    private List<String> restarted(Cluster wanted) {
        var plan = Converged.to(kha, wanted);
        assertFalse((plan.diff() + plan.toJson()).contains("hidden-"), plan::diff);
        return plan.steps().stream()
                .flatMap(step -> step.ops().stream())
                .map(PlannedOp::what)
                .filter(what -> what.contains("restart"))
                .flatMap(what -> Pattern.compile("kube-(apiserver|controller-manager|scheduler)|kubelet|etcd")
                        .matcher(what)
                        .results())
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private static void refuses(Plan plan, String words) {
        assertTrue(plan.errors().toString().contains(words), plan::diff);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aChangeRestartsOnlyItsProgramAndDroppingAllLeavesNothing() {
        var master = running(FULL);
        var changed = with(k -> tokens(k, "hidden-2"));
        assertEquals(List.of("kube-apiserver"), restarted(changed));
        var tokens = master.below(FILES).stream()
                .filter(path -> path.endsWith("tokens.csv"))
                .toList();
        assertEquals(List.of("hidden-2,ci,1"), tokens.stream().map(master::text).toList());
        assertEquals("0600", master.file(tokens.getFirst()).mode());

        changed = changed.with(c ->
                c.kubeadm(k -> k.withoutPatches(List.of("etcd.yaml")).patches(Map.of("kube-scheduler.yaml", PATCH))));
        assertEquals(List.of("etcd", "kube-scheduler"), restarted(changed));
        changed = changed.with(c -> c.system(s -> s.file(RESOLVER, ConfigFile.text("nameserver 10.0.0.54\n"))));
        assertEquals(List.of("kubelet"), restarted(changed));

        var rest = PLAIN.with(
                c -> c.kubeadm(k -> k.schedulerConfig(SCHEDULING).patches(Map.of("kube-scheduler.yaml", PATCH))));
        Converged.stumbling(kha, fleet, kha.plan(rest), () -> {});
        Converged.stumbling(kha, fleet, kha.plan(PLAIN), () -> {});
        Converged.check(kha, PLAIN);
        assertEquals(List.of(), master.below(FILES));
        assertFalse(master.file(RESOLVER).exists());
        master.below("/etc/kubernetes/manifests")
                .forEach(path -> assertFalse(master.text(path).matches("(?s).*(team|oidc|/files/).*"), path));
    }

    @Test
    void aSavedPlanGoesOnBetweenTheRemovalsOfTwoMarkers() {
        running(FULL);
        var changed = with(k -> tokens(k, "hidden-2")
                .schedulerConfig("")
                .extraArgs(Kubeadm.Component.CONTROLLER_MANAGER, Map.of("v", "2"))
                .certSans("api.example.org"));
        Converged.stumblingEverywhere(kha, fleet, kha.plan(changed), op -> op instanceof Op.Remove);
        Converged.check(kha, changed);
    }

    @Test
    void adoptionReadsThemBackWithHardeningTheTimerAndLogins() {
        var master = running(FULL);
        var timer = SnapshotTimer.every(Duration.ofHours(6)).keep(7).folder("/srv/snapshots");
        var admission =
                "{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{name: ResourceQuota, configuration: {}}]}";
        var given = with(k -> k.admissionConfig(admission)
                        .file(SCHEDULER, "private", ConfigFile.text("a").mode("0600"))
                        .oidc(k.oidc()
                                .orElseThrow()
                                .groupsClaim("teams")
                                .ca(master.text("/etc/kubernetes/pki/ca.crt"))))
                .with(c -> c.hardening(Hardening.cis().podSecurity("restricted").exempt("monitoring"))
                        .system(s -> s.proxy(HttpProxy.at("http://proxy.example.org:3128")
                                .user("ops")
                                .password(Secret.of("hidden-:@"))
                                .noProxy(".example.org", "10.9.0.0/16")))
                        .images(i -> i.login("docker.io", "ci", Secret.of("hidden-token")))
                        .maintenance(m -> m.snapshots(timer)));
        kha.apply(confirmed(kha.plan(given))).orThrow();

        var found = kha.adopt(MASTERS.getFirst());
        var plan = kha.plan(found);
        // The snapshots' label names the network, which is not read back.
        assertTrue(plan.errors().isEmpty() && plan.destroys().isEmpty(), plan::diff);
        assertTrue(plan.steps().stream().allMatch(step -> step.id().startsWith("timer/")), plan::diff);
        assertEquals(given.hardening(), found.hardening());
        assertEquals(
                given.kubeadm().oidc().map(it -> it.groupsPrefix("oidc:")),
                found.kubeadm().oidc());
        assertEquals(given.system().files(), found.system().files());
        assertEquals(given.maintenance(), found.maintenance());
        assertEquals(given.system().proxy(), found.system().proxy());
        assertEquals(given.images().logins(), found.images().logins());
        var said = found.warnings().toString();
        assertTrue(said.matches("(?s).*as secrets: \\S*/tokens.csv: .*") && !said.contains("new masters"), said);
        assertTrue(said.contains("as secrets: ops at the proxy, ci at docker.io"), said);
        assertFalse((said + Definition.toYaml(found, where -> Map.of("file", where))).contains("hidden-"));
    }

    @Test
    @TakesTurns
    void anUpgradeAndALaterMasterKeepThem() {
        running(FULL);
        var newer = FULL.with(c -> c.kubernetes("1.36.3"));
        refuses(
                kha.plan(newer.with(c -> c.kubeadm(k -> k.withoutPatches(List.of("kube-apiserver.yaml"))))),
                "one after the other");
        refuses(
                kha.plan(newer.with(c -> c.kubeadm(k -> k.withoutPatches(List.of("etcd.yaml"))))),
                "one after the other");
        Converged.to(kha, newer);
        Converged.to(kha, newer.with(c -> c.masters(MASTERS)));
        for (var pod : List.of("etcd", "kube-apiserver")) {
            fleet.hosts()
                    .forEach(master -> assertTrue(master.text("/etc/kubernetes/manifests/" + pod + ".yaml")
                            .contains("team: \"first\"")));
        }
    }

    @Test
    void noUpgradeRemovesTheFilesInForceWhereNoNoteTellsOfThem() {
        running(FULL).delete("/etc/kubernetes/kha-init.yaml");
        Converged.check(kha, FULL);
        refuses(kha.plan(with(k -> k.schedulerConfig("")).with(c -> c.kubernetes("1.36.3"))), "scheduler (files)");
    }

    @Test
    void verifyNamesWhatHasDriftedAndAnApplyMendsIt() {
        var master = running(FULL);
        master.write(RESOLVER, "nameserver 10.0.0.1\n");
        var manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        master.write(manifest, master.text(manifest).replaceAll(".*(io.kha/patches|oidc-client-id).*\n", ""));
        assertEquals(
                List.of(
                        manifest + " is edited: --oidc-client-id was removed by hand",
                        RESOLVER + " differs from the definition in its content, mode or owner",
                        "kube-apiserver is not started with the definition's configuration files and the flags that point to them",
                        "the manifest of kube-apiserver was not written with the definition's patches"),
                kha.verify(FULL).findings().stream().map(Diagnostic::what).toList());
        assertEquals(List.of("kube-apiserver", "kubelet"), restarted(FULL));

        fleet.program("curl", (_, _, _) -> Program.ok("{\"issuer\": \"https://login.example.org/\"}"));
        assertTrue(kha.verify(FULL).findings().toString().contains("so the apiserver rejects all its tokens"));
        fleet.program("curl", (_, _, _) -> Program.failed(60, "curl: (60) SSL certificate problem"));
        assertTrue(kha.verify(FULL).findings().toString().contains("OIDC authentication may fail there: curl: (60)"));
    }

    @Test
    void verifySaysWhenOnlyLineEndingsDiffer() {
        var master = running(FULL);
        master.write(RESOLVER, master.text(RESOLVER).replace("\n", "\r\n"));
        assertEquals(
                List.of(RESOLVER + " differs from the definition only in its CRLF line endings"),
                kha.verify(FULL).findings().stream().map(Diagnostic::what).toList());
    }

    @Test
    void aPlanDoesNotShowTheSecretThatATextReplaces() {
        running(FULL);
        Function<ConfigFile, Cluster> with = file -> FULL.with(c -> c.system(s -> s.file("/etc/own/login", file)));
        for (var mode : List.of("0600", "0644")) {
            for (var file : List.of(
                    ConfigFile.secret(Secret.of("[login]\nhidden-3\n")).mode(mode),
                    ConfigFile.text("[login]\nplain\n"))) {
                assertEquals(List.of(), restarted(with.apply(file)));
            }
        }
        var diff = kha.plan(with.apply(ConfigFile.text("[login]\nother\n"))).diff();
        assertTrue(diff.contains("-plain"), diff);
    }

    @Test
    void aSavedPlanHasNoDigestToTrySecretsWith_butAllowsNoOtherSecret() {
        var master = running(FULL);
        var changed = with(k -> tokens(k, "hidden-2"));
        Function<String, Cluster> with = secret ->
                changed.with(c -> c.system(s -> s.file("/etc/own/login", ConfigFile.secret(Secret.of(secret)))));
        var saved = kha.plan(with.apply("hidden-3")).toJson();
        for (var secret : List.of("hidden-2,ci,1", "hidden-3")) {
            assertFalse(saved.contains(Content.of(secret).sha256().substring(0, 12)), secret);
        }

        assertThrows(
                KhaException.class,
                () -> kha.apply(confirmed(Plan.read(with.apply("hidden-4"), saved)))
                        .orThrow());
        assertFalse(master.file("/etc/own/login").exists());
        kha.apply(confirmed(Plan.read(with.apply("hidden-3"), saved))).orThrow();
        assertEquals("hidden-3", master.text("/etc/own/login"));
    }

    @Test
    void aFileOfOthersIsNotReplacedAndAResetRemovesKhas() {
        var master = running(FULL);
        master.write("/etc/motd", "Welcome\n");
        refuses(
                kha.plan(FULL.with(c -> c.system(s -> s.file("/etc/motd", ConfigFile.text("Hello\n"))))),
                "did not write: /etc/motd");
        refuses(
                kha.plan(FULL.with(c -> c.system(s -> s.file("/usr/bin", ConfigFile.text("a"))))),
                "a directory: /usr/bin");
        kha.apply(kha.planReset(FULL)).orThrow();
        assertFalse(master.file(RESOLVER).exists());
        assertEquals(List.of(), master.below(FILES));
    }

    @Tag("slow")
    @Test
    void aRestoreStartsWithTheDefinitionsFilesAndBringsTheBackupsBack(@TempDir Path folder) {
        var master = running(FULL);
        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(FULL, backup);
        assertFalse(kha.planRestore(FULL, backup).diff().contains("other files"));
        var later = with(k -> tokens(k, "hidden-2"))
                .with(c -> c.system(s -> s.file(RESOLVER, ConfigFile.text("nameserver 10.0.0.54\n"))));
        Converged.to(kha, later);
        var restore = kha.planRestore(later, backup);
        assertTrue(restore.diff().contains("other files"), restore::diff);
        kha.apply(restore).orThrow();
        Converged.check(kha, later);
        assertEquals(
                List.of("hidden-1,ci,1", "hidden-2,ci,1"),
                master.below(FILES).stream()
                        .filter(path -> path.endsWith(".csv"))
                        .map(master::text)
                        .sorted()
                        .toList());
        assertEquals("nameserver 10.0.0.54\n", master.text(RESOLVER));
        assertEquals(
                List.of("nameserver 10.0.0.53\n"),
                master.below(FILES).stream()
                        .filter(path ->
                                path.endsWith(RESOLVER) && restore.diff().contains(path))
                        .map(master::text)
                        .toList());
        assertEquals(List.of(), kha.planUndoRestore(later).errors());
    }

    @Tag("slow")
    @Test
    void unitsAreGivenTheFolderItself() {
        var units = withFiles(PLAIN.with(
                c -> c.binaries(Binaries.units()).etcd(Etcd.external()).programs(Built.PROGRAMS)));
        var master = running(units);
        var changed =
                units.with(c -> c.kubeadm(k -> k.file(SCHEDULER, "a", ConfigFile.text(Kubeadm.path(SCHEDULER, "b")))
                                .file(SCHEDULER, "b", ConfigFile.text("b")))
                        .system(s -> s.file(RESOLVER, ConfigFile.text("nameserver 10.0.0.54\n"))));
        assertEquals(List.of("kube-scheduler", "kubelet"), restarted(changed));
        var first = master.below(FILES).stream()
                .filter(path -> path.endsWith("/a"))
                .findFirst()
                .orElseThrow();
        assertEquals("b", master.text(master.text(first)));
    }

    @Test
    void manyFilesKeepNeitherSnapshotsFromBeingMadeNorKeysFromComingBack(@TempDir Path folder) {
        var files = Kubeadm.defaults();
        for (int i = 0; i < 35; i++) {
            files = files.file(SCHEDULER, "file-" + i, ConfigFile.text("a"));
        }
        var kubeadm = files;
        var many = PLAIN.with(c -> c.kubeadm(kubeadm));
        var master = running(many);
        var key = master.text("/etc/kubernetes/pki/ca.key");
        assertEquals(List.of(), kha.plan(many.with(c -> c.kubernetes("1.36.3"))).errors());

        var backup = Backup.at(folder.resolve("backup"));
        kha.backup(many, backup);
        assertEquals(List.of(), kha.planRestore(many, backup).errors());
        kha.apply(kha.planReset(many)).orThrow();
        kha.apply(kha.planRestore(many, backup)).orThrow();
        assertEquals(key, master.text("/etc/kubernetes/pki/ca.key"));
    }
}
