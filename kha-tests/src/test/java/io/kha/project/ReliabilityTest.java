package io.kha.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every test that kha-tests/tested-failures.md names is there. */
class ReliabilityTest {
    private static final Path ROOT = Path.of("..");
    private static final Path PAGE = Path.of("tested-failures.md");
    private static final Pattern NAMED = Pattern.compile("`(\\w+Test)(?:\\.(\\w+))?`|`(steps/[\\w/.-]+)`");

    private static final Pattern TEST =
            Pattern.compile("(?m)^\\s*@(?:Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\\b");
    private static final Pattern METHOD = Pattern.compile("(?m)^\\s*[\\w<][\\w.<>?, \\[\\]]* (\\w+)\\(");

    @Test
    void whatIsNamedIsThere() throws IOException {
        var missing = new ArrayList<String>();
        var named = 0;
        var sources = sources();
        var matcher = NAMED.matcher(Files.readString(PAGE));
        while (matcher.find()) {
            named++;
            if (!there(sources, matcher.group(1), matcher.group(2), matcher.group(3))) {
                missing.add(matcher.group());
            }
        }
        assertEquals(List.of(), missing);
        assertTrue(named > 60, "only " + named + " are named");
    }

    /** The names of the methods of a source that JUnit is told to run: between empty lines is one method, or a part of one. */
    private static Set<String> tests(String source) {
        var names = new HashSet<String>();
        for (var part : source.split("\n\\s*\n")) {
            var test = TEST.matcher(part);
            var method = METHOD.matcher(part);
            if (test.find() && method.find(test.end())) {
                names.add(method.group(1));
            }
        }
        return names;
    }

    @Test
    void onlyWhatJunitRunsIsATest() {
        assertEquals(Set.of("one", "two", "three"), tests("""
                class SomeTest {
                    /** As some_text(says). */
                    @Test
                    @Timeout(10) // a(while)
                    void one() throws Exception {
                        helper(1);
                    }

                    @ParameterizedTest(name = "{0}")
                    @ValueSource(
                            strings = {"a(", "b c)"},
                            ints = {(1 << 20) + 1})
                    void two(String text) {}

                    private static void helper(int two) {}

                    @TestFactory
                    Stream<DynamicNode> three() {
                        return null;
                    }

                    @AfterEach
                    void left() {}

                    // @Test
                    void four() {}
                }
                """));
    }

    private static boolean there(List<Path> sources, String type, String method, String step) throws IOException {
        if (step != null) {
            return Files.exists(ROOT.resolve("kha-core/src/test/resources").resolve(step));
        }
        for (var file : sources) {
            if (file.endsWith(type + ".java")
                    && (method == null || tests(Files.readString(file)).contains(method))) {
                return true;
            }
        }
        return false;
    }

    private static List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        try (var modules = Files.newDirectoryStream(ROOT, module -> Files.isDirectory(module.resolve("src/test")))) {
            for (var module : modules) {
                try (var files = Files.walk(module.resolve("src/test"))) {
                    files.forEach(sources::add);
                }
            }
        }
        return sources;
    }
}
