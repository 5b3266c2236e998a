package io.kha.tiers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tells {@code bin/test} which tests of all modules are left to {@code --all}: those tagged slow, and the scenarios that the list does not
 * name.
 *
 * @param listed the quick scenarios, as {@code CLASS#METHOD}
 */
record Tiers(List<TestMethod> tests, List<String> listed) {
    static final int MOST = 25;
    private static final String LIST = "kha-tests/src/test/quick-scenarios.txt";

    /** Takes a built checkout, and writes {@code slow-tests} for people and {@code slow-patterns} for Surefire into its {@code target}. */
    public static void main(String[] args) throws IOException {
        var root = Path.of(args[0]);
        var listed = Files.readAllLines(root.resolve(LIST)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        var tiers = new Tiers(testsIn(root), listed);
        Files.write(root.resolve("target/slow-tests"), tiers.slow());
        Files.write(root.resolve("target/slow-patterns"), tiers.patterns());
        tiers.problems().forEach(problem -> System.err.println(LIST + ": " + problem));
        System.exit(tiers.problems().isEmpty() ? 0 : 1);
    }

    private static List<TestMethod> testsIn(Path root) throws IOException {
        // Examples and benchmarks make fleets too.
        var folders = new ArrayList<>(
                List.of(root.resolve("kha-examples/target/classes"), root.resolve("kha-tests/target/classes")));
        try (var modules = Files.newDirectoryStream(root, each -> Files.exists(each.resolve("src/test/java")))) {
            modules.forEach(module -> folders.add(module.resolve("target/test-classes")));
        }
        return TestMethod.allIn(new CallGraph(folders)).stream()
                .filter(test -> Collections.disjoint(test.tags(), List.of("lab", "proof", "recording")))
                .toList();
    }

    List<String> problems() {
        var problems = new ArrayList<String>();
        if (listed.size() > MOST) {
            problems.add("it names " + listed.size() + " scenarios, and the limit is " + MOST + ": take some out");
        }
        for (var name : listed) {
            var test = tests.stream().filter(each -> each.name().equals(name)).findFirst();
            if (test.isEmpty()) {
                problems.add("there is no test " + name + ": give its present name as CLASS#METHOD, or take it out");
            } else if (isSlow(test.get())) {
                problems.add(name + " is tagged slow: remove the tag, or take it out");
            } else if (!test.get().scenario()) {
                problems.add(name + " is no scenario, so it runs anyway: take it out");
            }
        }
        return problems;
    }

    private boolean isSlow(TestMethod test) {
        return test.tags().contains("slow") || (test.scenario() && !listed.contains(test.name()));
    }

    List<String> slow() {
        return tests.stream()
                .filter(this::isSlow)
                .map(test -> test.name() + (test.scenario() ? ": scenario" : ": tagged slow"))
                .sorted()
                .toList();
    }

    /** Whole classes where possible, because Surefire compares each test with each pattern. */
    List<String> patterns() {
        var patterns = new ArrayList<String>();
        new TreeMap<>(tests.stream().collect(Collectors.groupingBy(TestMethod::owner))).forEach((owner, all) -> {
            var slow = all.stream().filter(this::isSlow).map(TestMethod::method).toList();
            if (!slow.isEmpty()) {
                patterns.add(owner + ".java" + (slow.size() == all.size() ? "" : "#" + String.join("+", slow)));
            }
        });
        return patterns;
    }
}
