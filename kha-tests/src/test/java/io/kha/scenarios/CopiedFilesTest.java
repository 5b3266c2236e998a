package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import io.kha.PlannedOp;
import io.kha.Programs;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The text of a file that a definition names with {@code {file: PATH}} is private, unless it is declared public. */
class CopiedFilesTest {
    private static final String TOKEN = "Zq81hTw0pLx93mVb";
    private static final String NETRC = "/etc/own/netrc";
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final Host MASTER = Host.of("10.0.0.1");

    private static final Cluster PLAIN = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters(MASTER)
                    .etcd(Etcd.stacked())
                    .endpoint(Endpoint.vip("10.0.0.80"))
                    .network(Cni.flannel("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    private static final String FILES = """
            system: {files: {/etc/own/netrc: {file: tokens.csv%2$s}}}
            kubeadm:
              files: {apiserver: {tokens.csv: {file: tokens.csv%1$s}}}
              extraArgs: {apiserver: {token-auth-file: /etc/kubernetes/files/apiserver/tokens.csv}}
            """;

    private static final String PUBLIC = ", public: true";

    @TempDir
    Path folder;

    private Cluster base = PLAIN;
    private Kha kha;
    private SimulatedHost master;

    private void running() throws IOException {
        Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",ci,1001\n");
        var fleet = Built.fleet(base, List.of(MASTER));
        kha = Built.kha(fleet);
        master = fleet.host(MASTER.name());
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private Cluster with(String settings) throws IOException {
        return Definition.read(Files.writeString(folder.resolve("cluster.yaml"), Definition.toYaml(base) + settings));
    }

    private String tokens() {
        return master.below("/etc/kubernetes/files").stream()
                .filter(path -> path.endsWith("tokens.csv"))
                .findFirst()
                .orElseThrow();
    }

    private void runApiserverAs(int user) {
        var spec = "\nspec:\n  securityContext: {runAsUser: " + user + "}\n";
        master.write(MANIFEST, master.text(MANIFEST).replace("\nspec:\n", spec));
    }

    private List<String> modes(String... paths) {
        return Stream.of(paths).map(path -> master.file(path).mode()).toList();
    }

    private void showsNowhere(Cluster cluster) throws IOException {
        var plan = Converged.to(kha, cluster);
        var shown = new StringBuilder(plan.diff() + plan.toJson());
        kha.history(cluster).forEach(revision -> shown.append(revision.definition()));
        var archive = Files.createTempDirectory(folder, "").resolve("ticket.zip");
        var _ = kha.diagnose(cluster, archive);
        try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
            while (zip.getNextEntry() != null) {
                shown.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        assertEquals(
                List.of(),
                shown.toString().lines().filter(line -> line.contains(TOKEN)).toList());
    }

    private static void onlyWritesFiles(Plan plan) {
        var kinds = plan.steps().stream().flatMap(step -> step.ops().stream()).map(PlannedOp::kind);
        assertTrue(kinds.allMatch("write"::equals), plan::diff);
    }

    @Test
    void aCopyIsShownNowhere_andOnlyRootReadsIt() throws IOException {
        running();
        var cluster = with(FILES.formatted("", ""));
        showsNowhere(cluster.with(c -> c.maintenance(m -> m.maxUnavailable(2))));
        assertEquals(List.of("0600", "0600"), modes(tokens(), NETRC));
        assertEquals(TOKEN + ",ci,1001\n", master.text(NETRC));
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));

        master.write(NETRC, "0644", "root:root", master.text(NETRC).getBytes(UTF_8));
        Converged.to(kha, cluster);
        assertEquals(List.of("0600"), modes(NETRC));
    }

    @Test
    void aSavedPlanDoesNotApplyAnotherText() throws IOException {
        running();
        var text = "system: {files: {/etc/own/netrc: {file: tokens.csv}}}";
        var saved = kha.plan(with(text)).toJson();
        Files.writeString(folder.resolve("tokens.csv"), "changed after the review\n");
        var _ = kha.apply(Plan.read(with(text), saved));
        assertFalse(master.file(NETRC).exists());
    }

    @Test
    void aDocumentFromAFileIsShownOnlyIfItIsPublic() throws IOException {
        running();
        Files.writeString(
                folder.resolve("audit.yaml"),
                "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, users: [" + TOKEN + "]}]\n");
        Files.writeString(folder.resolve("own.list"), "deb https://example.org/" + TOKEN + " stable main\n");
        var text = """
                kubeadm: {auditPolicy: {file: audit.yaml%1$s}}
                system: {repositories: {own.list: {file: own.list%1$s}}}
                """;
        var read = base.with(c -> c.system(s -> s.repository(folder.resolve("own.list"))));
        assertFalse(kha.plan(read).diff().contains(TOKEN));
        var diff = kha.plan(with(text.formatted(PUBLIC))).diff();
        assertEquals(2, diff.lines().filter(line -> line.contains(TOKEN)).count(), diff);
        showsNowhere(with(text.formatted("")).with(c -> c.maintenance(m -> m.maxUnavailable(2))));
    }

    @Test
    void whatOtherUsersMustReadStaysReadable() throws IOException {
        running();
        var ca = master.text("/etc/kubernetes/pki/ca.crt");
        Files.writeString(folder.resolve("ca.crt"), "# the company's CAs\n" + ca + ca);
        Files.writeString(folder.resolve("mixed.pem"), ca + TOKEN + "\n");
        master.write("/etc/own/found", TOKEN + ",ci,1001\r\n");
        Converged.to(kha, with("""
                system:
                  files:
                    /etc/own/ca.pem: {file: ca.crt}
                    /etc/own/mixed.pem: {file: mixed.pem}
                    /etc/own/found: {file: tokens.csv}
                    /etc/profile.d/own.sh: {file: tokens.csv}
                """));
        assertEquals(
                List.of("0644", "0600", "0644", "0644"),
                modes("/etc/own/ca.pem", "/etc/own/mixed.pem", "/etc/own/found", "/etc/profile.d/own.sh"));
    }

    /** A public copy is on the hosts as every copy was in earlier releases. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @TakesTurns
    void anExistingClusterRestartsNothing_andKeepsItsReadersUntilAsked(boolean binaries) throws IOException {
        if (binaries) {
            base = PLAIN.with(
                    c -> c.programs(Built.PROGRAMS).etcd(Etcd.external()).binaries(Binaries.units()));
        }
        running();
        var first = Converged.to(kha, with(FILES.formatted(PUBLIC, PUBLIC)));
        assertTrue(first.diff().contains(TOKEN), first::diff);
        var path = tokens();

        var plan = Converged.to(kha, with(FILES.formatted("", "")));
        onlyWritesFiles(plan);
        assertFalse(plan.toJson().contains(TOKEN), plan::diff);
        assertTrue(plan.problems().toString().contains("all users can read"), plan::diff);
        assertEquals(List.of("0600", "0644"), modes(path, NETRC));

        onlyWritesFiles(Converged.to(kha, with(FILES.formatted("", ", mode: \"0600\""))));
        assertEquals(List.of("0600", "0600"), modes(path, NETRC));
    }

    private String directory() {
        return tokens().replace("/tokens.csv", "");
    }

    @Test
    void theNameOfACopysDirectoryHasNoPlainDigest() throws IOException {
        running();
        var plain = "tokens.csv 0644 " + Content.of(TOKEN + ",ci,1001\n").sha256() + "\n";
        var guess = Content.of(plain).sha256().substring(0, 12);
        assertTrue(kha.plan(with(FILES.formatted(PUBLIC, ""))).toJson().contains(guess));
        assertFalse(Converged.to(kha, with(FILES.formatted("", ""))).toJson().contains(guess));
        assertFalse(tokens().contains(guess));
    }

    @Test
    @TakesTurns
    void anExistingDirectoryKeepsItsName_untilItsFilesChange() throws IOException {
        running();
        var many = IntStream.range(0, 12)
                .mapToObj(i -> "f" + i + ": {text: t" + i + "}, ")
                .collect(Collectors.joining());
        var files = FILES.replace("{apiserver: {tokens", "{apiserver: {" + many + "tokens");
        Converged.to(kha, with(files.formatted(PUBLIC, "")));
        var before = directory();
        var cluster = with(files.formatted("", ""));
        onlyWritesFiles(Converged.to(kha, cluster));

        var backup = Backup.at(folder.resolve("backup.zip"));
        kha.backup(cluster, backup);
        var fresh = SimulatedFleet.of(List.of(MASTER));
        kha.close();
        kha = Built.kha(fresh);
        master = fresh.host(MASTER.name());
        kha.apply(confirmed(kha.planRestore(cluster, backup))).orThrow();
        Converged.check(kha, cluster);
        assertEquals(before, directory());

        Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",ci,1002\n");
        var asPublic = kha.plan(with(files.formatted(PUBLIC, ""))).toJson();
        Converged.to(kha, with(files.formatted("", "")));
        assertFalse(master.file(before).exists());
        assertFalse(asPublic.contains(directory()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{secret: {file: tokens.csv}}", "{file: tokens.csv}"})
    @TakesTurns
    void aRestoreStoresTheDirectoryOfAFileThatChangedSinceItsBackup(String source) throws IOException {
        Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",ci,1001\n");
        var files = "kubeadm: {files: {apiserver: {tokens.csv: " + source + "}}}";
        var fleet = SimulatedFleet.of(List.of(MASTER));
        kha = Built.kha(fleet);
        master = fleet.host(MASTER.name());
        Converged.to(kha, with(files));
        var backup = Backup.at(folder.resolve("backup.zip"));
        kha.backup(with(files), backup);
        var before = directory();

        Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",ci,1002\n");
        var changed = with(files);
        Converged.to(kha, changed);
        var after = directory();
        kha.apply(confirmed(kha.planRestore(changed, backup))).orThrow();
        var stored = fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/kubeadm-config", "", "")
                .body();
        assertTrue(stored.contains(after) && !stored.contains(before), stored);
    }

    @ParameterizedTest
    @CsvSource({"1000, 0644", "0, 0600"})
    @TakesTurns
    void anApiserverThatIsPatchedToAnotherUserCanReadItsFiles(int user, String mode) throws IOException {
        running();
        Files.writeString(folder.resolve("user.yaml"), "spec:\n  securityContext:\n    runAsUser: " + user + "\n");
        var files = FILES + "  patches: {kube-apiserver.yaml: {file: user.yaml}}\n";
        Converged.to(kha, with(files.formatted(PUBLIC, "")));
        runApiserverAs(user); // the simulated kubeadm does not patch this field
        onlyWritesFiles(Converged.to(kha, with(files.formatted("", ""))));
        assertEquals(List.of(mode), modes(tokens()));

        Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",ci,1002\n");
        var errors = kha.plan(with(files.formatted("", ""))).errors().toString();
        assertEquals(user != 0, errors.contains("set the file's mode"), errors);
        Converged.to(kha, with(files.formatted(", mode: \"" + mode + "\"", "")));
        assertEquals(List.of(mode), modes(tokens()));
    }

    @Test
    void anApiserverThatWasEditedToAnotherUserKeepsItsFilesReadable() throws IOException {
        running();
        Converged.to(kha, with(FILES.formatted(PUBLIC, "")));
        runApiserverAs(1000);
        kha.apply(kha.plan(with(FILES.formatted("", "")))).orThrow();
        assertTrue(master.text(MANIFEST).contains("runAsUser"));
        assertEquals(List.of("0644"), modes(tokens()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "changed", "adopted"})
    void aNewDefinitionHasNoPrivateDocument(String how) throws IOException {
        running();
        var policy = "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: None, users: [" + TOKEN + "]}]\n";
        Files.writeString(folder.resolve("audit.yaml"), policy);
        Files.writeString(folder.resolve("issuers.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                anonymous: {enabled: true} # %s
                """.formatted(TOKEN));
        var cluster = with("kubeadm: {auditPolicy: {file: audit.yaml}, authenticationConfig: {file: issuers.yaml}}");
        if (how.equals("changed")) {
            cluster = cluster.with(c -> c.kubeadm(k -> k.auditPolicy(policy + "# changed\n")));
        } else if (how.equals("adopted")) {
            Converged.to(kha, cluster);
            cluster = kha.adopt(MASTER);
        }

        var file = Files.createDirectory(folder.resolve("new")).resolve("cluster.yaml");
        assertFalse(Definition.write(file, cluster).contains(TOKEN));
        assertFalse(Files.readString(file).contains(TOKEN));
        assertEquals(cluster, Definition.read(file));
        var beside = file.resolveSibling("kubeadm.auditPolicy");
        assertEquals(!how.equals("read"), Files.exists(beside));
        if (Files.exists(beside)) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(beside)));
        }
        assertEquals("", Definition.write(file, cluster));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", mode: \"0600\"", PUBLIC})
    @TakesTurns
    void adoptionReadsACopyFromTheHosts_andKeepsItPrivate(String keys) throws IOException {
        running();
        Converged.to(kha, with(FILES.formatted(keys, keys)));
        Files.writeString(folder.resolve("tokens.csv"), "of the machine that adopts\n");

        var file = Files.createDirectory(folder.resolve("adopted")).resolve("cluster.yaml");
        var found = kha.adopt(MASTER);
        var _ = Definition.write(file, found);
        assertFalse(Files.readString(file).contains(TOKEN));
        assertEquals(found, Definition.read(file));
        onlyWritesFiles(Converged.to(kha, found));
        assertEquals(TOKEN + ",ci,1001\n", master.text(NETRC));
    }
}
