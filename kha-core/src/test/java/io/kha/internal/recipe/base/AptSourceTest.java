package io.kha.internal.recipe.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources in the ways that people write them: kha finds two that disagree where the real apt does. */
class AptSourceTest {
    private static final int CASES = 40;
    private static final String LIST = "/etc/apt/sources.list";
    private static final List<String> URIS = List.of(
            "http://one.invalid/k8s/deb",
            "http://one.invalid/k8s/deb/",
            "HTTP://one.invalid/k8s/deb/",
            "http://two.invalid/k8s/deb/");
    private static final List<String> KEYS = List.of("", "/etc/a.gpg", "/etc/b.asc");

    @TempDir
    Path folder;

    @Test
    void theRealAptRefusesTheSame() throws Exception {
        Needs.program("apt-get");
        var random = new Random(7);
        int refused = 0;
        var keyThenNone = "deb [signed-by=/etc/a.gpg] http://one.invalid/ /\ndeb http://one.invalid/ /\n";
        var probe = apt(folder.resolve("probe"), new TreeMap<>(Map.of(LIST, keyThenNone)));
        boolean strict = probe.contains("Conflicting values");
        for (int i = 0; i < CASES; i++) {
            var files = new TreeMap<String, String>();
            if (random.nextInt(3) == 0) {
                files.put(LIST, line(random));
            }
            for (var name : List.of("a.list", "b.sources", "kubernetes.list")) {
                if (random.nextInt(3) > 0) {
                    files.put(LIST + ".d/" + name, name.endsWith("s") ? stanza(random) : line(random) + line(random));
                }
            }
            var said = apt(folder.resolve(Integer.toString(i)), files);
            var conflict = AptSource.conflict(strict ? files : withKeys(files));
            assertEquals(said.contains("Conflicting values"), conflict.isPresent(), files + said);
            refused += AptSource.conflict(files).isPresent() ? 1 : 0;
        }
        assertTrue(refused > 5 && refused < CASES - 5, "cases of both kinds: " + refused);
    }

    /** apt 3 compares only the entries that name a key. */
    private static SortedMap<String, String> withKeys(SortedMap<String, String> files) {
        var kept = new TreeMap<>(files);
        kept.values().removeIf(text -> text.contains("Types:") && !text.contains("Signed-By"));
        kept.replaceAll((name, text) -> name.endsWith(".list") ? text.replaceAll("(?m)^(?!.*signed-by).*", "") : text);
        return kept;
    }

    private static String any(Random random, List<String> words) {
        return words.get(random.nextInt(words.size()));
    }

    private static String line(Random random) {
        var key = any(random, KEYS);
        var blank = any(random, List.of(" ", "  ", "\t"));
        var options = key.isEmpty()
                ? any(random, List.of("", "[arch=amd64]" + blank))
                : any(
                                random,
                                List.of(
                                        "[signed-by=" + key + "]",
                                        "[ arch=amd64  signed-by=" + key + " ]",
                                        "[signed-by=\"" + key + "\"]"))
                        + blank;
        return any(random, List.of("", "  ", "# "))
                + any(random, List.of("deb", "deb", "deb-src"))
                + blank
                + options
                + any(random, URIS)
                + blank
                + any(random, List.of("/", "/", "./", "stable main"))
                + any(random, List.of("\n", " # note\n", "\r\n"));
    }

    private static String stanza(Random random) {
        var key = any(random, KEYS);
        return any(random, List.of("", "# Kubernetes\n", "\n")) + "Types: " + any(random, List.of("deb", "deb deb-src"))
                + any(random, List.of("\nURIs: ", "\nuris:\n ")) + any(random, URIS) + "\nSuites: /\n"
                + any(random, List.of("", "Enabled: no\n", "Enabled: yes\n"))
                + (key.isEmpty() ? "" : "Signed-By: " + key + "\n");
    }

    /** What apt says of these files. */
    private static String apt(Path place, SortedMap<String, String> files) throws IOException, InterruptedException {
        Files.createDirectories(place.resolve("sources.list.d"));
        Files.createDirectories(place.resolve("lists/partial"));
        for (var file : files.entrySet()) {
            Files.writeString(place.resolve(file.getKey().substring("/etc/apt/".length())), file.getValue());
        }
        var apt = new ProcessBuilder(
                        "apt-get",
                        "-o",
                        "Dir::Etc::sourcelist=" + place.resolve("sources.list"),
                        "-o",
                        "Dir::Etc::sourceparts=" + place.resolve("sources.list.d"),
                        "-o",
                        "Dir::State::lists=" + place.resolve("lists"),
                        "update",
                        "--print-uris")
                .redirectErrorStream(true);
        apt.environment().put("LC_ALL", "C");
        var process = apt.start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
