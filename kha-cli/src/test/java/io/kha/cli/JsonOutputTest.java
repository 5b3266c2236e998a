package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.ErrorCode;
import io.kha.Hosts;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Op;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** With --json, every command prints exactly one document, however it ends. */
class JsonOutputTest {
    private static final ObjectMapper ONE = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Set<String> COMMANDS =
            new TreeSet<>(Terminals.commandLine().getSubcommands().keySet());
    private static final Set<String> WITHOUT_FILE = Set.of("schema", "completion", "version");
    private static final String DEFINITION =
            "{name: prod, kubernetes: 1.36.2, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}}";

    private final SimulatedFleet fleet = SimulatedFleet.of(Hosts.range("10.0.0.11", 1));
    private final Set<String> called = new TreeSet<>();

    @TempDir
    private Path folder;

    private JsonNode kha(int exit, String line, String... keys) throws IOException {
        var command = line.split(" ")[0];
        called.add(command);
        var file = WITHOUT_FILE.contains(command) || line.contains(" -f ") ? "" : " -f ./cluster.yaml";
        var words = Stream.of((line + file + " --json").split(" +"))
                .map(word -> word.startsWith("./") ? folder.resolve(word).toString() : word);
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(
                new BufferedReader(new StringReader("")),
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
                Window.NONE,
                Map.of(),
                (_, _) -> fleet,
                fleet.clock());
        assertEquals(exit, Main.run(terminal, words.toArray(String[]::new)), () -> line + ": " + out.toString(UTF_8));
        var json = ONE.readTree(out.toByteArray());
        Stream.of(keys).forEach(key -> assertFalse(json.at("/" + key).isMissingNode(), () -> line + ": " + json));
        return json;
    }

    private JsonNode fails(String line, String outcome, ErrorCode code) throws IOException {
        var json = kha(1, line, "retryable", "diagnostics/0/code");
        assertEquals(
                outcome + " " + code,
                json.path("outcome").asString() + " " + json.path("code").asString(),
                line);
        return json;
    }

    @Test
    void aWrongOptionOrAMissingFile() throws IOException {
        var arguments = Map.of(
                "backup",
                "./b",
                "diagnose",
                "./d",
                "kubeconfig",
                "./k",
                "rehearse",
                "./b",
                "rotate",
                "issue-new",
                "simulate",
                "--off m1 --simulated-in ./");
        for (var command : COMMANDS) {
            if (command.equals("completion")) { // picocli's own, which ignores options
                kha(0, "completion --wrong", "text");
            } else {
                fails(command + " --wrong", "error", ErrorCode.INVALID_CALL);
            }
            if (!WITHOUT_FILE.contains(command) && !command.equals("adopt")) { // adopt first needs a cluster
                var line = command + " " + arguments.getOrDefault(command, "") + " -f ./none/cluster.yaml";
                fails(line, "error", ErrorCode.LOCAL_IO);
            }
        }
        fails("upgrade", "error", ErrorCode.INVALID_CALL);
        kha(0, "version", "text");
        kha(0, "plan --help", "text");
    }

    @Test
    void thePageHasEveryCommandAndATrueExample() throws IOException {
        var page = Files.readString(Path.of("../docs/reference/json.md"));
        var listed = page.lines()
                .takeWhile(line -> !line.equals("## Remedies"))
                .filter(line -> line.matches("\\| `[a-z].*"))
                .flatMap(line ->
                        Stream.of(line.split("\\|")[1].replaceAll("[` ]", "").split(",")));
        assertEquals(List.copyOf(COMMANDS), listed.sorted().toList());
        assertEquals(
                ONE.readTree(page.split("```(json)?")[1]), kha(1, "history --backup ./b --encryption-key backup.key"));
    }

