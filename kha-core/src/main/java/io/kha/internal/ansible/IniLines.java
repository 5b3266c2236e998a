package io.kha.internal.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;

/** Ansible splits a host's line as a shell does, and reads each value as a literal of Python if it is one. */
final class IniLines {
    private static final String QUOTES = "\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'";
    private static final Pattern QUOTED = Pattern.compile(QUOTES + "|\\\\(.)");
    private static final Pattern WORD = Pattern.compile("\\G\\s*+((?:[^\\s\"'#\\\\]++|" + QUOTED + ")++)");
    private static final Pattern LITERAL =
            Pattern.compile("(" + QUOTES + "|[-+]?\\d++(?:\\.\\d++)?|True|False|None)\\s*+(?:#.*)?");
    private static final Pattern COLLECTION = Pattern.compile("(?!\\{[{%])[\\[{]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\])");

    private IniLines() {}

    /** The words before a comment; none if a quote is not closed. */
    static List<String> words(String line, Limits limits) {
        var words = new ArrayList<String>();
        int end = 0;
        for (var word = WORD.matcher(line); word.find(); end = word.end()) {
            limits.values.add(1);
            words.add(unquoted(word.group(1)));
        }
        var rest = line.substring(end).strip();
        return rest.isEmpty() || rest.startsWith("#") ? words : List.of();
    }

    /** A comment ends a literal, but is a part of any other text. YAML reads lists and mappings as Python does. */
    static Node value(String text, Limits limits) {
        var literal = LITERAL.matcher(text);
        if (literal.matches()) {
            return Nodes.scalar(literal.group(1).equals("None") ? "" : unquoted(literal.group(1)));
        }
        try {
            return COLLECTION.matcher(text).lookingAt() ? Nodes.parse(text, limits) : Nodes.scalar(text);
        } catch (IllegalArgumentException _) {
            return Nodes.scalar(text);
        }
    }

    private static String unquoted(String word) {
        return QUOTED.matcher(word)
                .replaceAll(part -> part.group(1) == null
                        ? "$2$3"
                        : Matcher.quoteReplacement(ESCAPE.matcher(part.group(1)).replaceAll("$1")));
    }
}
