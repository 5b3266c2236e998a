package io.kha.internal.render;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Runs a case, and compares all of its runs with what it expects. */
final class ScriptRuns {
    private final ScriptCase given;
    private final Path out;
    private final ScriptFiles before;

    private ScriptRuns(ScriptCase given, Path out) throws IOException {
        this.given = given;
        this.out = out;
        this.before = ScriptFiles.read(out.resolve("before.tar"));
    }

    /** The first run that is not as expected, or an empty text. The script's text is changed first. */
    static String problem(ScriptCase given, UnaryOperator<String> change, Path folder) throws IOException {
        ScriptHost.write(given, change.apply(given.input()), folder);
        try {
            new Namespace().runFile(folder.resolve("enter.sh"));
        } finally {
            try (var files = Files.walk(folder)) { // JUnit would warn of each link
                for (var link : files.filter(Files::isSymbolicLink).toList()) {
                    Files.delete(link);
                }
            }
        }
        return new ScriptRuns(given, folder.resolve("out")).problem();
    }

    private String problem() throws IOException {
        var first = given.data();
        var again = first.path("again");
        var found = ordinary("first", first);
        found.addAll(wrongCalls("first", first));
        if (!found.isEmpty()) {
            return report("The first run", "first", found);
        }
        found = ordinary("second", again);
        if (again.has("calls")) {
            found.addAll(wrongCalls("second", again));
        }
        if (!found.isEmpty()) {
            return report("The second run", "second", found);
        }
        int number = 0;
        for (var call : read("failed").lines().toList()) {
            var run = "failure-" + ++number;
            found = failed(run, call);
            if (!found.isEmpty()) {
                return report("The run with a failure of `" + given.shortened(call) + "`", run, found);
            }
            if (endedWell(run, call)) {
                continue;
            }
            run = "after-" + number;
            found = unexpected(run);
            found.addAll(wrongEitherEnd(run));
            if (!found.isEmpty()) {
                return report("The run after a failure of `" + given.shortened(call) + "`", run, found);
            }
        }
        return "";
    }

    private List<String> ordinary(String run, JsonNode expected) throws IOException {
        var found = unexpected(run);
        found.addAll(wrongEnd(run, expected));
        var output = read(run + ".output");
        ScriptCase.texts(expected.path("output")).stream()
                .filter(part -> part.isEmpty() ? !output.isEmpty() : !ScriptFiles.has(output, part))
                .forEach(part -> found.add("the output does not fit <" + part + ">"));
        return found;
    }

    private List<String> failed(String run, String call) throws IOException {
        var found = unexpected(run);
        if (!Files.exists(out.resolve(run + ".failed"))) {
            found.add("the call did not come again, so the case does not run the same way each time");
        }
        if (endedWell(run, call)) {
            wrongEitherEnd(run).forEach(each -> found.add("it ends with status 0, but " + each));
        }
        return found;
    }

    /** Whether a run in which the call failed claims to have done its work. */
    private boolean endedWell(String run, String call) throws IOException {
        return exit(run) == 0 && given.byCall("tolerated").keySet().stream().noneMatch(p -> ScriptCase.fits(p, call));
    }

    private List<String> wrongEitherEnd(String run) throws IOException {
        var found = wrongEnd(run, given.data());
        return found.isEmpty() || wrongEnd(run, given.data().path("again")).isEmpty() ? List.of() : found;
    }

    private List<String> wrongEnd(String run, JsonNode expected) throws IOException {
        Map<String, JsonNode> after = new LinkedHashMap<>();
        for (var each : List.of(expected, given.data())) {
            each.path("after").properties().forEach(file -> after.putIfAbsent(file.getKey(), file.getValue()));
        }
        var found = new ArrayList<>(ScriptFiles.read(out.resolve(run + ".tar")).differences(before, after));
        int status = expected.path("exit").asInt(given.data().path("exit").asInt(0));
        if (exit(run) != status) {
            found.add("the status is " + exit(run) + ", not " + status);
        }
        return found;
    }

    private List<String> wrongCalls(String run, JsonNode expected) throws IOException {
        var patterns = ScriptCase.texts(expected.path("calls")).stream()
                .map(given::spelledOut)
                .toList();
        var calls = new ArrayList<>(calls(run));
        if (expected.path("anyOrder").asBoolean(given.data().path("anyOrder").asBoolean())) {
            var sorted = new ArrayList<String>();
            for (var pattern : patterns) {
                calls.stream()
                        .filter(call -> ScriptCase.fits(pattern, call))
                        .findFirst()
                        .ifPresent(call -> {
                            calls.remove(call);
                            sorted.add(call);
                        });
            }
            calls.addAll(0, sorted);
        }
        int reached = reached(patterns, calls);
        if (reached > patterns.size()) {
            return List.of();
        }
        return List.of(
                reached == patterns.size()
                        ? "there are more calls than expected"
                        : "call " + (reached + 1) + " is not " + given.shortened(patterns.get(reached)));
    }

    /** How many of the patterns fit in their order; one more than there are if no call is left then. */
    private static int reached(List<String> patterns, List<String> calls) {
        if (patterns.isEmpty()) {
            return calls.isEmpty() ? 1 : 0;
        }
        var rest = patterns.subList(1, patterns.size());
        if (patterns.getFirst().equals("...")) {
            int best = 0;
            for (int skipped = 0; skipped <= calls.size(); skipped++) {
                best = Math.max(best, reached(rest, calls.subList(skipped, calls.size())));
            }
            return 1 + best;
        }
        return !calls.isEmpty() && ScriptCase.fits(patterns.getFirst(), calls.getFirst())
                ? 1 + reached(rest, calls.subList(1, calls.size()))
                : 0;
    }

    /** A call that a loop repeats is listed once. A line has the place in the script, which a kill lacks, and the call. */
    private List<String> calls(String run) throws IOException {
        var lines = new ArrayList<String>();
        read(run + ".calls").lines().forEach(line -> {
            if (line.startsWith("-") || !lines.contains(line)) {
                lines.add(line);
            }
        });
        return lines.stream().map(line -> line.split("\t", 2)[1]).toList();
    }

    private List<String> unexpected(String run) throws IOException {
        var found = new ArrayList<String>();
        read(run + ".unexpected").lines().distinct().forEach(c -> found.add("unexpected: " + given.shortened(c)));
        read(run + ".meanwhile").lines().distinct().forEach(line -> found.add("`meanwhile` printed: " + line));
        return found;
    }

    private int exit(String run) throws IOException {
        return Integer.parseInt(read(run + ".exit").strip());
    }

    private String read(String name) throws IOException {
        var file = out.resolve(name);
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    }

    private String report(String title, String run, List<String> found) throws IOException {
        var calls = calls(run).stream().map(call -> "  - " + given.shortened(call) + "\n");
        return "%s of %s/%s:\n  %s\ncalls:\n%soutput:\n%s"
                .formatted(
                        title,
                        given.script(),
                        given.name(),
                        String.join("\n  ", found),
                        calls.collect(Collectors.joining()),
                        read(run + ".output").indent(2));
    }
}
