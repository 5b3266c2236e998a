package io.kha.internal.definition;

import io.kha.internal.util.GivenText;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Tabs;
import io.kha.internal.util.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** Replaces tabs and non-breaking spaces, which YAML does not take for blanks. */
final class Whitespace {
    private static final Pattern SLASH = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*)\\\\/");
    private static final int SHOWN = 5;

    private Whitespace() {}

    /** Returns the text without tabs between its values. Reports lines that are indented with tabs, and reads each of these tabs as two spaces. */
    static String plain(String text, ReadContext context) {
        var given = GivenText.unmarked(text);
        if (breaking(given)
                .stripLeading()
                .startsWith("{")) { // JSON allows tabs, and may escape slashes, which YAML does not
            return SLASH.matcher(given.replace('\t', ' ')).replaceAll("$1/");
        }
        return given.indexOf('\t') < 0 ? given : indented(given, context);
    }

    static String breaking(String text) {
        return text.replace('\u00a0', ' ');
    }

    /**
     * A value with the non-breaking spaces of its source, unless one stands where YAML needs a blank, as in a manifest
     * that was copied from a web page.
     */
    static String unbroken(String source, String value) {
        if (source.equals(breaking(source))) {
            return value;
        }
        return YamlTrees.ifReadable(source).stream()
                .map(JsonTrees::asText)
                .filter(written -> breaking(written).startsWith(breaking(value))) // reading ends a last line
                .map(written -> written.substring(0, value.length()))
                .filter(written -> !written.contains("\n") || readsAlike(written))
                .findFirst()
                .orElse(value);
    }

    private static boolean readsAlike(String text) {
        return breaking(YamlTrees.ifReadable(text).toString())
                .equals(breaking(YamlTrees.ifReadable(breaking(text)).toString()));
    }

    private static String indented(String text, ReadContext context) {
        var plain = new StringBuilder(text.length());
        var tabbed = new ArrayList<Integer>();
        int number = 0;
        for (var line : text.split("\r\n|\r|\n", -1)) {
            number++;
            int end = line.length() - breaking(line).stripLeading().length();
            var front = line.substring(0, end);
            if (front.indexOf('\t') >= 0 && end < line.length() && line.charAt(end) != '#') {
                tabbed.add(number);
            }
            plain.append(front.replace("\t", "  "))
                    .append(line, end, line.length())
                    .append('\n');
        }
        if (!tabbed.isEmpty()) {
            context.error(
                    new Position(tabbed.getFirst(), 1),
                    "",
                    "a tab indents this line" + others(tabbed.subList(1, tabbed.size())),
                    "use two spaces for each level");
        }
        var previous = new AtomicReference<>("");
        // An audit policy has always been read with blanks, and another text would restart the apiservers.
        return Tabs.blanked(
                plain.toString(),
                Whitespace::breaking,
                scalar -> !previous.getAndSet(scalar.getValue()).equals("auditPolicy") && !scalar.getPlain());
    }

    private static String others(List<Integer> lines) {
        if (lines.isEmpty()) {
            return "";
        }
        var named = lines.stream().limit(SHOWN).map(String::valueOf).toList();
        int more = lines.size() - named.size();
        return " and line" + (lines.size() == 1 ? " " : "s ") + String.join(", ", named)
                + (more > 0 ? " and " + more + " more" : "");
    }
}
