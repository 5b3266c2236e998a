package io.kha.internal.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Rotation;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Matches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Main code knows kha's steps only by {@link StepId}, and asks for traits where it would otherwise guess from an id. */
class StepIdsTest {
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/\\*|\\*|//).*$");
    private static final Pattern LITERAL = Pattern.compile("\"([a-z0-9-]+/[a-z0-9-]+)\"");
    private static final Pattern GUESS = Pattern.compile(
            "(\\b(step|planned|placement|check)(\\(\\))?\\.id\\(\\)|\\.check\\(\\)|(?<![.\\w])id\\(\\))\\s*(\\.|::)(startsWith|endsWith|matches|contains|split|indexOf)\\b");

    /** The sources without their comments, by their paths. */
    private static Map<Path, String> sources() throws IOException {
        var all = new TreeMap<Path, String>();
        for (var module : List.of("kha-core", "kha-k8s", "kha-ssh", "kha-cli")) {
            try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    all.put(file, COMMENT.matcher(Files.readString(file)).replaceAll(""));
                }
            }
        }
        return all;
    }

    @Test
    void noIdIsALiteralOutsideItsType() throws IOException {
        var ids = new HashSet<String>();
        for (var step : StepId.values()) {
            ids.add(step.id());
            Stream.of(Rotation.values()).map(step::in).forEach(ids::add);
        }
        var found = new TreeSet<String>();
        sources()
                .forEach((file, text) -> LITERAL.matcher(text)
                        .results()
                        .filter(literal -> ids.contains(literal.group(1)) && !file.endsWith("StepId.java"))
                        .forEach(literal -> found.add(file.getFileName() + " has " + literal.group())));
        assertEquals(Set.of(), found, "use the constant of StepId");
    }

    @Test
    void nothingTakesAnIdApart() throws IOException {
        var found = new TreeSet<String>();
        sources()
                .forEach((file, text) -> GUESS.matcher(text)
                        .results()
                        .forEach(_ -> found.add(file.getFileName().toString())));
        // The id of a release's file is no step's.
        assertEquals(Set.of("ReleaseFile.java"), found, "give the step a Trait");
    }

    @Test
    void everyStepOfTheStandardRecipeHasAConstant() {
        StandardRecipe.placements(null).stream()
                .map(placement -> placement.step().id())
                .forEach(id -> assertTrue(StepId.of(id).isPresent(), id));
    }

    @Test
    void noSecondListDeclaresSteps() throws IOException {
        var list = Pattern.compile("(Set|List|Map)<StepId\\b|(StepId\\.[A-Z_]+,\\s*){3}");
        var cases = Pattern.compile("case ([A-Z]+_[A-Z_]+)");
        var standard = StandardRecipe.placements(null).stream()
                .map(it -> StepId.of(it.step().id()).orElseThrow().name())
                .toList();
        var found = new TreeSet<String>();
        sources().forEach((file, text) -> {
            var named = Matches.of(cases, text) // a script and a group of settings have the names of steps
                    .filter(name -> !(file.endsWith("LostEdits.java") && name.equals("ETCD_FLAGS")))
                    .filter(name -> !(file.endsWith("SettingsStored.java") && name.equals("KUBELET_FLAGS")));
            if (list.matcher(text).find() || (text.contains("StepId") && named.anyMatch(standard::contains))) {
                found.add(file.getFileName().toString());
            }
        });
        var codes = Files.readString(Path.of("src/main/resources/io/kha/internal/step/codes.properties"));
        Stream.of(codes.split("\\s+")).filter(id -> StepId.of(id).isPresent()).forEach(found::add);
        assertEquals(Set.of(), found, "declare it in StepId");
    }

    /** A move takes everything between its first and its last step. */
    @Test
    void stepsThatMoveTogetherStandTogether() {
        var ids = StandardRecipe.placements(null).stream()
                .map(it -> it.step().id())
                .toList();
        for (var kind : List.<Predicate<String>>of(
                Trait.PREPARES_JOINS::isOf,
                Trait.ADDS_MASTERS::isOf,
                id -> Trait.ADDS_MASTERS.isOf(id) || Trait.JOINS.isOf(id))) {
            assertEquals(
                    ids.stream().filter(kind).toList(),
                    ids.stream().dropWhile(kind.negate()).takeWhile(kind).toList());
        }
    }

    @Test
    void aChapterNamesNoStepOfALaterOne() throws IOException {
        var chapters = new HashMap<StepId, String>();
        for (var placement : StandardRecipe.placements(null)) {
            var chapter = placement.step().getClass().getPackageName().replaceFirst(".*\\.", "");
            chapters.put(StepId.of(placement.step().id()).orElseThrow(), chapter);
        }
        var ofOtherRecipes =
                Map.of("RESET", "removal", "DESTROY", "removal", "STAGE", "rotation", "RESTORE", "restore");
        Stream.of(StepId.values())
                .forEach(step -> chapters.putIfAbsent(
                        step, ofOtherRecipes.getOrDefault(step.name().replaceFirst("_.*", ""), "base")));
        var named = Pattern.compile("\\b(?:StepId\\.|case )([A-Z_]+)\\b");
        var byName = new HashMap<String, String>();
        chapters.forEach((step, chapter) -> byName.put(step.name(), chapter));
        var upward = new TreeSet<String>();
        sources().forEach((file, text) -> {
            if (file.getParent().getParent().endsWith("internal/recipe")) {
                int own = ChaptersTest.ORDER.indexOf(
                        file.getParent().getFileName().toString());
                named.matcher(text)
                        .results()
                        .filter(use -> ChaptersTest.ORDER.indexOf(byName.getOrDefault(use.group(1), "base")) > own)
                        .forEach(use -> upward.add(file.getFileName() + " names " + use.group(1)));
            }
        });
        assertEquals(Set.of(), upward, "ask for a Trait instead");
    }
}
