package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.kha.Access;
import io.kha.Backup;
import io.kha.Definition;
import io.kha.Host;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.testing.SimulatedFleet;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Commands on simulated hosts that only a folder carries from one to the next. */
class KeptHostsTest {
    private static final String FILE = "simulated-hosts.json.gz";
    private static final String ONE_MASTER = """
            name: prod
            kubernetes: 1.36.4
            masters: [{name: m1, address: 10.0.0.11}]
            network: {bridge: 10.244.0.0/16}
            """;

    @TempDir
    private Path folder;

    private Path define(String text) throws IOException {
        return Files.writeString(folder.resolve("cluster.yaml"), text);
    }

    private void writeWeb(String volumes) throws IOException {
        Files.writeString(folder.resolve("web.yaml"), """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: default}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: web}], volumes: %s}
                """.formatted(volumes));
    }

    private SimulatedFleet fleet() {
        return SimulatedFleet.keptIn(folder, List.of(Host.of("10.0.0.11")));
    }

    private String kha(int exit, String line, String... says) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        var terminal = new Terminal(
                new BufferedReader(Reader.nullReader()),
                InputStream.nullInputStream(),
                out,
                out,
                Window.NONE,
                Map.of("KHA_SIMULATED", folder.toString(), "XDG_CACHE_HOME", folder.toString()),
                (_, _) -> fail("real hosts"),
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        int code = Main.run(
                terminal,
                Stream.of((line.contains(" -f ") ? line : line + " -f ./cluster.yaml").split(" "))
                        .map(word ->
                                word.startsWith("./") ? folder.resolve(word).toString() : word)
                        .toArray(String[]::new));
        var said = bytes.toString(UTF_8);
        assertEquals(exit, code, said);
        assertFalse(said.contains("\tat "), said);
        Stream.of(says).forEach(words -> assertTrue(said.contains(words), said));
        return said;
    }

    @Test
    void theSimulatedKubeconfigCanBeWrittenAgain_untilItHasARealCluster() throws IOException {
        define(ONE_MASTER);
        kha(0, "apply --yes --html ./apply.html");
        assertTrue(Files.readString(folder.resolve("apply.html")).contains("(simulated): <b>succeeded"));
        kha(0, "kubeconfig ./prod.conf");
        var file = folder.resolve("prod.conf");
        var first = Files.readString(file);
        kha(0, "kubeconfig ./prod.conf", "Wrote");
        var issued = "client-(certificate|key)-data: .*";
        assertEquals(first.replaceAll(issued, ""), Files.readString(file).replaceAll(issued, ""));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

        new Access(Secret.of(first)).writeTo(file); // as for real hosts
        var real = Files.readString(file);
        kha(1, "kubeconfig ./prod.conf", "must not replace");
        assertEquals(real, Files.readString(file));
    }

    @Test
    void aMistypedKubeletFieldStopsOnlyValidateAndApply() throws IOException {
        define(ONE_MASTER);
        kha(0, "apply --yes");
        define(ONE_MASTER + "kubeadm: {kubelet: {maxPods: \"30\"}}\n");
        for (var command : List.of("validate", "validate --untrusted ./.", "plan", "apply --yes")) {
            var said = kha(1, command, "error[invalid-definition]: the kubelet expects a whole number", "30 without");
            assertFalse(said.contains("warning[invalid-definition]: the kubelet"), said);
        }
        kha(2, "status", "works but differs from the definition", "1 of 1 nodes Ready");
        for (var command : List.of("history", "backup ./backup", "renew --yes")) {
            kha(0, command);
        }
        kha(0, "reset --cluster --confirm prod");
    }

    @Test
    void twoClustersStandSideBySide_evenWithTheSameNamesOfHosts() throws IOException {
        define(ONE_MASTER);
        kha(2, "plan", "The hosts are simulated");
        assertFalse(Files.exists(folder.resolve(FILE)));
        kha(0, "apply --yes", "No real host was changed");
        kha(2, "plan --simulated", "are gone now");
        kha(2, "plan --simulated-in ./other", "builds a new cluster");
        kha(1, "plan --simulated-in ./other --simulated", "one of the two");
        kha(1, "plan --simulated-in ./cluster.yaml", "need a directory");
        define(ONE_MASTER.replace("prod", "staging"));
        kha(1, "plan", "\"prod\"");
        define(ONE_MASTER.replace("prod", "staging").replace("10.0.0.", "10.0.1."));
        kha(0, "apply --yes");
        kha(0, "reset --cluster --confirm staging");
        kha(0, "adopt 10.0.0.11 -f ./found.yaml", "The hosts are simulated");
        kha(0, "plan -f ./found.yaml", "prod: no changes");
        kha(0, "host-keys -f ./none.yaml", "simulated (KHA_SIMULATED)");
        kha(1, "kubeconfig ./found.yaml", "must not replace");
    }

