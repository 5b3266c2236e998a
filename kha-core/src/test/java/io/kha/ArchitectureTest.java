package io.kha;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.*;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What holds for all of the code. */
class ArchitectureTest {
    private static final Set<String> EXPORTED = Set.of("io.kha", "io.kha.step", "io.kha.transport", "io.kha.testing");
    private static final Pattern THROWING = Pattern.compile(
            "\\.(as(String|Text|Int|Long|Double|Boolean)|(string|text|int|long|double|bigInteger)Value)\\(\\)|\\.findValuesAsString");
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.kha");

    /** Documented calls of these start internal code that takes their own types, so their references may lead back to them. */
    private static final Set<String> FACADES = Set.of(
            "io.kha.Cluster$Builder",
            "io.kha.JsonDocument",
            "io.kha.testing.SimulatedFleet",
            "io.kha.testing.SimulatedHost");

    private static final ClassGraph GRAPH = new ClassGraph(Path.of("target/classes"), FACADES);

    @Test
    void noCycleSpansTwoPackages() {
        assertEquals(
                List.of(), GRAPH.cyclesAcrossPackages(), "move a method to its caller, or pass it only what it needs");
    }

    @Test
    void aCycleIsShownWithItsClasses() {
        var cycles = new ClassGraph(Path.of("target/classes"), Set.of()).cyclesAcrossPackages();
        assertTrue(
                cycles.contains("io.kha.JsonDocument -> io.kha.internal.document.ResultJson -> io.kha.JsonDocument"),
                cycles::toString);
    }

    @Test
    void valuesDoNotRenderDownloadOrReachTheRecipe() {
        assertEquals(List.of(), pathsOfValues(GRAPH, "download|recipe|engine|operations"));
        // Reading and saving a plan checks and digests the definition, for which the renderers name paths and flags.
        assertEquals(List.of(), pathsOfValues(GRAPH.without("io.kha.Plan"), "render"));
    }

    /** How settings, results and the types of steps reach these internal packages. A bundle is an open file, and no value. */
    private static List<String> pathsOfValues(ClassGraph graph, String packages) {
        var goal =
                Pattern.compile("io\\.kha\\.internal\\.(" + packages + ")\\..*").asMatchPredicate();
        return CLASSES.stream()
                .filter(type -> type.isTopLevelClass() && EXPORTED.contains(type.getPackageName()))
                .filter(type -> type.isAssignableTo(Setting.class)
                        || (type.isAssignableTo(JsonDocument.class) && !type.isEquivalentTo(Bundle.class))
                        || type.getPackageName().equals("io.kha.step"))
                .flatMap(type -> graph.shortestPath(type.getName(), goal).stream())
                .sorted()
                .toList();
    }

    @Test
    void signaturesNameOnlyTheJdkAndWhatIsExported() {
        var strange = new TreeSet<String>();
        for (var type : CLASSES) {
            if (!EXPORTED.contains(type.getPackageName()) || !visible(type)) {
                continue;
            }
            type.getInterfaces().forEach(i -> check(type.getName(), i, strange));
            type.getSuperclass().ifPresent(s -> check(type.getName(), s, strange));
            for (var member : type.getMembers()) {
                if (shown(member)) {
                    types(member).forEach(t -> check(member.getFullName(), t, strange));
                }
            }
        }
        assertEquals(Set.of(), strange);
    }

    private static boolean visible(JavaClass type) {
        return type.getModifiers().contains(JavaModifier.PUBLIC)
                && type.getEnclosingClass().map(ArchitectureTest::visible).orElse(true);
    }

    private static boolean shown(JavaMember member) {
        return (member.getModifiers().contains(JavaModifier.PUBLIC)
                        || member.getModifiers().contains(JavaModifier.PROTECTED))
                && !member.getModifiers().contains(JavaModifier.SYNTHETIC);
    }

    private static List<JavaType> types(JavaMember member) {
        var types = new ArrayList<JavaType>();
        if (member instanceof com.tngtech.archunit.core.domain.JavaCodeUnit unit) {
            types.add(unit.getReturnType());
            types.addAll(unit.getParameterTypes());
            types.addAll(unit.getExceptionTypes());
        } else if (member instanceof com.tngtech.archunit.core.domain.JavaField field) {
            types.add(field.getType());
        }
        return types;
    }

