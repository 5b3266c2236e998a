package io.kha.internal.model;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Commands as plans and progress show them. */
public final class CommandText {
    private static final Pattern TITLE = Pattern.compile("# plan: (?<![^\\n]# plan: )(.*)"); // faster than (?m)^
    private static final Pattern ARGUMENT = Pattern.compile("\\$([1-9])(\\.\\.)?");

    private CommandText() {}

    /**
     * The command itself; for {@code bash -s NAME ARGUMENT..}, the script's line {@code # plan: ..}. There {@code $2} stands for the second
     * argument, and {@code $2..} for all from the second on. A line that begins with {@code run} says that the script is there for one
     * command, and is shown without the script's name.
     */
    public static String of(List<String> argv, String input) {
        var title = TITLE.matcher(input);
        if (argv.size() < 3 || !argv.subList(0, 2).equals(List.of("bash", "-s")) || !title.find()) {
            return "run " + String.join(" ", argv);
        }
        return (title.group(1).startsWith("run ") ? "" : "script " + argv.get(2) + ": ")
                + filled(title.group(1), argv.subList(3, argv.size()));
    }

    /** A line of a script's header with the arguments of a call. */
    public static String filled(String line, List<String> arguments) {
        return ARGUMENT.matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(arguments.stream()
                        .skip(Integer.parseInt(found.group(1)) - 1L)
                        .limit(found.group(2) == null ? 1 : arguments.size())
                        .collect(Collectors.joining(" "))));
    }
}
