package io.kha.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReaderLimitsTest {
    @TempDir
    Path folder;

    @Test
    void any_lines_are_read_back_in_any_encoding() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 60; i++) {
            var lines = random.ints(5, 1, 1 << (1 + i % 14))
                    .mapToObj(n -> "a" + "ä".repeat(n))
                    .toList();
            var charset = List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                    .get(i % 3);
            var text = (random.nextBoolean() || i % 3 > 0 ? "\ufeff" : "") + String.join("\n", lines);
            var read = new ArrayList<String>();
            SavedText.lines(
                    Files.writeString(folder.resolve("text"), text, charset),
                    1,
                    StandardCharsets.UTF_8,
                    (number, line) -> read.add(number - 1, line));
            assertEquals(lines, read);
        }
    }

    @Test
    @Tag("slow")
    void endless_files_are_refused_in_a_small_heap() throws Exception {
        var log = folder.resolve("log");
        var path = System.getProperty("java.class.path") + ":" + System.getProperty("jdk.module.path", "");
        var process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx256m",
                        "-cp",
                        path,
                        getClass().getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES));
            assertEquals(0, process.exitValue(), Files.readString(log));
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        var file = folder.resolve("file");
        var zero = Path.of("/dev/zero");
        refused("larger than", () -> LoginKey.in(zero).saved());
        refused("longer than", () -> ConfigLine.read(zero));
        refused("longer than", () -> KnownHosts.read(List.of(zero), "m1", 22));
        Files.writeString(file, "* ssh-ed25519 AAAAC3NzaC1lZDI1NTE5\n".repeat(800_000));
        refused("about one host", () -> KnownHosts.read(List.of(file), "m1", 22));
        refused("words and files", () -> ConfigLine.read(Files.writeString(file, "Host a\n".repeat(2_000_000))));
        for (int i = 0; i < 12; i++) {
            Files.writeString(folder.resolve("f" + i), "Include" + (" " + folder + "/f" + (i + 1)).repeat(10));
        }
        refused("words and files", () -> ConfigLine.read(folder.resolve("f0")));
        for (var jump : Map.of("%h.a", "by way of itself", "%h%h", "grows").entrySet()) {
            var login = new Settings("ops");
            login.config = ConfigLine.read(Files.writeString(file, "ProxyJump " + jump.getKey()));
            refused(
                    jump.getValue(),
                    () -> new ConfiguredLogins(login, _ -> Ssh.as("ops")).of(login, Host.of("m1"), Optional.empty()));
        }
    }

    private static void refused(String words, Callable<?> reader) {
        var said = assertThrows(Exception.class, reader::call).getMessage();
        assertTrue(said.contains(words), said);
    }
}
