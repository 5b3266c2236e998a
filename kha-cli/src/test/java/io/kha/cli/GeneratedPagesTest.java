package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.ErrorCode;
import io.kha.testing.SimulatedFleet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Checks the parts of the manual that follow from the code, and writes them with -Dkha.schema=write. */
class GeneratedPagesTest {
    private static final String WRITE = "bin/test GeneratedPagesTest -Dkha.schema=write";

    @Test
    void keys_areThoseOfTheSchema() throws IOException {
        var schema = new ObjectMapper().readTree(Definition.schema());
        var page = new KeysPage(schema).text();
        for (var description : schema.get("properties").findValuesAsString("description")) {
            assertTrue(
                    page.replace("\\|", "|")
                            .contains(
                                    Markdown.Described.of("a key", description).meaning()),
                    "the page lacks: " + description);
        }
        check("reference/keys.md", page);
    }

    @Test
    void keyWithoutDescription_fails() throws IOException {
        var schema = new ObjectMapper().readTree(Definition.schema());
        schema.withObject("/properties/dns/properties/replicas").remove("description");
        var page = new KeysPage(schema);
        assertTrue(assertThrows(AssertionError.class, page::text).getMessage().startsWith("dns.replicas has no"));
    }

    @Test
    void commands_areThoseOfTheCommandLine() throws IOException {
        check("reference/commands.md", new CommandsPage(Terminals.commandLine()).text());
    }

    @Test
    void errors_areThoseOfErrorCode() throws IOException {
        var source = Files.readString(Path.of("../kha-core/src/main/java/io/kha/ErrorCode.java"));
        var page = new StringBuilder("""
                # Error codes

                Every error and warning has one of these codes. A code keeps its name and meaning. Later versions may add codes, and give an error a more exact one. [The guide](../guides/java/embedding.md#handling-errors) shows how a program uses them.

                | code | a retry can help | meaning |
                |---|---|---|
                """);
        for (var code : ErrorCode.values()) {
            var constant = code.id().toUpperCase(Locale.ROOT).replace('-', '_');
            var comment = Pattern.compile("/\\*\\* (.*) \\*/\\s+public static final ErrorCode " + constant + " =")
                    .matcher(source);
            assertTrue(comment.find(), constant + " needs a comment of one line");
            page.append("| `" + code + "` | " + (code.retryable() ? "yes" : "no") + " | " + comment.group(1) + " |\n");
        }
        check("reference/errors.md", page.toString());
    }

    @Tag("slow")
    @Test
    void picture_showsARealPlan(@TempDir Path folder) throws IOException {
        var running = """
                name: prod
                kubernetes: 1.36.4
                masters: [{name: "master-[1:3]", address: "10.0.0.[11:13]"}]
                endpoint: {vip: 10.0.0.10}
                network: {flannel: 10.244.0.0/16}
                workers:
                  - {name: "worker-[1:2]", address: "10.0.0.[21:22]"}
                """;
        var wanted = running.replace("1.36.4", "1.37.3") + "  - {name: worker-3, address: 10.0.0.23}\n";
        var screen = new ByteArrayOutputStream();
        var terminal = Terminals.of(screen, SimulatedFleet.of(Definition.parse(wanted)));
        var file = Files.writeString(folder.resolve("cluster.yaml"), running);
        assertEquals(
                Main.DONE, Main.run(terminal, "apply", "--yes", "-f", file.toString()), () -> screen.toString(UTF_8));
        screen.reset();
        Files.writeString(file, wanted);
        assertEquals(Main.DIFFERS, Main.run(terminal, "plan", "-f", file.toString()), () -> screen.toString(UTF_8));
        check(
                "images/plan.svg",
                TerminalPicture.of(
                        "kha plan",
                        screen.toString(UTF_8)
                                .replace(" --file " + file, "")
                                .lines()
                                .filter(line -> !line.startsWith("Digest:")) // it changes with every script
                                .toList()));
    }

    private static void check(String name, String content) throws IOException {
        var file = Path.of("../docs", name);
        var text = "<!-- Do not edit. Written by " + WRITE + " -->\n" + content;
        if ("write".equals(System.getProperty("kha.schema"))) {
            Files.writeString(file, text);
        }
        assertIterableEquals(text.lines().toList(), Files.readAllLines(file), "docs/" + name + " is stale: " + WRITE);
    }
}