    private static void check(String where, JavaType type, Set<String> strange) {
        for (var raw : type.getAllInvolvedRawTypes()) {
            var base = raw.getBaseComponentType();
            if (!base.isPrimitive()
                    && !base.getPackageName().startsWith("java.")
                    && !(EXPORTED.contains(base.getPackageName()) && visible(base))) {
                strange.add(where + ": " + base.getName());
            }
        }
    }

    @Test
    void onlyKhaAndTransportsHaveThreads() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("io.kha.internal.util.DaemonThreads")
                .and()
                .doNotHaveFullyQualifiedName("io.kha.internal.drill.Users") // they use the API while kha waits
                .and()
                .doNotHaveFullyQualifiedName(
                        "io.kha.internal.progress.Screen") // it leaves the terminal in order when the program is ended
                .and()
                .haveNameNotMatching("io\\.kha\\.(Calls|Run)") // Kha.start gives an apply a thread of its own
                .and()
                .resideOutsideOfPackage("io.kha.internal.shell..")
                .should()
                .callConstructorWhere(DescribedPredicate.describe(
                        "it makes a thread", call -> call.getTargetOwner().isAssignableTo(Thread.class)))
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.util\\.concurrent\\.(Executors|ForkJoin.*|CompletableFuture|.*PoolExecutor)")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.util\\.Timer.*")
                .check(CLASSES);
    }

    @Test
    void nothingIsPrintedNorReadFromTheEnvironment() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("io.kha.Progress")
                .should()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .check(CLASSES);
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("io.kha.internal.progress.Screen") // TERM, for who asks for a terminal
                .and()
                .doNotHaveFullyQualifiedName("io.kha.internal.definition.Environment") // what a definition names
                .and()
                .doNotHaveFullyQualifiedName("io.kha.internal.util.Home") // for a path that begins with ~
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "it looks around",
                        call -> call.getTargetOwner().isEquivalentTo(System.class)
                                && Set.of("getenv", "getProperty", "getProperties", "exit", "setProperty")
                                        .contains(call.getName())))
                .orShould()
                .dependOnClassesThat()
                .resideInAnyPackage("java.util.logging..")
                .check(CLASSES);
    }

    @Test
    void stepsDoNoInputOrOutput() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.kha.internal.recipe..",
                        "io.kha.internal.render..",
                        "io.kha.step..",
                        "io.kha.internal.objects..",
                        "io.kha.internal.step..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.net..",
                        "java.nio.channels..",
                        "io.kha.internal.engine..",
                        "io.kha.internal.inventory..",
                        "io.kha.internal.operations..",
                        "io.kha.internal.simulation..",
                        "io.kha.testing..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.nio\\.file\\.Files|java\\.io\\.File.*|java\\.time\\.Clock")
                .orShould()
                .callMethodWhere(DescribedPredicate.describe(
                        "it looks at a clock",
                        call -> call.getName().equals("now")
                                        && call.getTargetOwner()
                                                .getPackageName()
                                                .equals("java.time")
                                || call.getName().equals("currentTimeMillis")
                                || call.getName().equals("nanoTime")))
                .check(CLASSES);
    }

    @Test
    void jsonIsReadWithAccessorsThatDoNotThrow() {
        noClasses()
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it is an accessor of JsonNode without a default",
                        access -> access.getTargetOwner().isAssignableTo(JsonNode.class)
                                && THROWING.matcher(access.getTarget().getFullName())
                                        .find()))
                .because("other programs' JSON may have any type anywhere: give a default, or use JsonTrees")
                .check(CLASSES);
    }

    @Test
    void nothingStaticChanges() {
        noFields()
                .that()
                .areStatic()
                .and()
                .areNotFinal()
                .and()
                .doNotHaveModifier(JavaModifier.SYNTHETIC)
                .should()
                .haveNameMatching(".*")
                .allowEmptyShould(true)
                .check(CLASSES);
    }
}
