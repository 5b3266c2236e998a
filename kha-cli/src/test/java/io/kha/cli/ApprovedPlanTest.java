package io.kha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Hosts;
import io.kha.testing.SimulatedFleet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan is approved by its digest, and applied with the output in a pipe. */
class ApprovedPlanTest {
    private static final String DEFINITION =
            "{name: prod, kubernetes: 1.36.2, masters: [10.0.0.11], network: {bridge: 10.244.0.0/16}}";

    private final SimulatedFleet fleet = SimulatedFleet.of(Hosts.range("10.0.0.11", 1));

    @TempDir
    private Path folder;

    private String kha(int exit, String... words) {
        var screen = new ByteArrayOutputStream();
        var file = Stream.of("-f", folder.resolve("cluster.yaml").toString());
        int code = Main.run(
                Terminals.of(screen, fleet),
                Stream.concat(Stream.of(words), file).toArray(String[]::new));
        var printed = screen.toString(UTF_8);
        assertEquals(exit, code, printed);
        return printed;
    }

    private static String digest(String printed) {
        var line = Pattern.compile("(?m)^Digest: +(\\w{64})$").matcher(printed);
        assertTrue(line.find(), printed);
        return line.group(1);
    }

    @Test
    void onlyTheApprovedPlanIsApplied() throws IOException {
        var file = Files.writeString(folder.resolve("cluster.yaml"), DEFINITION);
        var saved = folder.resolve("plan.json").toString();
        var shown = kha(Main.DIFFERS, "plan", "--out", saved);
        assertTrue(shown.contains("\nTakes:    about "), shown);

        assertTrue(kha(Main.FAILED, "apply", "--approve", "abc").contains("64 hexadecimal digits"));
        assertTrue(kha(Main.FAILED, "apply", saved, "--approve", "0".repeat(64), "--yes")
                .contains("stale-plan"));
        Files.writeString(file, DEFINITION.replace("1.36.2", "1.36.3"));
        assertTrue(kha(Main.FAILED, "apply", "--approve", digest(shown)).contains("not the approved plan"));
        assertEquals(List.of(), fleet.log());

        Files.writeString(file, DEFINITION);
        var applied = kha(Main.DONE, "apply", "--approve", digest(shown));
        assertTrue(applied.matches("(?s).*\\(1 of \\d+\\), about [^\n]* left\n.*"), applied);
        assertTrue(applied.matches("(?s).*\\((\\d+) of \\1\\)\n.*"), applied);
        assertFalse(applied.matches("(?s).*: [a-z-]+/[a-z-]+: .*"), applied);
    }

    @Test
    void aMalformedDigestIsRefusedBeforeTheDefinitionIsRead() {
        for (var digest : List.of("", "abc", "g".repeat(64))) {
            var printed = kha(Main.FAILED, "apply", "--approve", digest);
            assertTrue(printed.contains("--approve needs all 64 hexadecimal digits"), printed);
        }
    }

    @Test
    void aDigestAcceptsNoLosses() throws IOException {
        Files.writeString(folder.resolve("cluster.yaml"), DEFINITION);
        kha(Main.DONE, "apply", "--yes");
        var digest = digest(kha(Main.FAILED, "reset", "--cluster"));
        assertTrue(kha(Main.FAILED, "reset", "--cluster", "--approve", digest).contains("--confirm"));
        kha(Main.DONE, "reset", "--cluster", "--approve", digest, "--confirm", "prod");
    }
}