    @Test
    void lossesAreAcceptedByKind_inSavedPlansAndStages_butNeverAHost() throws IOException {
        writeWeb("[{name: cache, emptyDir: {}}]");
        var newer = ONE_MASTER + "workers: [10.0.0.21]\naddons: {install: [{name: web, manifests: web.yaml}]}\n";
        var older = newer.replace("1.36.4", "1.34.3");
        define(older + "system: {files: {/etc/note: {text: a}}}");
        kha(1, "apply --yes --accept-loss emptyDir", "\"emptyDir\" is not a kind of loss", "empty-dir, pod");
        kha(1, "apply --yes --accept-loss file,host", "\"host\" is a kind of loss that can never be accepted");
        assertFalse(Files.exists(folder.resolve(FILE)));
        kha(0, "apply --yes");

        define(older);
        kha(2, "plan --out ./plan.json");
        kha(1, "apply ./plan.json", "add --yes --accept-loss file.");
        kha(1, "apply ./plan.json --accept-loss file", "add --yes.");
        kha(1, "apply ./plan.json --yes --accept-loss pod", "add --accept-loss file.");
        kha(0, "apply ./plan.json --yes --accept-loss pod --accept-loss file");

        define(newer);
        kha(0, "apply --yes --accept-loss empty-dir", "1.35.", "the emptyDir data of 1 workload");
        kha(1, "reset 10.0.0.21 --yes --accept-loss empty-dir", "add --confirm prod: --accept-loss never covers");
    }

    @Test
    void aClusterOfKubeadmIsBuiltOnlyOnBareHosts_andHasNoTraceOfKha() throws IOException {
        kha(1, "simulate --kubeadm 10.0.0.11 --off 10.0.0.11", "cannot be combined");
        kha(1, "simulate --kubeadm 10.0.0.300", "10.0.0.300");
        kha(0, "simulate --kubeadm 10.0.0.11,10.0.0.21,10.0.0.11", "kha adopt 10.0.0.11");
        kha(1, "simulate --kubeadm 10.0.0.12,10.0.0.21", "ip-10-0-0-21 already belongs to a cluster");
        try (var fleet = fleet()) {
            assertEquals(2, fleet.hosts().size());
            for (var host : fleet.hosts()) {
                host.snapshot().keySet().stream()
                        .filter(path -> host.file(path).isFile() && !path.startsWith("/usr/"))
                        .map(path -> path + "\n" + host.text(path))
                        .forEach(file -> assertFalse(file.matches("(?s).*(?<![\\w+])kha[ ./-].*"), file));
            }
            var workloads = fleet.ask("GET", "/apis/apps/v1/daemonsets", "", "").body()
                    + fleet.ask("GET", "/apis/apps/v1/deployments", "", "").body();
            assertTrue(workloads.contains("flannel") && !workloads.contains("kha"), workloads);
            fleet.host("ip-10-0-0-21").write("/etc/hosts", "10.0.0.5 nas.example.org\n");
        }
        kha(1, "adopt 10.0.0.21 -f ./found.yaml", "is a worker", "10.0.0.11:6443");
        kha(0, "adopt 10.0.0.11 -f ./found.yaml", "warning[drift]: these settings of ip-10-0-0-21");
        var found = Files.readString(folder.resolve("found.yaml"));
        assertTrue(found.contains("BEGIN CERTIFICATE") && found.contains("/16 # kha leaves the CNI plugin"), found);
        kha(1, "adopt 10.0.0.11 -f ./found.yaml", "--file", "--edits");
    }

    @Test
    void theTutorialOnAdoptionRunsAsItIsWritten() throws IOException {
        var blocks = Example.in(Files.readString(Path.of("../docs/tutorial-adoption.md")));
        for (var block : blocks) {
            assertFalse(block.text().matches("(?s).*KHA_SIMULATED=(?!\\$PWD/).*"), "a cd would lose the hosts");
            switch (block.mark()) {
                case "console" ->
                    Stream.of(("\n" + block.text()).split("\n\\$ ", -1))
                            .filter(part -> part.startsWith("kha "))
                            .forEach(part -> type(part.lines().toList()));
                case "diff" -> {
                    var text = Files.readString(folder.resolve("cluster.yaml"));
                    var before = block.text().replaceAll("(?m)^\\+.*\n|^.", "");
                    assertTrue(text.contains(before), text);
                    define(text.replace(before, block.text().replaceAll("(?m)^-.*\n|^.", "")));
                }
                default -> assertEquals(Example.INLINE, block.mark());
            }
        }
        try (var fleet = fleet()) {
            assertTrue(fleet.host("ip-10-0-0-13")
                    .text("/etc/kubernetes/manifests/kube-apiserver.yaml")
                    .contains("--oidc-client-id=kubernetes"));
        }
    }

