package io.kha.internal.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.step.StepId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Engine, inventory and recipe do not know each other. They meet in the operations above them, and share what is below them. */
class EngineFloorsTest {
    private static final Path SOURCES = Path.of("src/main/java/io/kha/internal");
    private static final Path SCRIPTS = Path.of("src/main/resources/io/kha/internal/render/scripts");

    /** The sources tell, because a compiled class does not show whose constants it has copied. */
    @ParameterizedTest
    @ValueSource(strings = {"engine", "inventory", "recipe", "step", "model", "render", "util"})
    void usesNoOtherOfThem(String name) throws IOException {
        var used = matches(name, "(?<=io\\.kha\\.internal\\.)\\w+");
        assertTrue(used.remove(name), "the package's own name is found");
        used.retainAll(List.of("engine", "inventory", "recipe", "operations"));
        assertEquals(Set.of(), used);
    }

    @Test
    void theEngineNamesNoStepAndNoScript() throws IOException {
        var names = matches("recipe", "\"[a-z-]+/[a-z-]+\"");
        Stream.of(StepId.values()).forEach(step -> names.add('"' + step.id() + '"'));
        for (var script : files(SCRIPTS, ".sh")) {
            names.add('"' + script.getFileName().toString().replace(".sh", "") + '"');
        }
        assertTrue(names.containsAll(List.of("\"host/facts\"", "\"reboot-if-needed\"")), "ids and scripts are found");
        names.retainAll(matches("engine", "\"[a-z/-]+\""));
        assertEquals(Set.of(), names);
    }

    private static Set<String> matches(String name, String regex) throws IOException {
        var found = new TreeSet<String>();
        for (var file : files(SOURCES.resolve(name), ".java")) {
            Pattern.compile(regex).matcher(Files.readString(file)).results().forEach(match -> found.add(match.group()));
        }
        return found;
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
