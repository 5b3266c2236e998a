package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.k8s.KubernetesApi;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/reference/steps.md lists every step, and docs/reference/files.md every file that kha writes on hosts. Neither lists anything else. */
class ReferencePagesTest {
    private static final Path ROOT = Path.of("..");
    private static final String STATE = "/var/lib/kha/";

    /** A name in kha's folder on the hosts. The transport's shell scripts have that folder in {@code $S}. */
    private static final Pattern IN_STATE = Pattern.compile("(?:" + STATE + "|\\$S/)(\\w(?:[\\w.-]*[\\w-])?)");

    /** Only hosts that others have set up get these, and the sample has none. They count while a source names them. */
    private static final List<String> ON_ADOPTED = List.of(
            "/etc/dnf/dnf.conf",
            "/etc/yum.conf",
            "/etc/systemd/system/kubelet.service.d/05-installer.conf",
            "/etc/kubernetes/kha-proxy");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private static SampleOperations sample;

    @BeforeAll
    static void plan(@TempDir Path folder) throws IOException {
        sample = SampleOperations.in(folder);
    }

    @Test
    void thePageOfStepsHasEveryStepAndNoOther() throws IOException {
        var steps = new TreeMap<>(sample.steps);
        Stream.concat(
                        Recipe.standard(new KubernetesApi()).placements().stream()
                                .map(Placement::step),
                        Stream.of(KubernetesApi.smoke("nginx:1.29")))
                .forEach(step -> steps.put(step.id(), step.title()));
        compare(
                "docs/reference/steps.md",
                steps,
                (id, title) -> "| `" + id + "` | " + title + " | IN WHICH OPERATION |");
    }

    @Test
    void thePageOfFilesHasEveryFileAndNoOther() throws IOException {
        var files = new TreeMap<>(sample.files);
        namedInSources().forEach(files::putIfAbsent);
        compare(
                "docs/reference/files.md",
                files,
                (path, origin) ->
                        "| `" + path + "` | ON WHICH HOSTS | WHAT " + origin + " USES IT FOR | removed OR stays |");
    }

    /** Scripts write files that no plan shows. The values are the names of the sources. */
    private static Map<String, String> namedInSources() throws IOException {
        var named = new TreeMap<String, String>();
        for (var module : List.of("kha-core", "kha-k8s")) {
            try (var sources = Files.walk(ROOT.resolve(module + "/src/main"))) {
                for (var source : sources.filter(Files::isRegularFile)
                        .filter(path -> !path.toString().matches(".*/io/kha/(testing|internal/simulation)/.*"))
                        .toList()) {
                    var text = Files.readString(source);
                    ON_ADOPTED.stream()
                            .filter(text::contains)
                            .forEach(path -> named.putIfAbsent(path, String.valueOf(source.getFileName())));
                    // A script may spell a name as a pattern, such as ca.cr[t].
                    IN_STATE.matcher(text.replaceAll("\\[(\\w)]", "$1"))
                            .results()
                            .forEach(name ->
                                    named.putIfAbsent(STATE + name.group(1), String.valueOf(source.getFileName())));
                }
            }
        }
        return named;
    }

    private static void compare(String page, Map<String, String> found, BiFunction<String, String, String> row)
            throws IOException {
        var listed = listed(page);
        var edits = new ArrayList<String>();
        found.forEach((name, about) -> {
            if (listed.stream().noneMatch(entry -> covers(entry, name))) {
                edits.add("add the line: " + row.apply(name, about));
            }
        });
        listed.stream()
                .filter(entry -> found.keySet().stream().noneMatch(name -> covers(entry, name)))
                .forEach(entry -> edits.add(
                        "remove `" + entry + "`; if kha still has it, plan a case with it in SampleOperations"));
        assertTrue(edits.isEmpty(), () -> page + " is out of date:\n" + String.join("\n", edits) + "\n");
    }

    /** What the page's tables have in backticks in their first column. */
    private static List<String> listed(String page) throws IOException {
        return Files.readAllLines(ROOT.resolve(page)).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> CODE.matcher(line.split("\\|", -1)[1]).results())
                .map(code -> code.group(1))
                .toList();
    }

    /** A star stands for any part of one name. An entry that ends with a slash is a folder with all that it contains. */
    private static boolean covers(String entry, String name) {
        var pattern = Stream.of(entry.replaceFirst("/$", "").split("\\*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("[^/]*"));
        return name.matches(pattern + (entry.endsWith("/") ? "(/.*)?" : ""));
    }
}
