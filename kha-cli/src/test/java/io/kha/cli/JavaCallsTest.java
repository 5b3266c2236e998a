package io.kha.cli;

import static io.kha.Wording.COMMAND;
import static io.kha.Wording.JAVA;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.Rotation;
import io.kha.internal.remedy.Remedy;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Who has only the command is not told to call Java. */
class JavaCallsTest {
    private static final Pattern TOKEN =
            Pattern.compile("(?s)/\\*.*?\\*/|//[^\n]*|\"{3}.*?\"{3}|'(?:\\\\.|[^'])'|\"((?:[^\"\\\\\n]|\\\\.)*+)\"");
    private static final Pattern CALL = Pattern.compile(
            "[\\w.]*\\.[a-z]\\w*\\(|\\w+\\(cluster|\\breset(Cluster|Hosts)|\\bplan(Host)?Reset|\\b(Kha|Plan|Ssh|Etcd)\\.\\w+| kha\\.[a-z]+\\b");

    /** What only a Java program can get to see, or can do. */
    private static final Set<String> FOR_JAVA = Set.of(
            "Application Application.named(",
            "Backup backup.encrypted(", // about a result that a program has dropped
            "Backup backup.unencrypted(",
            "ContentCodec Definition.toYaml(",
            "ContentCodec Map.of(",
            "ControllerRoll Kha.verify",
            "CopyCodec ConfigFile.file(",
            "Setting s.first(", // about a function in a program
            "Setting .second(",
            "Decision Decision.satisfied(",
            "Event Ssh.withoutHandover(", // names the option too
            "Get System.getenv(", // the command always passes its environment
            "InventoryReader DefinitionFiles.read(",
            "Kha planReset", // the names of calls in events
            "Kha planHostReset",
            "LostSettings s.first(",
            "MissingApi Kha.Builder",
            "MissingSteps Kha.Builder",
            "OutsideAuthority kha.requests",
            "Rollout Kha.verify",
            "SimulatedConnection Transport.cluster(");

    @Test
    void callsBecomeCommandsAndKeys() {
        var builder = Cluster.builder("prod")
                .kubernetes("1.36.2")
                .masters("10.0.0.11")
                .network(Cni.bridge("10.244.0.0/16"));
        var cluster = builder.build(COMMAND).with(c -> c.workers("10.0.0.12"));
        assertEquals(
                "run `kha rotate issue-new`",
                Remedy.ROTATE_STAGE.run(Rotation.ISSUE_NEW).text(cluster.wording()));
        assertEquals(
                "apply the plan of kha.planRotation(cluster, Rotation.ISSUE_NEW)",
                Remedy.ROTATE_STAGE.run(Rotation.ISSUE_NEW).text(builder.build().wording()));
        assertEquals("`kha reset w-1`", Remedy.RESET_HOST.in(cluster, "w-1"));
        assertEquals("`kha backup FILE --survivor m1`", Remedy.BACKUP_FROM.in(cluster, "m1"));
        assertEquals("`leaving`", Remedy.LEAVING.in(cluster));
        assertEquals("--absent w-1", Remedy.PLAN_WITHOUT.in(cluster, List.of("w-1")));
        var names = List.of("w-1", "w2.example.org");
        assertEquals("--absent w-1,w2.example.org", Remedy.RESTORE_WITHOUT.in(cluster, names));
        assertEquals(
                "planRestore(cluster, backup, Absent.hosts(\"w-1\", \"w2.example.org\"))",
                Remedy.RESTORE_WITHOUT.in(JAVA, names));
        assertEquals("`kubeadm: {ignorePreflight: [NumCPU]}`", Remedy.IGNORE_PREFLIGHT.in(cluster, "NumCPU"));
        assertEquals("--pin 10.0.0.1=SHA256:a+/b", Remedy.PIN.in(cluster, "10.0.0.1", "SHA256:a+/b"));
        assertEquals("in KHA_SSH_PASSPHRASE", Remedy.PASSPHRASE.in(cluster));
        assertEquals("`kha reset planReset %s`", Remedy.RESET_HOST.in(cluster, "planReset %s"));
    }

    @Test
    void plansAndOperationsNameOnlyCallsThatTheCommandLacks() throws IOException {
        var left = new TreeSet<String>();
        for (var module : List.of("core", "ssh", "k8s", "cli")) {
            try (var files = Files.walk(Path.of("../kha-" + module + "/src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var name = file.getFileName().toString().replace(".java", "");
                    TOKEN.matcher(Files.readString(file))
                            .results()
                            .map(token -> token.group(1))
                            .filter(text -> text != null && !text.contains("\\\\.") && !name.equals("Remedy"))
                            .flatMap(text -> CALL.matcher(text).results())
                            .forEach(call -> left.add(name + " " + call.group().strip()));
                }
            }
        }
        assertEquals(new TreeSet<>(FOR_JAVA), left, "name a call by a constant of Remedy");
    }

    @Test
    void commandFormsNameWhatExists() throws IOException {
        var keys = new HashSet<String>();
        addKeys(new ObjectMapper().readTree(Definition.schema()), keys);
        keys.add("failCgroupV1"); // a field of the kubelet
        var login = Files.readString(Path.of("src/main/java/io/kha/cli/Login.java"));
        var unknown = new TreeSet<String>();
        var options = help("restore") + help("bundle");
        for (var remedy : Remedy.values()) {
            var form = remedy.in(COMMAND, "X", "X", "X");
            assertFalse(CALL.matcher(form).find(), form);
            var command = found("\\bkha ([a-z-]+)", form);
            var known = command.isEmpty() ? options : help(command.getFirst());
            found("(--[a-z-]+)", form)
                    .forEach(option -> assertTrue(found("(--[a-z-]+)", known).contains(option), form));
            found("(KHA_\\w+)", form).forEach(variable -> assertTrue(login.contains('"' + variable + '"'), form));
            found("(?:^|[`{]|, |: \\{)([a-z]\\w*)(?=:|\\.[a-z]|`)", form).stream()
                    .filter(key -> !keys.contains(key))
                    .forEach(key -> unknown.add(key + " in " + form));
            found("`\\w+\\.(\\w+)`", form).stream()
                    .filter(key -> !keys.contains(key))
                    .forEach(key -> unknown.add(key + " in " + form));
        }
        assertEquals(Set.of(), unknown);
    }

    @Test
    void loginsNameOptions() {
        // Refused before a definition is read, so no host is contacted.
        var said = run("host-keys", "--file", "no-such-definition", "--key", "BEGIN PRIVATE KEY");
        assertTrue(said.contains("give the key in a file, with --key FILE"), said);
    }

    private static void addKeys(JsonNode schema, Set<String> keys) {
        schema.path("properties").propertyNames().forEach(keys::add);
        schema.forEach(part -> addKeys(part, keys));
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    private static String help(String command) {
        var help = run(command, "--help");
        assertTrue(help.startsWith("Usage: kha " + command + " "), command);
        return help;
    }

    private static String run(String... words) {
        var text = new ByteArrayOutputStream();
        var out = new PrintStream(text, true, UTF_8);
        Main.run(
                new Terminal(
                        new BufferedReader(new StringReader("")),
                        System.in,
                        out,
                        out,
                        Window.NONE,
                        Map.of(),
                        Login::ssh,
                        Clock.fixed(Instant.EPOCH, ZoneOffset.UTC)),
                words);
        return text.toString(UTF_8);
    }
}
