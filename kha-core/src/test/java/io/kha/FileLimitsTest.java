package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.TakesTurns;
import io.kha.internal.userfiles.ArmouredKey;
import io.kha.internal.userfiles.GivenFile;
import io.kha.internal.userfiles.GivenManifest;
import io.kha.internal.userfiles.GivenValues;
import io.kha.internal.userfiles.KeyExpiry;
import io.kha.internal.userfiles.SignedFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a heap of 256 MiB, the readers of users' files soon refuse what is too large, and take what is merely large. */
@Tag("slow")
class FileLimitsTest {
    @Test
    @TakesTurns
    void eachReaderEndsSoonInASmallHeap(@TempDir Path folder) throws Exception {
        var output = folder.resolve("output");
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path")
                                + File.pathSeparator
                                + System.getProperty("jdk.module.path", ""),
                        Cases.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(10, TimeUnit.MINUTES), Files.readString(output));
            assertEquals(0, process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    record Cases(Path top) {
        /** Of the processor, so that a busy machine changes little. */
        private static final Duration LONGEST = Duration.ofSeconds(20);

        private static final String OBJECT = "apiVersion: v1\nkind: A\nmetadata: {name: a}\ndata: ";

        public static void main(String[] args) throws IOException {
            var cases = new Cases(Path.of(args[0]));
            cases.inventories();
            cases.manifests();
            cases.others();
        }

        private void inventories() throws IOException {
            inventory(
                    "aliases and groups are expanded",
                    "g0: &g0 {hosts: {w1: }}\n"
                            + lines(
                                    25,
                                    i -> "g%d: &g%1$d {children: {a%1$d: *g%2$d, b%1$d: *g%2$d}}".formatted(i + 1, i)),
                    "");
            inventory("20000 hosts", lines(400, i -> "r" + i + "-[1:5000].example.org"), "");
            inventory("20000 hosts", "r[1:900]-[1:900]" + "x".repeat(250), "");
            inventory("ranges, aliases", "r[1:5000]-[1:5000]-[1:5000]", "");
            inventory("ranges, aliases", lines(400, i -> "[g" + i + "]\nw[1:5000]"), "");
            inventory(
                    "ranges, aliases",
                    "w[1:5000] " + lines(5000, i -> "v" + i + "=1").replace('\n', ' '),
                    "");
            inventory("groups are expanded", lines(10_000, i -> "[g" + i + ":children]\ng" + (i + 1)), "");
            inventory("100 errors", "a b\n".repeat(4_000_000), "");
            inventory("400000 keys and values; kha stopped at", "w1", "a: [" + "1,".repeat(1_400_000) + "]");
            inventory("groups are expanded", "w[1:5000]", "node_labels:\n" + lines(5000, i -> "  l" + i + ": a"));
            inventory("merge each other", "w1", "&a {<<: *a}");
            inventory(
                    "took 5000",
                    "[kube_node]\n" + lines(5000, i -> "w" + i + " ansible_user=ops"),
                    lines(20_000, i -> "v" + i + ": a"));
            inventory("took 1", "w1", "a: " + "x".repeat(15 << 20));
        }

        private void manifests() throws IOException {
            Function<Path, String> read =
                    folder -> "<" + GivenManifest.readAll(folder).trouble() + ">";
            expect("32 MiB together", copies(8, ".yaml", OBJECT + "x".repeat(20_000_000)), read);
            expect(
                    "the directory has more than 600000",
                    copies(30, ".yaml", OBJECT + "[" + "1,".repeat(310_000) + "]"),
                    read);
            expect("600000 keys", copies(1, ".yaml", OBJECT + "[\t" + "1,".repeat(8_000_000) + "]"), read);
            expect("200 levels", copies(1, ".yaml", OBJECT + "[".repeat(8_000_000) + "\t"), read);
            expect("600000 keys", copies(1, ".yaml", "---\n".repeat(8_000_000) + OBJECT), read);
            expect("<>", copies(30, ".yaml", OBJECT + "x".repeat(1 << 20)), read);
            // With one such arrow, Java takes two bytes for each character.
            var object = "---\n" + OBJECT + "\u2192" + "x".repeat(320_000) + "\n";
            expect("<>", copies(1, ".yaml", object.repeat(100)).resolve("0.yaml"), read);
        }

        private void others() throws IOException {
            Function<Path, String> values = folder ->
                    "<" + GivenValues.read(List.of(folder.resolve("0"))).trouble() + ">";
            expect("1 MiB", copies(1, "", "a: " + "x".repeat(2 << 20)), values);
            expect(
                    "aliases repeat",
                    copies(1, "", "a0: &a0 x\n" + lines(40, i -> "a%d: &a%1$d [*a%2$d, *a%2$d]".formatted(i + 1, i))),
                    values);
            expect("<>", copies(1, "", lines(70_000, i -> "k" + i + ": 1\n---")), values);
            expect(
                    "1 MiB",
                    Path.of("/dev/zero"),
                    endless -> GivenFile.read(endless).trouble());
            expect(
                    "empty",
                    copies(1, "", "-----BEGIN PGP PUBLIC KEY BLOCK-----\n".repeat(28_000))
                            .resolve("0"),
                    file -> KeyExpiry.of(ArmouredKey.of(GivenFile.read(file).bytes()))
                            .toString());
            Files.move(copies(300, ".crt", " ".repeat(1_000_000) + "-----BEGIN "), top.resolve("etcd"));
            expect(
                    "MiB together",
                    top,
                    folder -> SignedFolder.read(folder).troubles().toString());
            var within = Files.createDirectory(top.resolve("within"));
            Files.move(copies(3, ".crt", " ".repeat(1_000_000) + "-----BEGIN "), within.resolve("etcd"));
            expect("[]", within, folder -> SignedFolder.read(folder).troubles().toString());
        }

        private void inventory(String words, String hosts, String variables) throws IOException {
            var folder = copies(1, "", hosts);
            Files.writeString(
                    Files.createDirectory(folder.resolve("group_vars")).resolve("all.yml"), variables);
            expect(words, folder.resolve("0"), file -> {
                try {
                    return "took " + Inventory.read(file).hosts().size();
                } catch (InvalidClusterException e) {
                    return e.getMessage();
                }
            });
        }

        private Path copies(int count, String ending, String text) throws IOException {
            var folder = Files.createTempDirectory(top, "case");
            var first = Files.writeString(folder.resolve(0 + ending), text);
            for (int i = 1; i < count; i++) {
                Files.createSymbolicLink(folder.resolve(i + ending), first.getFileName());
            }
            return folder;
        }

        private static void expect(String words, Path path, Function<Path, String> reader) {
            var before = processorTime();
            var said = reader.apply(path);
            var took = processorTime().minus(before);
            assertTrue(said.contains(words), said);
            assertTrue(took.compareTo(LONGEST) < 0, took.toMillis() + " ms for " + words);
        }

        private static Duration processorTime() {
            return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
        }

        private static String lines(int count, IntFunction<String> line) {
            return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
        }
    }
}