    @Test
    void everyCommandInTheLifeOfACluster() throws IOException {
        kha(0, "schema", "properties");
        kha(0, "completion", "text");
        kha(0, "init", "file", "problems");
        Files.writeString(folder.resolve("cluster.yaml"), "name: [");
        fails("validate", "error", ErrorCode.INVALID_DEFINITION);
        var unset = "{kubeadm: {encryptionKeys: [{env: KHA_UNSET}]}, " + DEFINITION.substring(1);
        Files.writeString(folder.resolve("cluster.yaml"), unset);
        kha(0, "validate", "outcome", "problems/0/code", "problems/0/line");
        Files.writeString(folder.resolve("cluster.yaml"), DEFINITION);
        kha(0, "validate --print", "definition");
        kha(0, "host-keys --simulated-in ./", "unknown");
        kha(0, "simulate --off 10.0.0.11 --simulated-in ./", "off/0", "on");
        fails("apply --simulated-in ./", "refused", ErrorCode.HOST_UNREACHABLE);
        kha(1, "plan --simulated-in ./", "problems/0/code");
        kha(0, "check", "healthy", "checks", "findings");
        kha(2, "plan", "format", "steps");
        fails("apply", "error", ErrorCode.CANCELLED);
        fleet.failAlways(point -> point.op() instanceof Op.Exec, Fault.exit(1, "broken"));
        kha(1, "apply --yes", "changes", "failure/said", "code");
        fleet.clearFailures();
        kha(0, "apply --yes", "outcome", "changes");
        kha(0, "verify", "health/state", "diagnostics");
        kha(0, "status", "hosts/0/name");
        kha(0, "metrics --no-plan", "samples/0/name");
        kha(0, "kubeconfig ./admin.conf", "file", "context", "problems");
        assertTrue(kha(0, "kubeconfig -").path("kubeconfig").asString().contains("clusters"));
        kha(0, "backup ./backup", "file", "snapshotBytes");
        kha(0, "rehearse ./backup", "passed", "seconds", "host", "taken", "ageSeconds");
        kha(0, "restore ./backup --confirm prod", "changes");
        kha(0, "snapshots", "0/name", "0/taken");
        kha(0, "history", "0/number");
        kha(0, "adopt 10.0.0.11 -f ./adopted.yaml", "file", "revision/needs");
        fails("adopt 10.0.0.11 -f ./none/adopted.yaml", "error", ErrorCode.LOCAL_IO);
        kha(0, "diagnose ./ticket.zip", "file", "missing", "findings");
        kha(0, "renew --yes", "changes");
        kha(0, "take-over --yes", "outcome");
        fails("rotate sideways", "error", ErrorCode.INVALID_CALL);
        fails("drill --yes", "error", ErrorCode.INVALID_CALL);
        kha(1, "bundle ./backup --check", "code");
        kha(0, "reset --cluster --confirm prod", "changes");
        assertEquals(COMMANDS, called);
    }

    @Test
    void anErrorAfterTheResultGivesOneDocumentWithBoth() throws IOException {
        var output = new Output("--json");
        output.set(new Outcome.Applied(3, 9).toMap());
        output.fail(new KhaException(ErrorCode.LOCAL_IO, "the disk is full"));
        var text = new StringBuilder();
        output.print(text::append);
        output.print(text::append);
        var json = ONE.readTree(text.toString());
        assertEquals("error 3", json.path("outcome").asString() + " " + json.path("changes"));
    }

    @Test
    @Tag("slow")
    void aSignalAtTheQuestion() throws Exception {
        var file = Files.writeString(folder.resolve("cluster.yaml"), DEFINITION);
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--class-path=" + System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "take-over",
                        "--json",
                        "--simulated-in=" + folder,
                        "--file=" + file)
                .start();
        assertTrue(process.errorReader(UTF_8).lines().anyMatch(line -> line.startsWith("Any other run")));
        process.toHandle().destroy(); // leaves its streams open
        assertEquals(
                "interrupted",
                ONE.readTree(process.getInputStream()).path("code").asString());
        assertEquals(143, process.waitFor());
    }

    @Test
    void aRefusedApplyHasThePositionsOfWarnings_andASavedPlanIsNotRetried() throws IOException {
        Files.writeString(
                folder.resolve("cluster.yaml"),
                "# one master\n{endpoint: {vip: 10.0.0.80}, " + DEFINITION.substring(1));
        fleet.hosts().forEach(fleet::crash);
        var all = fails("apply", "refused", ErrorCode.HOST_UNREACHABLE).path("diagnostics");
        var warning = all.findParents("where").stream()
                .filter(it -> it.path("where").asString().startsWith("endpoint"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(all));
        assertEquals(2, warning.path("line").asInt());
        assertTrue(warning.path("column").asInt() > 1, all::toString);
        assertTrue(warning.path("source").asString().endsWith("cluster.yaml"), all::toString);
        Files.writeString(folder.resolve("plan.json"), kha(1, "plan").toString());
        fails("apply ./plan.json", "refused", ErrorCode.STALE_PLAN);
    }
}
