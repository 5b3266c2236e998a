package io.kha.internal.recipe.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kha.fixtures.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What files in sysctl.d come to is what the real systemd-sysctl makes of them, in a network of its own. */
@Tag("slow")
class SysctlFilesTest {
    private static final Path REAL = Path.of("/lib/systemd/systemd-sysctl");
    private static final int CASES = 60;
    private static final List<String> SETTINGS = List.of(
            "net/ipv4/ip_forward",
            "net/ipv4/conf/all/forwarding",
            "net/ipv4/conf/default/forwarding",
            "net/ipv4/conf/lo/forwarding",
            "net/ipv4/conf/default/rp_filter");
    private static final List<String> KEYS = List.of(
            "net.ipv4.ip_forward",
            "net/ipv4/ip_forward",
            "-net.ipv4.conf.all.forwarding",
            "net.ipv4.conf.default.forwarding",
            "net/ipv4/conf/default.forwarding",
            "net.ipv4.conf.*.forwarding",
            "- net.ipv4.conf.l?.forwarding",
            "net.ipv4.conf.*.rp_filter",
            "# net.ipv4.ip_forward",
            ";net.ipv4.ip_forward");
    private static final List<String> EXCLUDED =
            List.of("-net.ipv4.conf.default.forwarding", "-net/ipv4/conf/lo/forwarding");

    @TempDir
    Path folder;

    @Test
    void theRealOneSetsTheSame() throws Exception {
        Needs.program(REAL.toString()); // on no path, so it is named in full
        assumeTrue(run("true").isPresent(), "this user may not make namespaces");
        for (var before : List.of("0", "1")) {
            var random = new Random(before.hashCode());
            var cases = Files.createDirectory(folder.resolve(before));
            var expected = new ArrayList<String>();
            var texts = new ArrayList<Map<String, String>>();
            for (int i = 0; i < CASES; i++) {
                var files = files(random);
                write(cases.resolve(Integer.toString(i)), files);
                var kernel = new TreeMap<String, String>();
                SETTINGS.forEach(s -> kernel.put(s, s.endsWith("rp_filter") ? "0" : before));
                new SysctlFiles(files).apply(kernel);
                expected.add(String.join("", SETTINGS.stream().map(kernel::get).toList()));
                texts.add(files);
            }
            var script = script(before, String.join(" ", SETTINGS));
            var said = run("sh", "-c", script, "sh", cases.toString(), REAL.toString())
                    .orElseThrow()
                    .lines()
                    .toList();
            assertEquals(CASES, said.size());
            for (int i = 0; i < CASES; i++) {
                assertEquals(said.get(i), expected.get(i), texts.get(i)::toString);
            }
        }
    }

    private static String script(String before, String settings) {
        return """
                set -eu
                cd "$1"
                for c in $(ls | sort -n); do
                    for d in etc run usr/lib; do mkdir -p /$d/sysctl.d; mount --bind $c/$d /$d/sysctl.d; done
                    for k in all/forwarding default/forwarding lo/forwarding; do echo %s >/proc/sys/net/ipv4/conf/$k; done
                    echo 0 >/proc/sys/net/ipv4/conf/default/rp_filter
                    "$2" 2>/dev/null || true
                    (cd /proc/sys; cat %s) | tr -d '\\n'
                    echo
                    for d in etc run usr/lib; do umount /$d/sysctl.d; done
                done
                """.formatted(before, settings);
    }

    private static Map<String, String> files(Random random) {
        var files = new TreeMap<String, String>();
        for (var folder : List.of("/etc", "/run", "/usr/lib")) {
            for (var name : List.of("10-a.conf", "90-kha.conf", "99-b.conf", "zz.conf", "c.txt")) {
                if (random.nextInt(3) > 0) {
                    continue;
                }
                var text = new StringBuilder();
                for (int n = random.nextInt(4); n > 0; n--) {
                    text.append(" ".repeat(random.nextInt(2)))
                            .append(
                                    random.nextInt(6) == 0
                                            ? EXCLUDED.get(random.nextInt(EXCLUDED.size()))
                                            : KEYS.get(random.nextInt(KEYS.size()))
                                                    + (random.nextBoolean() ? " = " : "=")
                                                    + random.nextInt(2))
                            .append(random.nextInt(5) == 0 ? " \n\n" : "\n");
                }
                files.put(folder + "/sysctl.d/" + name, text.toString());
            }
        }
        return files;
    }

    private static void write(Path place, Map<String, String> files) throws IOException {
        for (var folder : List.of("etc", "run", "usr/lib")) {
            Files.createDirectories(place.resolve(folder));
        }
        for (var file : files.entrySet()) {
            Files.writeString(place.resolve(file.getKey().substring(1).replace("/sysctl.d/", "/")), file.getValue());
        }
    }

    /** What a command prints in namespaces of its own; empty when it fails. */
    private static java.util.Optional<String> run(String... command) throws IOException, InterruptedException {
        var argv = new ArrayList<>(List.of("unshare", "--net", "--mount"));
        argv.addAll(List.of(command));
        var process = new ProcessBuilder(argv)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var said = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? java.util.Optional.of(said) : java.util.Optional.empty();
    }
}
