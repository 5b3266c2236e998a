package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Host;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Programs;
import io.kha.Rotation;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nobody can test guesses of a private configuration, patch, audit policy or repository against a plain digest. */
class PrivateDocumentsTest {
    private static final Host MASTER = Host.of("10.0.0.1");
    private static final Host SECOND = Host.of("10.0.0.2");
    private static final String FILES = "/etc/kubernetes/files/";

    private static final String POLICY = "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None}] # 4711\n";
    private static final String ISSUERS = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthenticationConfiguration
            anonymous: {enabled: true} # 4712
            """;
    private static final String SCHEDULER = "metadata: {labels: {pin: \"4713\"}}\n";
    private static final String CONTROLLER = "metadata: {labels: {pin: \"4714\"}}\n";
    private static final String REPOSITORY = "deb https://example.org/4715 stable main\n";

    /** The names that earlier releases gave these documents. */
    private static final String OLD_POLICY = "/etc/kubernetes/pki/audit-policy-" + sha256(POLICY, 8) + ".yaml";

    private static final String OLD_DIRECTORY = FILES + "apiserver-" + plain("kha-authentication-config", ISSUERS);
    private static final String OLD_SCHEDULER = "sha256-" + plain("kube-scheduler.yaml", SCHEDULER);
    private static final String OLD_CONTROLLER = "sha256-" + plain("kube-controller-manager.yaml", CONTROLLER);

    private static final String CONFIGURED = """
            system: {repositories: {own.list: {file: own.list}}}
            kubeadm:
              auditPolicy: {file: audit.yaml}
              authenticationConfig: {file: issuers.yaml}
            """;

    private static final String PATCHED = CONFIGURED + """
              patches:
                kube-scheduler.yaml: {file: scheduler.yaml}
                kube-controller-manager.yaml: {file: controller.yaml}
            """;

    @TempDir
    Path directory;

    private Cluster base = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(MASTER)
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private Kha kha;
    private SimulatedHost master;
    private SimulatedHost second;

    private static String sha256(String text, int length) {
        return Content.of(text).sha256().substring(0, length);
    }

    private static String plain(String name, String text) {
        return sha256(name + " 0600 " + sha256(text, 64) + "\n", 12);
    }

    @BeforeEach
    void writeDocuments() throws IOException {
        var documents = Map.of(
                "audit.yaml", POLICY,
                "issuers.yaml", ISSUERS,
                "scheduler.yaml", SCHEDULER,
                "controller.yaml", CONTROLLER,
                "own.list", REPOSITORY);
        for (var document : documents.entrySet()) {
            Files.writeString(directory.resolve(document.getKey()), document.getValue());
        }
        freshHost();
    }

    private void freshHost() {
        var fleet = SimulatedFleet.of(List.of(MASTER, SECOND));
        kha = Built.kha(fleet);
        master = fleet.host(MASTER.name());
        second = fleet.host(SECOND.name());
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Cluster with(String settings) throws IOException {
        return Definition.read(
                Files.writeString(directory.resolve("cluster.yaml"), Definition.toYaml(base) + settings));
    }

    private String manifest(String pod) {
        return master.text("/etc/kubernetes/manifests/kube-" + pod + ".yaml");
    }

    private String manifests() {
        return manifest("apiserver") + manifest("controller-manager") + manifest("scheduler");
    }

    /** Builds with the earlier names. The build replaces the note that suggests them. */
    private Cluster builtByAnEarlierRelease(String settings) throws IOException {
        var names = Stream.of(
                OLD_POLICY, OLD_DIRECTORY, "io.kha/patches: " + OLD_SCHEDULER, "io.kha/patches: " + OLD_CONTROLLER);
        master.write("/var/lib/kha/settings/files", names.collect(Collectors.joining(" ", "# ", "\n")));
        var cluster = with(settings);
        kha.apply(kha.plan(cluster)).orThrow();
        assertFalse(master.text("/var/lib/kha/settings/files").contains("#"));
        return cluster;
    }

    private void hasTheEarlierNames() {
        for (var name : List.of(OLD_POLICY, OLD_DIRECTORY, OLD_SCHEDULER, OLD_CONTROLLER)) {
            assertTrue(manifests().contains(name), name);
        }
    }

    @Test
    void aNewClusterShowsNoPlainDigest() throws IOException {
        var cluster = with(PATCHED);
        var plan = Converged.to(kha, cluster);
        var shown = new StringBuilder(plan.diff() + plan.toJson() + manifests() + kha.history(cluster));
        var archive = directory.resolve("ticket.zip");
        var _ = kha.diagnose(cluster, archive);
        try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
            while (zip.getNextEntry() != null) {
                shown.append(new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        var guesses = Stream.concat(
                Stream.of(POLICY, ISSUERS, SCHEDULER, CONTROLLER, REPOSITORY).map(text -> sha256(text, 8)),
                Stream.of(OLD_DIRECTORY, OLD_SCHEDULER, OLD_CONTROLLER));
        assertEquals(List.of(), guesses.filter(it -> shown.indexOf(it) >= 0).toList());
        var policy = manifests().replaceFirst("(?s).*--audit-policy-file=([\\w/.-]+).*", "$1");
        assertEquals(
                List.of(POLICY, "0600"),
                List.of(master.text(policy), master.file(policy).mode()));

        var before = manifests();
        Converged.to(kha, kha.adopt(MASTER));
        assertEquals(before, manifests());
    }

    @Test
    void aSavedPlanDoesNotApplyAnotherText() throws IOException {
        Converged.to(kha, base);
        var saved = kha.plan(with(PATCHED)).toJson();
        Files.writeString(directory.resolve("own.list"), REPOSITORY.replace("//", "//ci:hunter2@"));
        var withLogin = kha.plan(with(PATCHED)).toJson();
        Files.writeString(directory.resolve("own.list"), REPOSITORY.replace("//", "//ci:hunter3@"));
        var _ = kha.apply(Plan.read(with(PATCHED), withLogin));
        assertFalse(master.file("/etc/apt/sources.list.d/own.list").exists());

        Files.writeString(directory.resolve("own.list"), REPOSITORY);
        kha.apply(Plan.read(with(PATCHED), saved)).orThrow();
        Converged.check(kha, with(PATCHED));
    }

    @Test
    void anExistingClusterKeepsEachName_untilThatDocumentChanges() throws IOException {
        var cluster = builtByAnEarlierRelease(PATCHED);
        hasTheEarlierNames();
        Converged.check(kha, cluster);
        assertEquals("0644", master.file(OLD_POLICY).mode());
        Converged.to(kha, kha.adopt(MASTER));
        hasTheEarlierNames();

        var others = manifest("apiserver") + manifest("controller-manager");
        var scheduler = manifest("scheduler");
        var patch = SCHEDULER.replace("4713", "4716");
        Files.writeString(directory.resolve("scheduler.yaml"), patch);
        Converged.to(kha, with(PATCHED));
        assertEquals(others, manifest("apiserver") + manifest("controller-manager"));
        assertNotEquals(scheduler, manifest("scheduler"));
        assertFalse(manifest("scheduler").contains(plain("kube-scheduler.yaml", patch)));

        Files.writeString(directory.resolve("audit.yaml"), POLICY + "# more\n");
        Converged.to(kha, with(PATCHED));
        assertTrue(manifests().contains(OLD_DIRECTORY));
        assertFalse(manifests().contains(OLD_POLICY) || manifests().contains(sha256(POLICY + "# more\n", 8)));
    }

    @Test
    void aRepairAndARestoreKeepTheEarlierNames() throws IOException {
        var cluster = builtByAnEarlierRelease(PATCHED);
        master.delete("/etc/kubernetes/manifests/kube-apiserver.yaml");
        Converged.to(kha, cluster);
        hasTheEarlierNames();

        var backup = Backup.at(directory.resolve("backup.zip"));
        kha.backup(cluster, backup);
        kha.close();
        freshHost();
        kha.apply(confirmed(kha.planRestore(cluster, backup))).orThrow();
        Converged.check(kha, cluster);
        hasTheEarlierNames();
    }

    @Test
    void anUpgradeARotationAndANewMasterKeepTheEarlierNames() throws IOException {
        var newer = builtByAnEarlierRelease(PATCHED).with(c -> c.kubernetes("1.36.2"));
        Converged.to(kha, newer);
        kha.apply(kha.planRotation(newer, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA))
                .orThrow();
        kha.apply(kha.planRotation(newer, Rotation.ISSUE_NEW, Rotation.Key.CLUSTER_CA))
                .orThrow();
        kha.apply(kha.planRotation(newer, Rotation.DISTRUST_OLD, Rotation.Key.CLUSTER_CA))
                .orThrow();
        hasTheEarlierNames();

        var before = manifests();
        var grown = newer.with(c -> c.addMasters(List.of(SECOND)));
        Converged.to(kha, grown);
        assertEquals(before, manifests());
        master = second;
        hasTheEarlierNames();
    }

    @Test
    void anExistingClusterFromBinariesKeepsItsNames() throws IOException {
        base = base.with(c -> c.programs(Built.PROGRAMS).etcd(Etcd.external()).binaries(Binaries.units()));
        Converged.check(kha, builtByAnEarlierRelease(CONFIGURED));
        var unit = master.text("/etc/systemd/system/kube-apiserver.service");
        assertTrue(unit.contains(OLD_POLICY) && unit.contains(OLD_DIRECTORY), unit);
    }
}