    /** Runs the first line, which has to print the others in their order. {@code ...} stands for any text. */
    private void type(List<String> lines) {
        var command = lines.getFirst()
                .substring("kha ".length())
                .replaceFirst("^apply$", "apply --yes")
                .replaceFirst("^kubeconfig ", "$0./");
        boolean degraded = lines.stream().anyMatch(line -> line.startsWith("DEGRADED"));
        var printed = kha(degraded ? Main.DIFFERS : Main.DONE, command)
                .replace(folder + "/./", "")
                .replaceAll("\\s+", " ");
        int at = 0;
        for (var part : String.join(" ", lines.subList(1, lines.size())).split("\\.{3}", -1)) {
            at = printed.indexOf(part.strip().replaceAll("\\s+", " "), at);
            assertTrue(at >= 0, () -> part + "\nis not in\n" + printed);
        }
    }

    @Test
    void aHostIsSwitchedOffAndOn_alsoALeavingOne() throws IOException {
        var pool = "pools: [{name: inner, ssh: {user: ops}, hosts: [10.0.0.21%s]}]\n";
        define(ONE_MASTER + pool.formatted(", 10.0.0.22"));
        kha(0, "apply --yes");
        kha(1, "simulate", "give --off");
        kha(1, "simulate --off m1 --simulated-in ./typo", "no simulated hosts in");
        kha(1, "simulate --off m1 --on m2", "error[invalid-call]", "no host \"m2\"");
        kha(0, "verify");
        kha(0, "simulate --off m1");
        kha(2, "verify", "no route to 10.0.0.11");
        kha(0, "simulate --on 10.0.0.11");
        kha(0, "verify");
        define(ONE_MASTER + pool.formatted("") + "leaving: [10.0.0.22]");
        kha(0, "simulate --off 10.0.0.22");
        kha(0, "apply --confirm prod", "neither drained nor reset", "a leaving host belongs to no pool");
    }

    @Test
    void aWaitThatTimesOutSaysWhatItWaitedFor() throws IOException {
        define(ONE_MASTER + "endpoint: nodeproxy");
        kha(1, "plan", "unknown value \"nodeproxy\"", "endpoint: nodeProxy");
        writeWeb("[], nodeSelector: {disk: none}");
        define(ONE_MASTER + "addons: {install: [{name: web, manifests: web.yaml}]}");
        kha(1, "apply --yes", "]: timed out: wait until Deployment default/web", "\nthe apply failed: ");
    }

    @Test
    void adviceForDeadHostsIsGivenOnce_andNamesThemAll() throws IOException {
        var text = """
                name: prod
                kubernetes: %s
                masters: [%s10.0.0.13]
                workers: [10.0.0.21]
                endpoint: nodeProxy
                network: {bridge: 10.244.0.0/16}
                """;
        var two = "10.0.0.11, 10.0.0.12, ";
        define(text.formatted("1.35.8", two));
        kha(0, "apply --yes");
        kha(0, "simulate --off 10.0.0.21");
        define(text.formatted("1.36.4", two));
        var said = kha(2, "verify", "next: make ip-10-0-0-21 reachable");
        assertFalse(said.contains("help: make"), said);
        assertTrue(said.lines().count() <= 22, said);
        kha(0, "apply --yes --absent 10.0.0.21", " not needed\nThe plan left out ip-10-0-0-21.");

        kha(0, "simulate --off 10.0.0.11,10.0.0.12 --on 10.0.0.21");
        kha(1, "plan", "2 problems", "the API is down", "make ip-10-0-0-11, ip-10-0-0-12 reachable");
        said = kha(2, "verify", "at least 1 of", "ip-10-0-0-13\n        move ", "to `leaving`", "hosts powered off");
        assertEquals(said.indexOf("kha backup"), said.lastIndexOf("kha backup"), said);
        kha(0, "backup ./backup --survivor 10.0.0.13");
        define(text.formatted("1.36.4", "") + "leaving: [10.0.0.11, 10.0.0.12]");
        kha(0, "restore ./backup --confirm prod");
        kha(0, "simulate --on 10.0.0.11,10.0.0.12");
        kha(2, "verify", "a second etcd cluster");
        kha(2, "plan", "wipes 2 hosts");
    }

