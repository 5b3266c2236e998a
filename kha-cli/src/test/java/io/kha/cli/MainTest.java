package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.kha.Definition;
import io.kha.Hosts;
import io.kha.Kha;
import io.kha.Plan;
import io.kha.Wording;
import io.kha.testing.Fault;
import io.kha.testing.Point;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Digests;
import io.kha.transport.Op;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The commands as a user types them, on simulated hosts that outlast each command. bin/test also starts the jar. */
class MainTest {
    /** Ends within {@code downloads}, so that a test can add keys. */
    private static final String DOWNLOADS_ONLY_THE_RUNTIME = """
            name: prod
            kubernetes: 1.33.4
            masters: [10.0.0.11]
            network: {bridge: 10.244.0.0/16}
            programs: {apt: {uri: "https://packages.example.org/k8s"}}
            etcd: {stacked: true}
            downloads:
              versions: {containerd: 2.90.0, runc: 1.90.0}
            """;

    private static final String ONE_MASTER = """
            name: prod
            kubernetes: 1.36.2
            masters: [10.0.0.11]
            network: {bridge: 10.244.0.0/16}
            """;

    private final SimulatedFleet fleet = SimulatedFleet.of(Hosts.range("10.0.0.11", 12));

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Window window = Window.NONE;

    /** What the last command has printed, which the next one can read. */
    private byte[] piped = {};

    private record Ran(String out, String err) {
        Ran says(String... words) {
            Stream.of(words).forEach(word -> assertTrue((out + err).contains(word), this::toString));
            return this;
        }

        JsonNode json() throws IOException {
            return new ObjectMapper().readTree(out);
        }
    }

    private Ran kha(int exit, String line) {
        return kha(exit, line, "");
    }

