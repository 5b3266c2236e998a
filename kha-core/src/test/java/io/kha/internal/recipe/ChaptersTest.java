package io.kha.internal.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The recipe's packages have an order, and each uses only those before it. So they form no circle. */
class ChaptersTest {
    private static final Path FOLDER = Path.of("src/main/java/io/kha/internal/recipe");
    /** The sources are searched, because the compiler leaves no trace of a constant that it has copied. */
    private static final Pattern USE = Pattern.compile("io\\.kha\\.internal\\.recipe\\.(?:([a-z]+)\\.)?[A-Z]\\w*");

    /** From the ground floor up. The last is the package of the recipe itself. */
    static final List<String> ORDER = List.of(
            "base",
            "state",
            "workloads",
            "pki",
            "identity",
            "runtime",
            "etcdmember",
            "etcd",
            "host",
            "endpoint",
            "network",
            "node",
            "binaries",
            "kubeadm",
            "components",
            "certificates",
            "upgrade",
            "settings",
            "hardening",
            "foreign",
            "backup",
            "removal",
            "rotation",
            "restore",
            "addons",
            "diagnosis",
            "");

    private static Map<String, List<Path>> chapters() throws IOException {
        try (var files = Files.walk(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .collect(Collectors.groupingBy(
                            file -> FOLDER.relativize(file.getParent()).toString(), TreeMap::new, Collectors.toList()));
        }
    }

    @Test
    void everyChapterHasItsPlaceInTheOrder() throws IOException {
        assertEquals(new TreeSet<>(ORDER), chapters().keySet());
    }

    @Test
    void aChapterUsesOnlyThoseBelowIt() throws IOException {
        var upward = new TreeSet<String>();
        for (var chapter : chapters().entrySet()) {
            for (var file : chapter.getValue()) {
                USE.matcher(Files.readString(file))
                        .results()
                        .filter(use -> ORDER.indexOf(use.group(1) == null ? "" : use.group(1))
                                > ORDER.indexOf(chapter.getKey()))
                        .forEach(use -> upward.add(FOLDER.relativize(file) + " uses " + use.group()));
            }
        }
        assertEquals(Set.of(), upward, "move what both need into the lower chapter, or into base or state");
    }

    @Test
    void noChapterHasMoreThan30Files() throws IOException {
        var large = chapters();
        large.values().removeIf(files -> files.size() <= 30);
        assertEquals(Set.of(), large.keySet(), "split the chapter by its jobs");
    }
}
