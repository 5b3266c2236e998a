package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.lab.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** {@code bin/proof} has a part for every test that the build leaves out or shortens. */
class ProofPartsTest {
    private static final Path PROOF = Path.of("..", "bin", "proof");
    private static final Path PARTS = Path.of("proof", "parts.sh");

    @Test
    void everyTestOnRealHostsIsInAPart() throws IOException {
        assertEquals(Set.of(), without(tests("(?m)^@Tag\\(\"(lab|proof)\"\\)"), named("")));
    }

    @Test
    void everyTestThatTakesAStrideIsInASweep() throws IOException {
        var striding = tests("\"kha\\.stride\"|\\bConverged\\.(stumbling|rotated)\\(|\\bSample\\.oneOf\\(");
        assertEquals(Set.of(), without(striding, named("\" sweep ")));
    }

    @Test
    void everyTestOfAPartExists() throws IOException {
        assertEquals(Set.of(), without(named(""), tests("")));
    }

    @Test
    void everyStageOnThreeMastersIsInAPart() throws IOException {
        var stages = new TreeSet<String>();
        for (var type : List.of("LongLivedStages", "ThreeMastersTest")) {
            var source = Files.readString(Path.of("src/test/java/io/kha/lab", type + ".java"));
            found("@Order\\(\\d+\\)\\s+void (\\w+)", source).forEach(stages::add);
        }
        var named = String.join("+", found("ThreeMastersTest#(\\S+)", Files.readString(PARTS)));
        assertEquals(stages, new TreeSet<>(List.of(named.split("\\+"))));
    }

    @Test
    void theReleaseCheckAndTheMergedNamesLeadToParts_andNeedNoFileByHand() throws IOException {
        var text = Files.readString(PARTS);
        var parts = found("(?m)^  \"\\$1\" (\\S+)", text);
        assertTrue(parts.containsAll(found("]=([a-z-]+)", text)));
        for (var part : releaseCheck(text)) {
            var command = found("(?m)^  \"\\$1\" " + part + " \\d+ \".*?\" (.*)", text);
            assertEquals(1, command.size(), part);
            assertEquals(
                    List.of(),
                    found(
                            "\\b(with|with_(?!helm|command|older|release)\\w+|built_by|conformance) ",
                            command.getFirst()),
                    part);
        }
    }

    @Test
    void theReleaseCheckIsEstimatedAtNoMoreThanThreeHours() throws IOException {
        var text = Files.readString(PARTS);
        int minutes = releaseCheck(text).stream()
                .flatMap(part -> found("(?m)^  \"\\$1\" " + part + " (\\d+)", text).stream())
                .mapToInt(Integer::parseInt)
                .sum();
        assertTrue(minutes > 0 && minutes <= 180, minutes + " minutes");
    }

    private static List<String> releaseCheck(String text) {
        return List.of(
                found("(?s)release_check=\\((.*?)\\)", text).getFirst().strip().split("\\s+"));
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    @Test
    void partsHaveNamesOfTheirOwn_andAreEstimatedAtNoMoreThan45Minutes() {
        var parts = proof("--list").orFail("bin/proof --list").lines().toList();
        var names = new TreeSet<String>();
        for (var part : parts) {
            var words = part.split(" +", -1);
            assertTrue(names.add(words[0]) && Integer.parseInt(words[1]) <= 45, part);
        }
        assertTrue(names.contains("life"), names::toString);
    }

    @Test
    void anUnknownPartIsRefusedBeforeAnyRuns() {
        assertEquals(
                new Command(1, "kha: there is no part 'lief': bin/proof --list names them\n"),
                proof("two-cards", "lief"));
    }

    @Test
    void aWrongOptionIsNotTakenForAPart() {
        assertEquals(
                new Command(1, "kha: cannot understand '--stalest=120': see bin/proof --help\n"),
                proof("--stalest=120"));
    }

    @Test
    void aPartWhoseProgramsCannotBeHadIsNotGreen() {
        var said = proof("two-cards");
        assertEquals(1, said.exit(), said.out());
        assertTrue(said.out().contains("not proven: the lab cannot fetch flanneld"), said.out());
    }

    private static Command proof(String... arguments) {
        var argv = new ArrayList<>(List.of("env", "KHA_LAB_CACHE=target/no-cache", PROOF.toString()));
        argv.addAll(List.of(arguments));
        return Command.run(argv);
    }

    /** The test classes on those lines of the script that have this text. */
    private static Set<String> named(String text) throws IOException {
        return (Files.readString(PARTS) + Files.readString(PARTS.resolveSibling("commands.sh")))
                .lines()
                .filter(line -> line.contains(text))
                .flatMap(line ->
                        Pattern.compile("\\b[A-Z]\\w+Test\\b").matcher(line).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    /** The test classes of all modules in whose source this is found. */
    private static Set<String> tests(String regex) throws IOException {
        var pattern = Pattern.compile(regex);
        var found = new TreeSet<String>();
        for (var module : List.of("kha-core", "kha-ssh", "kha-k8s", "kha-examples", "kha-tests")) {
            try (var files = Files.walk(Path.of("..", module, "src", "test", "java"))) {
                for (var file :
                        files.filter(f -> f.toString().endsWith("Test.java")).toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        found.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        assertFalse(found.isEmpty(), regex);
        return found;
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        var rest = new TreeSet<>(all);
        rest.removeAll(some);
        return rest;
    }
}
