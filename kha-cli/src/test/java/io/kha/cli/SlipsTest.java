package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the command says about small mistakes. Every prompt is answered with "y". */
class SlipsTest {
    private static final String DEFINITION = """
            name: prod
            kubernetes: 1.36.4
            masters: [10.0.0.11]
            network: {bridge: 10.244.0.0/16}
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void define() throws IOException {
        define("");
    }

    private void define(String more) throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), DEFINITION + more);
    }

    private String kha(int exit, String line, String... says) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        var terminal = new Terminal(
                new BufferedReader(new StringReader("y\n")),
                InputStream.nullInputStream(),
                out,
                out,
                Window.NONE,
                Map.of("XDG_CACHE_HOME", folder.toString()),
                (_, _) -> fail("real hosts"),
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        var words = Stream.of(line.split(" ", -1))
                .map(word -> word.startsWith("./") ? folder.resolve(word).toString() : word);
        int code = Main.run(terminal, words.toArray(String[]::new));
        var said = bytes.toString(UTF_8);
        assertEquals(exit, code, said);
        Stream.of(says).forEach(part -> assertTrue(said.contains(part), said));
        return said;
    }

    @Test
    void aDefinitionAsAnArgumentIsPointedToItsOption() {
        kha(1, "plan cluster.yaml", "kha plan does not take the argument 'cluster.yaml'", "`--file cluster.yaml`");
        kha(1, "validate prod.yml --json", "\"kha validate does not take", "--file prod.yml");
        assertFalse(kha(1, "status m1", "does not take the argument 'm1'").contains("--file"));
        kha(1, "plan --dif", "Unknown option");
    }

    @Test
    void anUnknownCommandIsNamedWithTheNearestOne() {
        kha(1, "aply plan.json", "kha has no command 'aply'", "Did you mean: kha apply");
    }

    @Test
    void aMissingKubeconfigFileIsNotCalledLikeTheVariable() {
        kha(1, "kubeconfig", "Missing required parameter: 'OUTPUT_FILE'");
    }

    @Test
    void helpBeginsWithTheOptionsOfItsCommand() {
        var help = kha(0, "restore --help");
        var places = Stream.of("  --undo", " --yes  ", "SSH options:", " --user=", "Output options:", " --json ")
                .map(help::indexOf)
                .toList();
        assertFalse(places.contains(-1), help);
        assertEquals(places.stream().sorted().toList(), places, help);
    }

    @Test
    void aSavedPlanAsTheDefinitionIsOneError() {
        kha(2, "plan --simulated -f ./cluster.yaml --out ./plan.json");
        var said = kha(1, "apply --simulated -f ./plan.json", "this is a saved plan", "kha apply PLAN");
        assertEquals(1, said.lines().filter(it -> it.startsWith("error")).count(), said);
    }

    @Test
    void aRefusedAnswerSaysWhatWasExpected() {
        kha(1, "apply --simulated -f ./cluster.yaml", "the answer was not the whole word \"yes\"");
    }

    @Test
    void colonsStayInAMessage() throws IOException {
        define("maintenance: {hostUpdate: a/b}\n");
        kha(1, "validate -f ./cluster.yaml", "spaces and characters of \"._:-\", and begin");
    }

    @Test
    void aFlagThatCompetesWithASettingIsShownWithItsFile() throws IOException {
        define("""
                kubeadm:
                  extraArgs: {apiserver: {audit-policy-file: /etc/own.yaml}}
                  auditPolicy: |
                    {apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}
                """);
        kha(
                1,
                "validate -f ./cluster.yaml",
                "as --audit-policy-file, but kubeadm.extraArgs.apiserver already sets that flag to \"/etc/own.yaml\"");
    }
}
