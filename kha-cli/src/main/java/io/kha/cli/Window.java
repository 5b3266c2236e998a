package io.kha.cli;

import java.io.Console;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Breaks long lines between words, where a terminal would break them anywhere. */
record Window(int columns) {
    /** For files and pipes, whose readers search for whole lines. */
    static final Window NONE = new Window(Integer.MAX_VALUE);

    /** A word with the spaces before it. What is meant to be copied counts as one word. */
    private static final Pattern WORD = Pattern.compile("( *)((?:`[^`]*`|--pin |[^ ])++)");

    private static final String CONTINUED = "  ";

    /** The window of this process. */
    static Window open() {
        return isTerminal(System.console())
                ? new Window(new UsageMessageSpec().autoWidth(true).width())
                : NONE;
    }

    private static boolean isTerminal(@Nullable Console console) {
        try { // since Java 22 there can be a console without a terminal
            return console != null
                    && (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return e instanceof NoSuchMethodException;
        }
    }

    String fit(String text) {
        return Stream.of(text.split("\n", -1))
                .map(line -> line.length() <= columns ? line : broken(line))
                .collect(Collectors.joining("\n"));
    }

    private String broken(String line) {
        var indent = " ".repeat(line.length() - line.stripLeading().length()) + CONTINUED;
        var all = new StringBuilder();
        int start = 0;
        for (var word = WORD.matcher(line); word.find(); ) {
            if (!all.isEmpty() && all.length() - start + word.group().length() > columns) {
                start = all.append('\n').length();
                all.append(indent).append(word.group(2));
            } else {
                all.append(word.group());
            }
        }
        return all.toString();
    }
}