    /** A word that begins with ./ is a file in the test's folder. */
    private Ran kha(int exit, String line, String typed) {
        out.reset();
        var err = new ByteArrayOutputStream();
        var words = Stream.of((line.matches("(|completion|schema.*|version|help.*|.*--help|.* -f .*)")
                                ? line
                                : line + " -f ./cluster.yaml")
                        .split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.startsWith("./") ? folder.resolve(word).toString() : word);
        int code = Main.run(
                new Terminal(
                        new BufferedReader(new StringReader(typed)),
                        new ByteArrayInputStream(piped),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8),
                        window,
                        Map.of(),
                        (_, _) -> fleet,
                        fleet.clock()),
                words.toArray(String[]::new));
        piped = out.toByteArray();
        var ran = new Ran(out.toString(UTF_8), err.toString(UTF_8));
        assertEquals(exit, code, () -> line + ": " + ran);
        assertFalse(ran.err.contains("\tat "), ran.err);
        return ran;
    }

    @Test
    void aSavedPlanIsPrivate_andAdoptionNamesTheFilesThatAHistoryWouldRead() throws IOException {
        Files.writeString(folder.resolve("netrc"), "machine a.example.org login ci\n");
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER + "system: {files: {/etc/netrc: {file: netrc}}}");
        var plan = folder.resolve("plan.json");
        kha(2, "plan --out " + plan);
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(plan)));
        kha(0, "apply --yes");
        var master = Definition.read(folder.resolve("cluster.yaml")).masters().getFirst();
        Files.delete(folder.resolve("cluster.yaml"));
        kha(0, "adopt " + master.address()).says("kha plan will use them");
    }

    @Test
    void aBackupGoesThroughPipes() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        assertEquals("", kha(1, "backup - --unencrypted").out());
        kha(2, "rehearse -").says("the file is empty");
        kha(0, "apply --yes");
        kha(1, "backup -").says("--encryption-key FILE");
        assertEquals(0, piped.length);
        kha(1, "backup - --unencrypted --encryption-key /dev/null").says("exclude each other");
        kha(1, "backup /dev/stdout").says("overwrites no backup");
        kha(0, "backup - --unencrypted");
        assertEquals(1, kha(0, "rehearse - --json").json().at("/counts/nodes").asInt());
        kha(0, "backup - --unencrypted");
        kha(0, "history --backup -");
        kha(0, "backup - --unencrypted");
        kha(1, "restore -").says("--confirm prod");
        kha(0, "backup - --unencrypted");
        kha(0, "restore - --confirm prod");
        kha(
                        0,
                        "rehearse --snapshot "
                                + kha(0, "snapshots --json")
                                        .json()
                                        .at("/0/name")
                                        .asString())
                .says("passed");
        kha(1, "rehearse - --encryption-key /dev/zero").says("more than 16 MiB");
        kha(1, "rehearse").says("name one thing");
        kha(1, "rehearse ./none").says("is not a file");
        kha(1, "backup - --json").says("--json");
        window = new Window(80);
        kha(1, "backup -").says("terminal");
    }

    @Test
    void filesAreLaidOverEachOther_andWhoOnlyLooksNeedsNoSecrets() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        var secret = Files.writeString(folder.resolve("secret"), "correct-horse");
        Files.writeString(folder.resolve("shop.yaml"), """
    images: {login: {registry.example.org: {user: kha, password: {file: secret}}}}
    addons:
      install:
        - {name: shop, chart: "oci://registry.example.org/shop", version: 1.0.0, secretValue: {a.b: {file: secret}}}
    """);
        var both = " -f ./cluster.yaml -f ./shop.yaml";
        kha(0, "validate").says("is valid");
        kha(1, "validate -f ./shop.yaml").says("name is missing");
        kha(1, "init" + both).says("only once");
        kha(0, "apply --yes" + both);
        Files.writeString(
                folder.resolve("all.yaml"), kha(0, "validate --print" + both).out());
        kha(0, "plan -f ./all.yaml");
        int findings = kha(0, "verify --json" + both).json().path("findings").size();
        Files.delete(secret);
        kha(0, "validate" + both).says("shop.yaml:4:", "not available");
        for (var command :
                List.of("status", "history", "snapshots", "check", "metrics --no-plan", "kubeconfig ./config")) {
            kha(0, command + both);
        }
        assertEquals(
                findings + 1,
                kha(0, "verify --json" + both)
                        .says("is not compared")
                        .json()
                        .path("findings")
                        .size());
        kha(1, "apply --yes" + both).says("no such file");
    }

    @Test
    void applyGoesThroughTheVersionsBetween_andASavedPlanDoesNot() throws IOException {
        var text = ONE_MASTER + "workers: [10.0.0.12]\nmaintenance: {upgradeThrough: [1.34.3, 1.35.6]}\n";
        Files.writeString(folder.resolve("cluster.yaml"), text.replace("1.36.2", "1.33.4"));
        kha(0, "apply --yes");
        Files.writeString(folder.resolve("cluster.yaml"), text);
        kha(1, "plan --out ./plan.json").says("`kha apply` without a saved plan");
        fleet.cut(fleet.host("ip-10-0-0-12"));
        var refused = kha(1, "plan").says("error[host-unreachable]");
        assertFalse(refused.err().contains("Stage 1") || refused.out().contains("Stage 1"), refused::out);
        fleet.heal(fleet.host("ip-10-0-0-12"));
        Files.writeString(
                folder.resolve("plan.json"),
                kha(2, "plan --json").says("Stage 1 of 3").out());
        fleet.forget();
        kha(1, "apply ./plan.json --yes");
        assertEquals(List.of(), fleet.log());
        kha(1, "apply", "yes\nno\n").says("Stage 2 of 3", "The stage of 1.34.3 is applied");
        var rest = kha(0, "apply --yes --json").says("Stage 1 of 2 (1.35.6, 1.36.2)", "Stage 2 of 2");
        assertFalse(rest.err().contains("undoes"), rest::err);
        assertEquals(rest.json().toPrettyString(), rest.out().strip(), "one document");
        kha(0, "plan");
    }

    @Test
    void anUpgradeWaitsForTheNetworkBetweenItsStages() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER.replace("1.36.2", "1.34.3"));
        kha(0, "apply --yes");
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        var failures = new AtomicInteger();
        fleet.failAlways(
                _ -> out.toString(UTF_8).contains("Stage 2 of 2") && failures.incrementAndGet() < 10,
                Fault.lostBefore());
        kha(0, "apply --yes").says("waiting up to 120 s for a connection");
        kha(0, "plan");
    }

    @Test
    void anApplyOutsideItsWindowChangesNothing() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        kha(1, "apply --yes --window 04:00").says("is not a maintenance window", "22:00-04:00");
        var hour = LocalTime.of(
                fleet.clock().instant().atZone(ZoneId.systemDefault()).getHour(), 0);
        var apply = "apply --yes --window " + hour.minusHours(2) + "-";
        kha(2, apply + hour).says("stopped after 0 changes", "is not open");
        assertEquals(
                "maintenance window",
                kha(2, apply + hour + " --json").json().at("/problems/0/where").asString());
        kha(0, apply + hour.plusHours(2));
    }

    @Test
    void theLogTellsStepsAndCommands_andNoSecret() throws IOException {
        Files.writeString(folder.resolve("token"), "opensesame");
        Files.writeString(
                folder.resolve("secret.yaml"),
                "{apiVersion: v1, kind: Secret, metadata: {name: shop}, stringData: {a: opensesame}}");
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER + """
                workers: [10.0.0.12]
                system: {files: {/etc/shop/token: {secret: {file: token}}}}
                addons: {install: [{name: shop, manifests: secret.yaml}]}
                """);
        kha(1, "apply --yes --log ./cluster.yaml").says("does not overwrite");
        kha(1, "apply --yes --html ./cluster.yaml").says("does not overwrite");
        kha(1, "apply --yes --log -").says("--verbose");
        assertEquals(List.of(), fleet.log());
        assertTrue(kha(2, "status").out.replaceAll("\\s+", " ").contains("no master has a control plane yet"));
        var logged = " --log ./kha.log";
        fleet.failAt(point -> point.op() instanceof Op.Install, Fault.exit(100, "no way with opensesame"));
        kha(1, "apply --yes --html ./apply.html" + logged);
        assertTrue(Files.readString(folder.resolve("apply.html")).contains("no way with"));
        kha(0, "apply --yes --html ./apply.html" + logged);
        assertTrue(kha(0, "plan --json -v" + logged)
                .says("ip-10-0-0-12: connect done in", "(exit 0)")
                .json()
                .has("format"));
        assertTrue(kha(0, "kubeconfig -" + logged).out.contains("client-key-data"));
        assertFalse(Files.exists(Path.of("-")));
        kha(0, "backup ./backup -v" + logged).says(": exit 0");
        var log = Files.readString(folder.resolve("kha.log"));
        new Ran(log, "")
                .says("# kha log: apply", "FAILED", "# exit code 1", "ip-10-0-0-12: kubeadm/join: ", "(status 200)");
        log.lines().forEach(line -> {
            assertTrue(line.matches("# .*|\\d{4}-\\S+Z .*"), line);
            assertFalse(
                    line.matches(".*(opensesame|b3BlbnNlc2Ft|PRIVATE KEY|LS0tLS1|\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b).*"),
                    line);
        });
    }

    @Test
    void theWordsOfOtherToolsGetAnAnswer() {
        assertEquals(kha(0, "--help"), kha(0, "help"));
        assertEquals(kha(0, "plan --help"), kha(0, "help plan"));
        kha(0, "version").says("kha ");
        kha(1, "upgrade 1.37.2").says("`kubernetes`", "kha apply");
        kha(1, "help upgrade").says("`kubernetes`");
        kha(1, "destroy").says("kha reset --cluster");
    }

    /** The scenarios of kha-tests take their first layout from that file. */
    @Test
    void initWritesItsResourceUnchanged() throws IOException {
        kha(0, "init");
        assertEquals(
                Files.readString(Path.of("src/main/resources/io/kha/cli/cluster.yaml")),
                Files.readString(folder.resolve("cluster.yaml")));
    }

    @Test
    void checkTriesBareHosts() throws IOException {
        kha(0, "init");
        kha(0, "check").says("healthy: 5 checks, 0 findings");
        fleet.crash(fleet.host("ip-10-0-0-22"));
        assertEquals(
                "ip-10-0-0-22",
                kha(2, "check --json").json().at("/findings/0/host").asString());
        assertEquals(List.of(), fleet.log());
    }

    @Test
    void metricsTellOfHostsWithoutACluster_andReplaceOnlyTheirOwnFile() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        kha(0, "metrics").says("kha_healthy{cluster=\"prod\"} 0\n", "kha_plan_changes{");
        assertEquals(List.of(), fleet.log());
        assertEquals("", kha(0, "metrics --out ./kha.prom").out());
        var first = kha(0, "metrics --out ./kha.prom --no-plan --json").json().at("/samples/0");
        assertEquals("prod", first.at("/labels/cluster").asString());
        var written = Files.readString(folder.resolve("kha.prom"));
        assertTrue(written.contains("kha_healthy") && !written.contains("kha_plan"), written);

        var mode = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(folder.resolve("kha.prom"), mode);
        Files.createSymbolicLink(folder.resolve("link.prom"), folder.resolve("kha.prom"));
        kha(0, "metrics --out ./link.prom");
        assertTrue(Files.readString(folder.resolve("kha.prom")).contains("kha_plan"));
        assertEquals(mode, Files.getPosixFilePermissions(folder.resolve("kha.prom")));

        Files.writeString(folder.resolve("stage.yaml"), ONE_MASTER.replace("prod", "stage"));
        kha(1, "metrics -f ./stage.yaml --out ./kha.prom").says("does not contain the metrics of stage");
        kha(1, "metrics --out ./cluster.yaml");
        assertEquals(ONE_MASTER, Files.readString(folder.resolve("cluster.yaml")));
        try (var files = Files.list(folder)) {
            assertEquals(4, files.count(), "no part of a file is left");
        }
    }

    @Test
    void aPlanOfAnotherDefinitionIsRefusedOnceAndUnseen_andARenewalLeavesTheEdit() throws IOException {
        var yearly = ONE_MASTER + "pki: {leafValidity: 365d}\n";
        var file = Files.writeString(folder.resolve("cluster.yaml"), yearly);
        kha(0, "apply --yes");
        Files.writeString(file, yearly + "system: {sysctl: {vm.max_map_count: 262144}}");
        kha(2, "plan --out ./plan.json");
        kha(0, "renew --yes").says("no changes");
        fleet.advance(Duration.ofDays(350));
        Files.writeString(file, "\nimages: {archives: [gone.tar]}", StandardOpenOption.APPEND);
        kha(0, "renew --yes").says("renews certificates").says("gone.tar");

        Files.writeString(file, yearly);
        kha(0, "plan");
        var refused = kha(1, "apply ./plan.json").says("max_map_count");
        var all = refused.out() + refused.err();
        assertEquals(2, all.split("saved for another", -1).length, all);
        assertFalse(all.contains("Work:"), all);
    }

    @Test
    void aClustersLife() throws IOException {
        kha(0, "init");
        kha(2, "plan --out ./plan.json").says("changes on 5 hosts");
        kha(1, "apply").says("nobody answered", "--yes");
        kha(1, "apply", "no\n").says("Nothing was changed");
        assertEquals(List.of(), fleet.log());
        assertEquals(
                "applied",
                kha(0, "apply ./plan.json --json", "yes\n")
                        .json()
                        .path("outcome")
                        .asString());
        assertEquals(
                0,
                kha(0, "apply ./plan.json --yes --json").json().path("changes").asInt(-1));
        kha(0, "plan --out ./plan.json").says("no changes");
        kha(0, "apply ./plan.json").says("no changes");
        Files.writeString(
                folder.resolve("larger.yaml"),
                Files.readString(folder.resolve("cluster.yaml")).replace("10.0.0.22]", "10.0.0.22, 10.0.0.20]"));
        kha(1, "apply ./plan.json --yes -f ./larger.yaml").says("plan again");
        assertEquals(0, kha(0, "apply --json").json().path("changes").asInt(-1));
        var verified = kha(0, "verify --json").json();
        assertTrue(verified.path("healthy").asBoolean());
        assertEquals("HEALTHY", verified.at("/health/state").asString());
        assertTrue(
                kha(0, "verify --deep --json").json().path("checks").toString().contains("deep/network"));
        assertEquals(5, kha(0, "status --json").json().path("hosts").size());
        kha(0, "kubeconfig ./config").says("--context kubernetes-admin@");
        kha(0, "kubeconfig ./config --for ada --group developers")
                .says("--context ada@prod", "also has the credentials of kubernetes-admin@");
        kha(0, "adopt 10.0.0.11 -f ./found.yaml");
        assertEquals(2, Definition.read(folder.resolve("found.yaml")).workers().size());
        var drilled = kha(0, "drill --yes --parts scheduler --html ./drill.html --json")
                .says("scheduler: started again");
        assertTrue(drilled.json().at("/acts/0/failovers/0/after").isDouble(), drilled::toString);
        assertTrue(Files.size(folder.resolve("drill.html")) > 0);
        kha(1, "drill --parts scheduler --html ./drill.html").says("nobody answered");
        kha(0, "take-over --yes");

        Files.writeString(folder.resolve("key"), "a passphrase");
        kha(0, "backup ./backup --encryption-key ./key");
        kha(1, "restore ./backup --confirm prod").says("encrypted");
        kha(1, "restore ./backup --encryption-key ./key --yes").says("--confirm prod");
        kha(0, "restore ./backup --encryption-key ./key", "prod\n");
        var kept = kha(0, "snapshots --json").json().at("/0/name").asString();
        kha(1, "backup ./copy --survivor 10.0.0.11 --snapshot " + kept).says("one source");
        kha(1, "backup ./copy --snapshot m:none").says("kha snapshots");
        kha(0, "backup ./copy --snapshot " + kept);
        kha(1, "restore ./copy").says("Type the cluster's name");
        kha(1, "restore --snapshot " + kept, "yes\n").says("Type the cluster's name");
        kha(1, "restore --undo").says("Type the cluster's name");
        kha(1, "rotate trust-both front-proxy-ca").says("rotation", "--yes");

        fleet.crash(fleet.host("ip-10-0-0-22"));
        kha(2, "verify").says("ip-10-0-0-22");
        assertEquals(
                "refused", kha(1, "apply --yes --json").json().path("outcome").asString());
        kha(0, "diagnose ./ticket.zip").says("ip-10-0-0-22");
        kha(1, "reset --cluster --absent ip-10-0-0-22 --confirm test").says("the definition is for the cluster prod");
        kha(0, "reset --cluster --absent ip-10-0-0-22 --confirm prod");
        assertFalse(
                fleet.host("ip-10-0-0-11").file("/etc/kubernetes/admin.conf").exists());
    }

    @Test
    void aSavedPlanAndTheHistorySayWhatHolds() throws IOException {
        kha(1, "history").says("kha adopt MASTER", "kha history MASTER");
        Files.writeString(folder.resolve("map.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}");
        var text = ONE_MASTER + "addons: {install: [{name: map, manifests: map.yaml}]}\n";
        var file = Files.writeString(folder.resolve("cluster.yaml"), text);
        kha(2, "plan --out ./plan.json");
        assertFalse(kha(0, "apply ./plan.json --yes").out.contains("were already done"));
        kha(0, "apply ./plan.json --yes").says("as it was saved", "already done, so nothing was changed");
        Files.writeString(file, text + "system: {sysctl: {vm.max_map_count: 262144}}");
        kha(0, "apply --yes");
        var old = kha(1, "apply ./plan.json --yes").says("revision 2 was applied", "nothing was changed or destroyed");
        assertFalse(old.out.contains(" remain"), old.out);

        kha(0, "adopt 10.0.0.11 -f ./found.yaml").says("addons.keep");
        Files.writeString(folder.resolve("key"), "a passphrase");
        kha(0, "backup ./backup --encryption-key ./key");
        kha(1, "history --backup ./backup").says("--encryption-key FILE");
        Files.writeString(file, text.replace("prod", "stage"));
        kha(1, "history").says("belongs to the cluster \"prod\"");
    }

    private void advanceTo(LocalDate day) {
        fleet.advance(Duration.between(
                fleet.clock().instant(), day.atStartOfDay(ZoneOffset.UTC).toInstant()));
    }

    @Test
    void initWarnsOfDefaultsThatAreOverHalfAYearOld() throws IOException {
        advanceTo(Init.DEFAULTS.plusMonths(6));
        assertEquals("", kha(0, "init").err());

        fleet.advance(Duration.ofDays(1));
        var ran = kha(0, "init --json -f ./later.yaml")
                .says("over half a year old", Init.DEFAULTS.toString(), "downloads.versions");
        assertEquals("outdated-defaults", ran.json().at("/problems/0/code").asString());
        assertEquals(-1, Files.mismatch(folder.resolve("cluster.yaml"), folder.resolve("later.yaml")));
    }

    @Test
    void aClusterPastItsEndOfLifeStaysHealthy() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        advanceTo(LocalDate.of(2027, 6, 27));
        kha(0, "apply --yes");
        assertFalse(kha(0, "status").out().contains("end of life"));
        var before = kha(0, "status --json").json();
        assertFalse(before.has("endOfLife"));

        fleet.advance(Duration.ofDays(1));
        kha(0, "status").says("Kubernetes v1.36.2 reached its end of life on 2027-06-28");
        var after = kha(0, "status --json").json();
        assertEquals("2027-06-28T00:00:00Z", after.at("/endOfLife").asString());
        assertEquals(before.get("health"), after.get("health"));
        assertFalse(after.has("diagnostics"));
        kha(0, "verify");
    }

    @Test
    void mistakesEndWithOneAndAMessage() throws IOException {
        kha(1, "").says("Build and change:", "Exit codes");
        kha(1, "plan").says("no such file", "kha init");
        kha(0, "init");
        kha(1, "init").says("does not overwrite");
        kha(1, "aply").says("Did you mean", "apply");
        kha(1, "plan --difff").says("--diff", "kha plan --help");
        kha(1, "plan -o json").says("kha plan --json", "--out ./json");
        kha(1, "plan --absent nobody").says("nobody");
        kha(1, "plan --out ./cluster.yaml").says("does not overwrite");
        Files.writeString(folder.resolve("other.yaml"), "name: other");
        kha(1, "plan --out ./other.yaml").says("does not overwrite");
        kha(1, "drill --yes --html ./other.yaml").says("does not overwrite");
        kha(1, "drill --yes --html ./nowhere/drill.html").says("no such file or directory");
        kha(1, "apply ./other.yaml").says("kha apply --file");
        Files.writeString(folder.resolve("empty"), "");
        kha(1, "apply ./empty").says("with kha plan --out");
        kha(1, "plan -f ~/no-such-definition").says(System.getProperty("user.home"));
        kha(1, "reset --confirm prod").says("--cluster");
        kha(1, "restore").says("name one thing");
        kha(1, "rotate both").says("trust-both, issue-new, distrust-old");
        Files.writeString(folder.resolve("cluster.yaml"), "name: prod\nmaster: [10.0.0.1]\n");
        kha(1, "plan").says("cluster.yaml:2:1", "write masters");
        assertEquals(List.of(), fleet.log());
    }

    @Test
    void aDefinitionWritesItsOwnBundle() throws IOException {
        var site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext(
                "/",
                exchange -> { // every file is empty
                    var body = exchange.getRequestURI().getPath().endsWith("sum") ? Digests.sha256(new byte[0]) : "";
                    exchange.sendResponseHeaders(200, 0);
                    try (var out = exchange.getResponseBody()) {
                        out.write(body.getBytes(UTF_8));
                    }
                });
        site.start();
        try {
            Files.writeString(
                    folder.resolve("cluster.yaml"),
                    DOWNLOADS_ONLY_THE_RUNTIME + """
                      bundle: prod.bundle
                      mirror: http://127.0.0.1:%d
                    """.formatted(site.getAddress().getPort()));
            kha(1, "plan").says("prod.bundle does not exist");
            kha(1, "bundle --arch x86 --cache ./cache").says("not an architecture");
            var written = kha(0, "bundle --arch amd64,arm64 --without-image * --cache ./cache --json")
                    .says("downloaded runc.arm64");
            assertEquals(4, written.json().path("files").size());
            kha(2, "bundle --probe --without-image * --cache ./cache").says("Failures:", "is empty");
            var probed = kha(2, "bundle --probe --without-image * --cache ./cache --json")
                    .json();
            assertFalse(probed.path("passed").asBoolean(true)
                    || probed.path("failures").isEmpty());
            kha(1, "bundle --probe --check").says("uses no bundle");
        } finally {
            site.stop(0);
        }
        kha(1, "bundle --cache ./cache").says("overwrites no bundle");
        kha(0, "bundle --check")
                .says("checking the digests in")
                .says("on amd64 and arm64", "runc 1.90.0", "conntrack-tools", "kubeadm kubectl kubelet");
        kha(1, "bundle ./cluster.yaml --check").says("is not a bundle");
        kha(1, "bundle --check --arch arm64").says("writes nothing");
        kha(2, "plan").says("changes on 1 host");
    }

    @Test
    void aPlanDownloadsThroughTheProxy_intoTheCache() throws IOException, InterruptedException {
        var program = "\177ELF\2\1" + "\0".repeat(12) + ">\0";
        for (var name : List.of("containerd", "containerd-shim-runc-v2", "ctr")) {
            Files.writeString(Files.createDirectories(folder.resolve("bin")).resolve(name), program);
        }
        var tar = new ProcessBuilder("tar", "-cz", "-C", folder.toString(), "bin").start();
        var archive = tar.getInputStream().readAllBytes();
        assertEquals(0, tar.waitFor());
        var login = "Basic " + Base64.getEncoder().encodeToString("ada:p@ss: w%rd".getBytes(UTF_8));
        var proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            var address = exchange.getRequestURI(); // which is absolute only in a request to a proxy
            var file = address.getPath().contains("runc") ? program.getBytes(UTF_8) : archive;
            var admitted = login.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
            exchange.sendResponseHeaders(address.isAbsolute() && admitted ? 200 : 407, 0);
            try (var out = exchange.getResponseBody()) {
                out.write(
                        address.getPath().endsWith("sum") ? Digests.sha256(file).getBytes(UTF_8) : file);
            }
        });
        proxy.start();
        try {
            fleet.realDownloads();
            Files.writeString(
                    folder.resolve("cluster.yaml"),
                    DOWNLOADS_ONLY_THE_RUNTIME
                            + """
                      mirror: http://127.0.0.1:%1$d/files/
                      proxy: {url: "http://127.0.0.1:%1$d", user: ada, password: {file: password}}
                    """.formatted(proxy.getAddress().getPort()));
            Files.writeString(folder.resolve("password"), "forgotten\n");
            var refused = kha(1, "plan --cache ./cache").says("the proxy rejects the credentials");
            assertFalse(refused.toString().contains("forgotten"));
            Files.writeString(folder.resolve("password"), "p@ss: w%rd\n");
            kha(1, "plan --cache ./password").says("cannot store", "name another directory with --cache");
            var planned = kha(2, "plan --cache ./cache --json");
            assertTrue(
                    planned.err.contains("downloaded runc.amd64")
                            && planned.json().has("format"),
                    planned.err);
            assertFalse(planned.toString().contains("w%rd"));
        } finally {
            proxy.stop(0);
        }
        assertEquals("", kha(2, "plan --cache ./cache --json").err);
    }

    @Tag("slow")
    @Test
    void anAdoptionSaysWhereItsSecretsBelong() throws IOException {
        Files.writeString(folder.resolve("token"), "opensesame");
        Files.writeString(folder.resolve("cluster.yaml"), """
                name: prod
                kubernetes: 1.33.4
                masters: [10.0.0.11]
                network: {bridge: 10.244.0.0/16}
                system: {files: {/etc/shop/token: {secret: {file: token}}}}
                """);
        kha(0, "apply --yes");
        var recorded = kha(0, "adopt 10.0.0.11 -f ./recorded.yaml").says("revision 1", "the file token");
        kha(0, "plan -f ./recorded.yaml").says("no changes");
        var text = Files.readString(folder.resolve("recorded.yaml"));
        assertEquals(
                text,
                kha(0, "history 10.0.0.11 --revision 1 --json")
                        .json()
                        .path("definition")
                        .asString());
        assertFalse((recorded + text).contains("opensesame"));
        kha(1, "history --revision 2").says("only [1]");

        fleet.host("ip-10-0-0-11").delete("/var/lib/kha/settings/history.json.gz");
        kha(0, "history").says("no history");
        var copy = folder.resolve("system.files._etc_shop_token.secret");
        var adopted = kha(0, "adopt 10.0.0.11 -f ./found.yaml").says("/etc/shop/token", copy.getFileName() + "\n");
        adopted.says("the definition refers to these files as secrets\n");
        assertFalse((adopted + Files.readString(folder.resolve("found.yaml"))).contains("opensesame"));
        assertEquals("opensesame", Files.readString(copy));
        kha(0, "plan --diff -f ./found.yaml").says("no changes");
        kha(0, "apply").says("no changes");
        assertEquals(1, kha(0, "history --json").json().size());

        var master = fleet.host("ip-10-0-0-11");
        var manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
        master.write(manifest, master.text(manifest).replaceFirst("(?m)^( *- )kube-scheduler$", "$0\n$1--v=4"));
        kha(1, "adopt 10.0.0.11 --edits").says("either MASTER or --edits");
        kha(0, "adopt --edits").says("+kubeadm:", "Changed ");
        kha(0, "adopt --edits").says("No edits");
        var applied = kha(0, "apply --yes").out;
        assertFalse(applied.replace("settings that need no restart", "").contains("restart"), applied);
    }

    @Test
    void onATerminalLinesBreakBetweenWords() throws IOException {
        var whole = kha(1, "plan").err;
        window = new Window(40);
        var broken = kha(1, "plan").err;
        assertEquals(whole.replaceAll("\\s+", " "), broken.replaceAll("\\s+", " "));
        broken.lines()
                .forEach(line -> assertTrue(line.length() <= 40 || !line.strip().contains(" "), broken));
        kha(0, "init");
        assertTrue(kha(2, "plan --json").json().has("format"));
        assertEquals(
                "short\n\n  - to go on, run\n    `systemctl restart containerd`,\n    or give\n    --pin a=SHA256:b\n",
                new Window(20)
                        .fit("short\n\n  - to go on, run `systemctl restart containerd`, or give --pin a=SHA256:b\n"));
    }

    @Test
    void badNewsFitsOneScreen_withTheMainFactFirst() throws IOException {
        window = new Window(100);
        kha(0, "init");
        fits(kha(2, "plan").says("kha apply --file ").out, "builds a new cluster");
        fleet.failAt(point -> point.op() instanceof Op.Install, Fault.exit(100, "E: broken; try: again\n".repeat(60)));
        var failed = kha(1, "apply --yes").says("  | E: broken; try: again\n").out;
        fits(failed.substring(failed.indexOf("error[")), "exit status 100");
        kha(0, "apply --yes").says("kha kubeconfig prod.conf");

        fleet.crash(fleet.host("ip-10-0-0-11"));
        var refused = kha(1, "plan");
        fits(refused.out, "10.0.0.11");
        fits(refused.err, "error[host-unreachable]");
        var degraded = kha(2, "verify").says("`leaving`", "`outForRepair`").out;
        fits(degraded, "DEGRADED");
        assertFalse(degraded.contains("host/answers"), degraded);
        kha(2, "verify -v").says("ERROR host/answers");

        fleet.crash(fleet.host("ip-10-0-0-12"));
        var status = kha(2, "status").says("kha verify");
        fits(status.out + status.err, "API DOWN: etcd has no quorum");
        fits(kha(2, "verify").out, "API DOWN: etcd has no quorum");
        fits(kha(1, "plan").out, "quorum");
        fits(kha(1, "drill --yes").says("nothing was stopped").err, "API DOWN: etcd has no quorum");
    }

    @Test
    void theNextCommandKeepsTheOptions_andCanBeCopied() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        kha(2, "plan --no-handover --cache ./a;b").says(" --no-handover", " --cache '", "/a;b'");
        assertEquals("", kha(2, "plan --cache ./a\033b").err);
    }

    @Test
    void mistakenOptionsAreExplainedWithinTheWindow() {
        window = new Window(40);
        for (var line : List.of("init --pod-network-cidr=10.0.0.0/16", "history --revision last")) {
            var said = kha(1, line).err;
            assertTrue(said.lines().allMatch(it -> it.length() <= 40), said);
        }
    }

    /** Leaves a row of 100 by 30 for the prompt. */
    private static void fits(String screen, String mainFact) {
        assertTrue(screen.lines().limit(2).anyMatch(line -> line.contains(mainFact)), screen);
        assertTrue(
                screen.lines().mapToInt(line -> 1 + (line.length() - 1) / 100).sum() < 30, screen);
    }

    @Test
    void anInventorysGroupsAreNamedByOptions() throws IOException {
        Files.writeString(folder.resolve("hosts.ini"), "[cp]\nm1 kube_version=v1.34.3\n[a]\nw1\n[b]\nw2\n");
        kha(1, "init --masters cp").says("give it with --inventory");
        kha(1, "init --inventory ./hosts.ini").says("--masters GROUP");
        kha(0, "init --inventory ./hosts.ini --masters cp --workers a,b --etcd cp")
                .says("masters from [cp]: m1", "workers from [a, b]: w1, w2", "etcd from [cp]: m1");
        assertEquals(
                34, Definition.read(folder.resolve("cluster.yaml")).kubernetes().minor());
    }

    @Test
    void anInventoryThatDoesNotFitTheFirstDefinitionNamesKeys() throws IOException {
        Files.writeString(
                folder.resolve("hosts.ini"),
                "[kube_control_plane]\n10.244.0.1\n[kube_node]\n10.240.0.1\n172.20.0.1\n100.96.0.1\n");
        kha(1, "init --inventory ./hosts.ini").says("--> network", "10.244.0.0/16 contains the address of");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Web_2 ip=10.0.0.2 | hosts.ini, host "Web_2" | 10.0.0.2 is also the address of "W1"
            a_1 ip=10.0.0.3~a_2 ip=10.0.0.3 | hosts.ini, host "a_2" | is listed twice
            web- ip=10.0.0.3 | hosts.ini, host "web-" | cannot be the name of a node
            [masters]~m2 ip=10.0.0.300 | hosts.ini, host "m2" | is not an address
            [etcd]~e1 ip=10.0.0.1 | hosts.ini, host "e1" | is also the address of "m1"
            [etcd]~e1~e2 | etcd.members for the hosts of | add or remove a member
            w_2 ip=10.244.0.1~10.240.0.1~172.20.0.1~100.96.0.1 | address of "w_2", 10.244.0.1 | kube_pods_subnet
            """)
    void anInventorysErrorNamesItsFileAndHost(String lines, String where, String what) throws IOException {
        var text = "[masters]~m1 ip=10.0.0.1~[workers]~W1 ip=10.0.0.2~" + lines;
        Files.writeString(folder.resolve("hosts.ini"), text.replace('~', '\n'));
        kha(1, "init --inventory ./hosts.ini").says("hosts.ini", where, what, "the inventory is not valid");
        assertFalse(Files.exists(folder.resolve("cluster.yaml")));
    }

    @Test
    void remediesNameOptionsInWrappedLinesToo() throws IOException {
        window = new Window(40);
        kha(0, "init");
        fleet.crash(fleet.host("ip-10-0-0-22"));
        var said = kha(1, "plan").out.replaceAll("\\s+", " ");
        assertTrue(said.contains("or plan without it: --absent ip-10-0-0-22"), said);
        kha(1, "plan --diff").says("--absent ip-10-0-0-22");
        kha(1, "plan --json").says("--absent ip-10-0-0-22");
    }

    @Test
    void aUsersTextStaysAsItIsInADiffAndInAFailure() throws IOException {
        var text = "Never run planReset here; see kha.plan(cluster)";
        Files.writeString(
                folder.resolve("cluster.yaml"), ONE_MASTER + "system: {files: {/etc/motd: {text: '" + text + "'}}}");
        kha(2, "plan --diff").says(text);
        fleet.failAt(
                point -> point.op() instanceof Op.Install, Fault.exit(100, text + " is not considered secure since"));
        kha(1, "apply --yes").says(text, "  programs: {archive: FILE}\n");
    }

    @Test
    void aSavedPlanIsTheSameForTheCommandAndForJava() throws IOException {
        var file = Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        var cluster = Definition.read(file);
        assertEquals(cluster, Definition.read(file, Wording.COMMAND));
        kha(2, "plan --out ./command.json");
        try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
            Files.writeString(folder.resolve("java.json"), kha.plan(cluster).toJson());
            kha.apply(Plan.read(cluster, folder.resolve("command.json"))).orThrow();
        }
        kha(0, "apply ./java.json --yes");
    }

    @Test
    void aDefinitionsProblemsNameOptions() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER + "user: ubuntu\nworkers: [ubuntu@10.0.0.12]");
        kha(1, "plan").says("use ssh.user", "give the user as\n          ssh: {user: NAME}");
    }

    @Test
    void aStrangersDefinitionIsValidatedWithinItsFolder() throws IOException {
        Files.writeString(folder.resolve("dummy"), "DUMMY-4711");
        var file = Files.createDirectory(folder.resolve("pr")).resolve("cluster.yaml");
        var validate = "validate --untrusted ./pr -f ./pr/cluster.yaml";
        Files.writeString(file, ONE_MASTER + "extends: ../dummy");
        kha(1, "validate -f ./pr/cluster.yaml").says("DUMMY");
        kha(1, validate).says("error[not-allowed]", ": extends\n");
        Files.writeString(file, ONE_MASTER + """
                ssh: {user: ops, config: ../dummy}
                downloads: {mirror: "https://files.example.org"}
                system: {files: {/etc/a: {secret: {env: PATH}}}}
                """);
        kha(1, validate).says("error[not-allowed]", ": downloads.mirror\n");
        kha(0, validate + " --allow downloads.mirror")
                .says(": ssh.config\n", "the key is ignored", "is not available here");
        kha(1, validate + " --allow ssh.config").says("not among the keys");
        kha(1, validate + " --print").says("without --untrusted");
    }

    @Test
    void theFilesOfALoginAreCheckedWithoutHosts() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        for (var option : List.of("--ssh-config", "--inventory")) {
            kha(1, "plan --simulated " + option + " ./nope").says("nope");
        }
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER + "ssh: {key: nope}");
        kha(0, "validate").says("nope does not exist");
        kha(1, "validate --key ./cluster.yaml").says("could not be read");
    }

    @Test
    void theSystemsSshTakesOnlyAConfigurationThatTheUserNames() throws IOException {
        Files.writeString(folder.resolve("proxied"), "ProxyCommand nc %h %p");
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER + "ssh: {config: proxied}");
        kha(1, "validate").says("--system-ssh");
        kha(1, "validate --system-ssh").says("can run programs", "--ssh-config");
        kha(0, "validate --system-ssh --ssh-config ./proxied");
        assertEquals(
                "the system's ssh",
                new Login().ssh(Map.of("KHA_SYSTEM_SSH", "1")).toString());
        assertEquals(
                "ssh as root", new Login().ssh(Map.of("KHA_SYSTEM_SSH", "0")).toString());
    }

    @Test
    void anInventoryBecomesADefinition() {
        for (var kind : List.of("ini", "yaml")) {
            kha(0, "init --inventory ../kha-core/src/test/resources/inventories/" + kind + "/hosts -f ./" + kind)
                    .says("does not import these variables");
            assertEquals(3, Definition.read(folder.resolve(kind)).etcdMembers().size());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "255, 1, 10.244.0.0/16, 10.96.0.0/12",
        "1, 100, 172.20.0.0/14, 172.24.0.0/16",
        "256, 245, 10.240.0.0/14, 10.96.0.0/12",
        "1024, 1, 10.224.0.0/11, 10.96.0.0/12",
        "1024, 244, 100.96.0.0/11, 100.64.0.0/13"
    })
    void anInventoryGetsCidrsThatFitItsHosts(int workers, int network, String pods, String services)
            throws IOException {
        Files.writeString(
                folder.resolve("hosts"),
                IntStream.range(0, workers)
                        .mapToObj(i -> "w%d ansible_host=10.%d.%d.%d\n".formatted(i, network, i / 200, 1 + i % 200))
                        .collect(Collectors.joining("", "[masters]\nm ansible_host=10.0.0.1\n[workers]\n", "")));
        kha(0, "init --inventory ./hosts");
        var cluster = Definition.read(folder.resolve("cluster.yaml"));
        assertEquals(pods, cluster.network().podSubnet());
        assertEquals(services, cluster.serviceSubnet());
    }

    @Test
    void schemasArePrinted_andRealHostsAreNotSwitchedOff() throws IOException {
        assertTrue(kha(0, "schema").json().has("required"));
        assertFalse(kha(0, "schema --partial").json().has("required"));
        kha(1, "simulate --off 10.0.0.11").says("only for simulated hosts");
    }

    @Test
    void anApplyWaitsForALostHostAsLongAsItIsTold() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        fleet.failAlways(point -> point.kind() == Point.Kind.LEASE, Fault.lostBefore());
        kha(1, "apply --yes").says("waiting up to 120 s for a connection");
        kha(1, "apply --yes --reconnect-timeout 7").says("waiting up to 7 s for a connection");
        kha(1, "apply --yes --reconnect-timeout -1").says("must be 0 or more seconds");
        kha(1, "apply --yes --reconnect-timeout 10m").says("a number of seconds");
    }

    @Test
    void theConnectTimeoutIsANumberOfSecondsUpToADay() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        kha(1, "validate --connect-timeout 0").says("between 1 second and a day");
        kha(1, "validate --connect-timeout 2147484").says("between 1 second and a day");
        kha(1, "validate --connect-timeout 5s").says("a number of seconds");
    }

    @Test
    void etcdIsUnknownIfNoneOfItsHostsCanBeRead() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        fleet.failAlways(_ -> true, Fault.lostBefore());
        var report = kha(2, "verify").says("state UNKNOWN").out();
        assertFalse(report.contains("quorum") || report.contains("restore"), report);
    }

    @Test
    void validateReadsTheConfigurationOfTheSystemsSshAndRunsNothing() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        var match = "Match exec \"touch " + folder.resolve("ran") + "\"\n";
        Files.writeString(folder.resolve("right"), match + "ProxyCommand false\n");
        Files.writeString(folder.resolve("typo"), match + "ProxyComand false\n");
        kha(0, "validate --system-ssh -F ./right");
        kha(1, "validate --system-ssh -F ./typo").says("typo, line 2: ", "ProxyComand");
        assertFalse(Files.exists(folder.resolve("ran")));
    }

    @Test
    void aFullHeapIsToldInWords() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        fleet.failAlways(
                _ -> {
                    throw new OutOfMemoryError("Java heap space");
                },
                Fault.lostBefore());
        kha(1, "plan").says("has run out of memory", "KHA_JAVA_OPTS=-Xmx");
    }

    @Test
    void aBugOfKhaIsNotBlamedOnTheCall() throws IOException {
        var file = Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new BufferedReader(new StringReader("")),
                new ByteArrayInputStream(piped),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                window,
                Map.of(),
                (_, _) -> List.<SimulatedFleet>of().getFirst(),
                fleet.clock());

        assertEquals(1, Main.run(terminal, "status", "--json", "-f", file.toString()));

        var ran = new Ran(out.toString(UTF_8), err.toString(UTF_8));
        ran.says("java.util.NoSuchElementException", "\tat ", "\"unknown\"");
        assertFalse(ran.toString().contains("invalid-call"), ran::toString);
    }

    @Test
    void anUnknownSurvivorIsAnInvalidCall() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), ONE_MASTER);
        kha(1, "backup ./copy --survivor m9").says("error[invalid-call]", "no host \"m9\" in prod");
    }

    @Test
    void everyCommandHasHelpWithAnExampleAndCompletion() {
        var commands = kha(0, "--help")
                .out
                .replaceFirst("(?s).*Prepare:\n(.*?)\nExamples:.*", "$1")
                .lines()
                .filter(line -> line.matches("  \\w.*"))
                .map(line -> line.strip().replaceFirst(" .*", ""))
                .toList();
        assertEquals(Terminals.commandLine().getSubcommands().size(), commands.size());
        var completion = kha(0, "completion");
        for (var command : commands) {
            kha(0, command + " --help").says("Example", "kha " + command);
            completion.says("_picocli_kha_" + command.replace("-", ""));
        }
    }
}
