package io.kha.internal.shell;

import io.kha.internal.util.Resources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Builds a script, and collects the content that it reads from standard input. Used by one thread. */
final class Script {
    private static final Map<String, String> TEXTS = new ConcurrentHashMap<>();

    private final StringBuilder library = new StringBuilder();
    private final StringBuilder calls = new StringBuilder();
    private final List<ScriptInput.Part> payload = new ArrayList<>();

    /**
     * Creates a script.
     *
     * @param mark starts every marked line of the script's output
     * @param state the folder of kha's state on the host
     */
    Script(String mark, String state) {
        library.append("M=").append(Words.quote(mark)).append('\n');
        library.append("S=").append(Words.quote(state)).append('\n');
        include("base");
    }

    /** Adds the functions of a file next to this class. */
    Script include(String file) {
        library.append(text(file));
        return this;
    }

    /** Calls a function. */
    Script call(String function, List<String> arguments) {
        calls.append(function);
        arguments.forEach(a -> calls.append(' ').append(Words.quote(a)));
        calls.append('\n');
        return this;
    }

    /** Calls a function. */
    Script call(String function, String... arguments) {
        return call(function, List.of(arguments));
    }

    /** Adds a line without quoting. */
    Script line(String line) {
        calls.append(line).append('\n');
        return this;
    }

    /** Adds content to the standard input after the script. */
    Script send(ScriptInput.Part part) {
        payload.add(part);
        return this;
    }

    /** The content that follows the script on standard input. */
    List<ScriptInput.Part> payload() {
        return List.copyOf(payload);
    }

    /** Returns the script. If the connection breaks and the host receives only a part, nothing happens: the last line starts everything. */
    byte[] bytes() {
        return (library + "main() {\n" + calls + "}\nmain\n").getBytes(StandardCharsets.UTF_8);
    }

    /** The text of a file beside this class, without comments and indentation. */
    static String text(String file) {
        return TEXTS.computeIfAbsent(file, Script::read);
    }

    private static String read(String file) {
        return Resources.text(Script.class, file + ".sh")
                .lines()
                .map(String::strip)
                .filter(l -> !l.isEmpty() && !l.startsWith("#"))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
