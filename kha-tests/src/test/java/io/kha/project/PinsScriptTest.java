package io.kha.project;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** bin/pins, with small tables in the forms of kubespray and kops. */
class PinsScriptTest {
    private static final String RUNC = "github.com/opencontainers/runc/releases/download/";
    private static final String KUBESPRAY = "kubespray/roles/kubespray_defaults/vars/main/checksums.yml";
    private static final String PINS = "# a comment\n" + line("1", "1.4.3");

    @TempDir
    Path folder;

    private static String line(String digit, String version) {
        return digit.repeat(64) + "  " + RUNC + "v" + version + "/runc.amd64\n";
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    @BeforeEach
    void sources() throws IOException {
        write("pins", PINS);
        write(KUBESPRAY, """
                runc_checksums:
                  amd64:
                    1.5.1: sha256:%s
                    1.4.10: sha256:%s
                    1.1.0: sha256:%s
                  ppc64le:
                    1.4.10: sha256:%1$s
                crun_checksums:
                  amd64:
                    1.4.10: sha256:%1$s
                """.formatted("3".repeat(64), "2".repeat(64), "4".repeat(64)));
        write("kops/pkg/assets/assetdata/runc.yaml", """
                filestores:
                - base: https://%s
                files:
                - name: v1.4.10/SHA512
                  sha256: 'Hash:'
                - name: v1.4.10/runc.amd64
                  sha256: %s
                - name: v1.1.0/runc.amd64
                  sha256: %s
                """.formatted(RUNC, "2".repeat(64), "4".repeat(64)));
    }

    private void pins(int exit, String words, String result, String... sources)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(List.of(Path.of("../bin/pins").toAbsolutePath().toString(), "--file", "pins"));
        command.addAll(List.of(sources));
        var process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(exit, process.waitFor(), said);
        assertTrue(said.contains(words), said);
        assertEquals(result, Files.readString(folder.resolve("pins")));
    }

    @Test
    void addsWhatTwoSourcesHave_andKeepsWhatNoneHas() throws IOException, InterruptedException {
        var two = PINS + line("2", "1.4.10");
        pins(0, "only one source has them:\n  runc 1.5.1\n", two, "kubespray", "kops");
        pins(0, "added 0 digests", two, "kubespray", "kops");
        write("third", line("3", "1.5.1").replace("  ", "  https://"));
        pins(0, "runc 1.4.10 1.5.1\n", two + line("3", "1.5.1"), "kubespray", "kops", "third");
    }

    @Test
    void writesNothingIfDigestsDiffer() throws IOException, InterruptedException {
        write("other", line("9", "1.4.10"));
        pins(1, "v1.4.10/runc.amd64 other", PINS, "kubespray", "kops", "other");
        write("other", line("9", "1.4.3"));
        write("same", line("9", "1.4.3"));
        pins(1, "v1.4.3/runc.amd64 the pins", PINS, "other", "same");
    }

    @Test
    void refusesWhatIsNoSecondSource() throws IOException, InterruptedException {
        pins(1, "usage", PINS, "kops");
        pins(1, "given twice", PINS, "kops", "./kops");
        write("twice", line("3", "1.6.0").repeat(2));
        pins(0, "added 0 digests", PINS, "kops", "twice");
        write("other", "nothing\n");
        pins(1, "has no digest", PINS, "kops", "other");
        write("other", line("x", "1.5.1"));
        pins(1, "have no SHA-256", PINS, "kops", "other");
    }
}
