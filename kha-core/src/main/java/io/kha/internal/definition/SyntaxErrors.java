package io.kha.internal.definition;

import io.kha.internal.util.GivenText;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/** Explains syntax errors to the author of a text. The YAML parser's own messages quote the text, which may have secrets. */
final class SyntaxErrors {
    /**
     * A common mistake.
     *
     * @param message matches the parser's message
     * @param atStart whether the mistake is where the enclosing element begins
     * @param what the problem in words
     * @param remedy what to do
     */
    private record Mistake(Pattern message, boolean atStart, String what, String remedy) {
        static Mistake of(String message, boolean atStart, String what, String remedy) {
            return new Mistake(Pattern.compile(message, Pattern.DOTALL), atStart, what, remedy);
        }
    }

    private static final List<Mistake> MISTAKES = List.of(
            Mistake.of(
                    ".*scanning a simple key.*",
                    true,
                    "a colon followed by a space is missing",
                    "write key: value, or - value in a list"),
            Mistake.of(
                    ".*quoted scalar.*end of stream.*",
                    true,
                    "the quote that begins here is not closed",
                    "write the same quote at the end of the value"),
            Mistake.of(
                    ".*escape character.*",
                    false,
                    "unknown escape sequence",
                    "write \\\\ for a backslash, or put the value in single quotes"),
            Mistake.of(
                    ".*flow sequence.*",
                    true,
                    "the list that begins here has no closing bracket or lacks a comma",
                    "write the list as [one, two]"),
            Mistake.of(
                    ".*flow mapping.*",
                    true,
                    "the mapping that begins here has no closing brace or lacks a comma",
                    "write the mapping as {key: value, key: value}"),
            Mistake.of(
                    ".*alias.*",
                    false,
                    "* refers to an anchor that does not exist",
                    "put the value in quotes if * is part of the value"),
            Mistake.of(
                    ".*cannot start any token.*",
                    false,
                    "a value cannot begin with this character",
                    "put the value in quotes"),
            Mistake.of(
                    ".*sequence entries.*",
                    false,
                    "a list cannot begin in the line of its key",
                    "put each - on its own line below the key"),
            Mistake.of(".*node content.*", false, "a value is missing here", "write the value, or remove the comma"),
            Mistake.of(".*[Tt]ag .*", false, "! begins an unknown YAML tag", "put the value in quotes"));

    private static final Pattern COMMENT = Pattern.compile("(?<![^\\s,{\\[])(//|/\\*)");

    private SyntaxErrors() {}

    static void say(YAMLException e, String text, ReadContext context) {
        var comment = foreignComment(text, e);
        if (GivenText.isWebPage(text)) {
            context.error(
                    new Position(1, 1),
                    "",
                    "a web page is not a cluster definition",
                    "check that this is the right file");
        } else if (text.stripLeading().startsWith("```")) {
            context.error(
                    new Position(1, 1),
                    "",
                    "the text is fenced as in Markdown",
                    "remove the lines that begin with ```");
        } else if (comment.isPresent()) {
            context.error(
                    comment.get(),
                    "",
                    "// and /* do not begin a comment here",
                    "remove the comment, or begin it with #");
        } else if (e instanceof ReaderException reader) {
            var before = text.substring(0, Math.min(text.length(), reader.getPosition() + 1));
            context.error(
                    new Position((int) before.lines().count(), 1),
                    "",
                    String.format("the line has the control character \\u%04x", reader.getCodePoint()),
                    "remove the character");
        } else if (e instanceof MarkedYAMLException marked) {
            say(marked, text.lines().toList(), context);
        } else {
            context.error(
                    new Position(1, 1),
                    "",
                    "the text cannot be read as YAML: " + Shown.plain(String.valueOf(e.getMessage())),
                    "check that this is the right file");
        }
    }

    /** Finds a comment of JavaScript in the line of an error, or in the two before: the parser takes it for the start of a text. */
    private static Optional<Position> foreignComment(String text, YAMLException e) {
        if (!(e instanceof MarkedYAMLException marked) || marked.getProblemMark() == null) {
            return Optional.empty();
        }
        var lines = text.lines().limit(marked.getProblemMark().getLine() + 1L).toList();
        for (int i = Math.max(0, lines.size() - 3); i < lines.size(); i++) {
            var comment = COMMENT.matcher(lines.get(i));
            if (comment.find()) {
                return Optional.of(new Position(i + 1, comment.start() + 1));
            }
        }
        return Optional.empty();
    }

    private static void say(MarkedYAMLException e, List<String> lines, ReadContext context) {
        var message = e.getContext() + ": " + e.getProblem();
        var start = Optional.<Mark>ofNullable(e.getContextMark());
        var end = Optional.<Mark>ofNullable(e.getProblemMark()).or(() -> start);
        var position = end.map(YamlReader::position).orElse(new Position(1, 1));
        var line = position.line() <= lines.size() ? lines.get(position.line() - 1) : "";
        var before = line.substring(0, Math.min(line.length(), position.column() - 1));
        if (message.contains("flow") && line.substring(before.length()).matches("\\[[0-9]+:[0-9]+].*")) {
            context.error(position, "", "a range inside [ ] or { } is not in quotes", "put the whole value in quotes");
            return;
        }
        for (var mistake : MISTAKES) {
            if (mistake.message().matcher(message).matches()) {
                var at = mistake.atStart() ? start.map(YamlReader::position).orElse(position) : position;
                context.error(at, "", mistake.what(), mistake.remedy());
                return;
            }
        }
        boolean colon = message.contains("mapping values");
        if (colon ? before.contains(": ") : !before.isBlank()) {
            context.error(
                    position,
                    "",
                    colon ? "the value has a colon followed by a space" : "more text follows the end of the value",
                    "put the whole value in quotes");
        } else {
            context.error(
                    new Position(
                            position.line(), line.length() - line.stripLeading().length() + 1),
                    "",
                    "the indentation differs from the surrounding lines",
                    "begin all keys of a mapping, and every - of a list, in the same column");
        }
    }
}
