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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All internal packages have an order, and each uses only those before it. So they form no circle. */
class ChaptersTest {
    /** The chapters, from the ground floor up. The last is the package of the recipe itself. */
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
            "system",
            "endpoint",
            "network",
            "node",
            "binaries",
            "kubeadm",
            "components",
            "certificates",
            "upgrade",
            "settings",
            "drift",
            "hardening",
            "foreign",
            "backup",
            "removal",
            "rotation",
            "addons",
            "agents",
            "restore",
            "renewal",
            "diagnosis",
            "");

    private static final List<String> BELOW_THE_RECIPE = words(
            "util pki remedy nodes step objects handover userfiles model releases render checks definition ansible logs shell download inventory adoption document progress engine");
    private static final List<String> ABOVE_THE_RECIPE = words("bundle operations drill");
    private static final List<String> SIMULATION =
            words("base faults host objects etcd kubernetes kubeadm scripts transport folder");
    private static final List<String> K8S = words("json client objects application cluster");

    private static final List<String> PACKAGES = Stream.of(
                    below("io.kha.internal", BELOW_THE_RECIPE),
                    below("io.kha.internal.recipe", ORDER),
                    below("io.kha.internal", ABOVE_THE_RECIPE),
                    below("io.kha.internal.simulation", SIMULATION),
                    below("io.kha.k8s.internal", K8S))
            .flatMap(List::stream)
            .toList();

    /** The sources are searched, because the compiler leaves no trace of a constant that it has copied. */
    private static final Pattern USE = Pattern.compile("(io\\.kha(?:\\.k8s)?\\.internal(?:\\.[a-z]+)+)\\.[A-Z]\\w*");

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }

    private static List<String> below(String parent, List<String> names) {
        return names.stream()
                .map(name -> name.isEmpty() ? parent : parent + "." + name)
                .toList();
    }

    /** The sources of a module, by their packages. */
    private static Map<String, List<Path>> sources(String module) throws IOException {
        var folder = Path.of("..", module, "src/main/java");
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .collect(Collectors.groupingBy(
                            file -> folder.relativize(file.getParent())
                                    .toString()
                                    .replace('/', '.'),
                            TreeMap::new,
                            Collectors.toList()));
        }
    }

    private static Map<String, List<Path>> internalPackages() throws IOException {
        var all = sources("kha-core");
        all.putAll(sources("kha-k8s"));
        all.keySet().removeIf(name -> !name.contains(".internal"));
        return all;
    }

    private static Stream<String> used(Path file) throws IOException {
        return USE.matcher(Files.readString(file)).results().map(use -> use.group(1));
    }

    @Test
    void everyChapterHasItsPlaceInTheOrder() throws IOException {
        assertEquals(new TreeSet<>(PACKAGES), internalPackages().keySet());
    }

    @Test
    void aChapterUsesOnlyThoseBelowIt() throws IOException {
        var upward = new TreeSet<String>();
        for (var each : internalPackages().entrySet()) {
            for (var file : each.getValue()) {
                used(file)
                        .filter(name -> PACKAGES.indexOf(name) > PACKAGES.indexOf(each.getKey()))
                        .forEach(name -> upward.add(each.getKey() + "." + file.getFileName() + " uses " + name));
            }
        }
        assertEquals(
                Set.of(), upward, "move what both need into the lower package; among chapters, into base or state");
    }

    /** kha-k8s is no module, so the compiler does not hold it to what kha-core exports to it. */
    @Test
    void khaK8sUsesOnlyWhatIsExportedToIt() throws IOException {
        var used = new TreeSet<String>();
        for (var files : sources("kha-k8s").values()) {
            for (var file : files) {
                used(file).filter(name -> name.startsWith("io.kha.internal")).forEach(used::add);
            }
        }
        var exported = Pattern.compile("exports (\\S+) to[^;]*io\\.kha\\.k8s")
                .matcher(Files.readString(Path.of("src/main/java/module-info.java")))
                .results()
                .map(found -> found.group(1));
        assertEquals(exported.collect(Collectors.toSet()), used);
    }

    @Test
    void theGuideForContributorsListsThemInTheirOrder() throws IOException {
        var guide = Files.readString(Path.of("../docs/contributing/architecture.md"));
        var rows =
                Pattern.compile("(?m)^\\| `([a-z]+)` \\|").matcher(guide.substring(guide.indexOf("## The packages")));
        var chapters = ORDER.subList(0, ORDER.size() - 1);
        assertEquals(
                Stream.of(
                                BELOW_THE_RECIPE,
                                List.of("recipe"),
                                ABOVE_THE_RECIPE,
                                List.of("simulation"),
                                chapters,
                                SIMULATION,
                                K8S)
                        .flatMap(List::stream)
                        .toList(),
                rows.results().map(row -> row.group(1)).toList());
    }
}