    @Tag("slow")
    @Test
    void theAdviceForHostsThatAreAwayCanBeFollowed() throws IOException {
        kha(0, "init");
        var text =
                Files.readString(folder.resolve("cluster.yaml")).replaceFirst("kubernetes: .*", "kubernetes: 1.36.4");
        define(text);
        kha(0, "apply --yes");
        kha(0, "simulate --off 10.0.0.11");
        kha(1, "plan", "--absent ip-10-0-0-11");
        define(text.replace("1.36.4", "1.37.2"));
        var advice = kha(1, "plan", "an upgrade needs all masters, but ip-10-0-0-11 does not answer", "--absent");
        assertFalse(advice.contains("add all masters"), advice);
        kha(2, "apply --yes --absent ip-10-0-0-11", "all components keep running", "the rest is postponed");
        kha(2, "plan --absent ip-10-0-0-11", "no changes now, other work is postponed");

        text = text.replace("10.0.0.11", "10.0.0.14");
        define(text + "leaving: [10.0.0.11]");
        kha(0, "apply --confirm prod");
        kha(0, "simulate --on 10.0.0.11");
        kha(
                2,
                "verify",
                "works but differs",
                "ip-10-0-0-11 is leaving, but is still a node or has come back\n",
                "help: apply");
        kha(0, "apply --confirm prod");

        define(text);
        kha(0, "simulate --off 10.0.0.12,10.0.0.14");
        var said = kha(1, "plan", "--survivor ip-10-0-0-13", "move ip-10-0-0-14, ip-10-0-0-12 to `leaving`");
        assertFalse(said.contains("--absent"), said);
        kha(2, "verify", "\n  help: if more than half of etcd's members can come back");
        kha(0, "backup ./backup --survivor 10.0.0.13");
        define(text.replace("10.0.0.12", "10.0.0.15").replace("10.0.0.14", "10.0.0.16"));
        assertFalse(kha(0, "restore ./backup --confirm prod").contains("the only apiserver"));
        kha(0, "verify");
    }

    @Tag("slow")
    @Test
    void anUpgradeIsTakenBackAsTheManualSays() throws IOException {
        var text = ONE_MASTER + "workers: [10.0.0.21]\naddons: {install: [{name: web, manifests: web.yaml}]}";
        writeWeb("[]");
        define(text);
        kha(0, "apply --yes");
        define(text.replace("1.36.4", "1.37.2"));
        kha(0, "apply --yes", "compares the workloads default/web");
        kha(0, "backup ./before --snapshot " + kha(0, "snapshots").replaceFirst("(?s).*(m1:\\S+).*", "$1"));
        define(text);
        kha(1, "plan", "is to restore");
        kha(0, "restore ./before --confirm prod", "wipes 2 hosts");
        kha(0, "verify");
    }

    @Test
    void aRestoreThatLeavesAnEditSuggestsAnApply() throws IOException {
        define(ONE_MASTER);
        kha(0, "apply --yes");
        kha(0, "backup ./backup");
        define(ONE_MASTER + "system: {packages: [nfs-common]}");
        kha(0, "restore ./backup --confirm prod", "the restore skipped:\n  kha apply");
    }

    @Test
    void resultsSayThatTheyAreSimulated_andLoginsAreChecked() throws IOException {
        define(ONE_MASTER);
        var said = kha(2, "status --json");
        assertTrue(new ObjectMapper()
                .readTree(said.substring(said.indexOf('{')))
                .get("simulated")
                .booleanValue());
        kha(0, "metrics --no-plan", "kha_simulated{cluster=\"prod\"} 1");
        kha(1, "plan --ssh-config ./nothing", "nothing");
    }

    @Test
    void aSimulatedBackupNeverReachesRealHosts() throws IOException {
        define(ONE_MASTER);
        kha(0, "backup ./backup --simulated");
        var noDownloads = "programs: {apt: {uri: 'https://packages.example.org/k8s'}}";
        var cluster = Definition.parse(ONE_MASTER + noDownloads);
        try (var kha = Kha.over(_ -> fail("a host was asked"))) {
            var said = assertThrows(
                            KhaException.class, () -> kha.planRestore(cluster, Backup.at(folder.resolve("backup"))))
                    .getMessage();
            assertTrue(said.contains("made on simulated hosts"), said);
        }
    }

