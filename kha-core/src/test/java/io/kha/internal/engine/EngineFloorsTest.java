package io.kha.internal.engine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Engine, inventory and recipe do not know each other. They meet in the operations above them, and share what is below them. */
class EngineFloorsTest {
    private static final String OPERATIONS = "io.kha.internal.operations..";
    private static final String ENGINE = "io.kha.internal.engine..";
    private static final String INVENTORY = "io.kha.internal.inventory..";
    private static final String RECIPE = "io.kha.internal.recipe..";
    private static final Path SOURCES = Path.of("src/main/java/io/kha/internal");
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.kha.internal");

    private static void doesNotUse(String user, String... others) {
        noClasses()
                .that()
                .resideInAPackage(user)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others)
                .check(CLASSES);
    }

    @Test
    void engineInventoryAndRecipeUseNeitherEachOtherNorTheOperations() {
        doesNotUse(ENGINE, OPERATIONS, INVENTORY, RECIPE);
        doesNotUse(INVENTORY, OPERATIONS, ENGINE, RECIPE);
        doesNotUse(RECIPE, OPERATIONS, ENGINE, INVENTORY);
    }

    @Test
    void whatTheyShareUsesNoneOfThem() {
        for (var below : List.of("step", "model", "render", "util")) {
            doesNotUse("io.kha.internal." + below + "..", OPERATIONS, ENGINE, INVENTORY, RECIPE);
        }
    }

    /** The sources tell, because a compiled class does not show whose constants it has copied. */
    @Test
    void theEngineNamesNothingOfTheRecipe() throws IOException {
        var engine = SOURCES.resolve("engine");
        assertEquals(Set.of(), matches(engine, "io\\.kha\\.internal\\.recipe[\\w.]*"));

        var names = matches(SOURCES.resolve("recipe"), "\"[a-z-]+/[a-z-]+\"");
        for (var script : files(Path.of("src/main/resources"), ".sh")) {
            names.add('"' + script.getFileName().toString().replace(".sh", "") + '"');
        }
        assertTrue(
                names.containsAll(List.of("\"host/facts\"", "\"reboot-if-needed\"")), "step ids and scripts are found");
        names.retainAll(matches(engine, "\"[a-z/-]+\""));
        assertEquals(Set.of(), names);
    }

    private static Set<String> matches(Path folder, String regex) throws IOException {
        var found = new TreeSet<String>();
        for (var file : files(folder, ".java")) {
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