    @Test
    void aKubeconfigThatTheRealClusterWouldAcceptIsToldOf() throws IOException {
        define(ONE_MASTER);
        kha(0, "apply --yes");
        assertFalse(kha(0, "kubeconfig ./first").contains("real cluster"));
        try (var fleet = fleet()) {
            for (var name : List.of("ca.crt", "ca.key")) {
                Files.writeString(folder.resolve(name), fleet.host("m1").text("/etc/kubernetes/pki/" + name));
            }
        }
        define(ONE_MASTER + "pki: {clusterCa: {certificate: {file: ca.crt}, key: {file: ca.key}}}");
        kha(0, "kubeconfig ./second", "works on the real cluster too");
    }

    @Tag("slow")
    @Test
    void aClustersLife() throws IOException {
        kha(0, "init");
        var text = Files.readString(folder.resolve("cluster.yaml"));
        kha(2, "plan --out ./plan.json");
        kha(0, "apply ./plan.json --yes");
        kha(0, "backup ./backup");
        var maps = "/api/v1/namespaces/default/configmaps";
        try (var fleet = fleet()) {
            assertEquals(
                    201,
                    fleet.ask("POST", maps, "", "{apiVersion: v1, kind: ConfigMap, metadata: {name: later}}")
                            .status());
        }
        kha(0, "rehearse ./backup");
        for (var restore : List.of("./backup", "--undo")) {
            kha(0, "restore " + restore + " --confirm prod");
            try (var fleet = fleet()) {
                assertEquals(
                        restore.equals("--undo") ? 200 : 404,
                        fleet.ask("GET", maps + "/later", "", "").status());
            }
        }
        define(text.replace("10.0.0.22]", "10.0.0.22, w3.example.org]"));
        kha(0, "apply --yes");
        kha(0, "status", "6 of 6 nodes Ready");
        kha(0, "drill --yes");
        kha(0, "history --revision 1", "10.0.0.22");
        kha(0, "reset 10.0.0.21 --confirm prod");
        kha(0, "apply --yes");
        kha(0, "simulate --off 10.0.0.22");
        kha(2, "verify", "ip-10-0-0-22");
        kha(0, "reset --cluster --absent 10.0.0.22 --confirm prod");
        define(ONE_MASTER);
        kha(0, "apply --yes", "builds a new cluster");
        kha(0, "verify");
    }

    @Test
    void anApplyIsOnTheDiskWhenItReturns_andASecondCallIsRefused() throws IOException {
        var cluster = Definition.read(define(ONE_MASTER));
        var fleet = SimulatedFleet.keptIn(folder, cluster);
        try (var kha = Kha.over(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            kha(1, "apply --yes", "another call is using");
            Files.copy(
                    folder.resolve(FILE),
                    Files.createDirectory(folder.resolve("copy")).resolve(FILE));
        }
        assertThrows(
                IllegalStateException.class, () -> fleet.connect(cluster.hosts().getFirst()));
        kha(0, "plan --simulated-in ./copy", "no changes");
    }

    @Test
    void aDamagedFileAndThatOfAnotherBuildAreRefused_andStay() throws IOException {
        try (var fleet = fleet()) {
            fleet.hosts().getFirst().write("/etc/motd", "hello");
        }
        var file = folder.resolve(FILE);
        var whole = Files.readAllBytes(file);
        String text;
        try (var in = new GZIPInputStream(Files.newInputStream(file))) {
            text = new String(in.readAllBytes(), UTF_8);
        }
        var random = new Random(1);
        for (int i = 0; i < 40; i++) {
            var bytes = whole.clone();
            int at = 10 + random.nextInt(bytes.length - 10); // no checksum covers gzip's header
            bytes[at] = (byte) ~bytes[at];
            Files.write(file, i % 2 == 0 ? bytes : Arrays.copyOf(whole, at));
            isRefused("is damaged");
        }
        for (var other : List.of(
                "{}", text.replace("\"boots\"", "\"starts\""), text.replace("\"boots\"", "\"more\":1,\"boots\""))) {
            try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
                out.write(other.getBytes(UTF_8));
            }
            isRefused("another build");
        }
        Files.write(file, whole);
        try (var fleet = fleet()) {
            assertEquals("hello", fleet.hosts().getFirst().text("/etc/motd"));
        }
    }

    private void isRefused(String why) throws IOException {
        var before = Files.readAllBytes(folder.resolve(FILE));
        var said = assertThrows(KhaException.class, this::fleet).getMessage();
        assertTrue(said.contains(why) && said.contains("can change between kha builds"), said);
        assertArrayEquals(before, Files.readAllBytes(folder.resolve(FILE)));
    }
}
