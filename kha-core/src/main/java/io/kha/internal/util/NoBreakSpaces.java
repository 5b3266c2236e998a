package io.kha.internal.util;

import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.tokens.Token;

/** Text from a web page has non-breaking spaces, which look like ordinary ones. YAML reads them as letters. */
public final class NoBreakSpaces {
    private static final char SPACE = '\u00a0';

    private NoBreakSpaces() {}

    public static String replaced(String text) {
        return text.replace(SPACE, ' ');
    }

    /** The first line that has one before a key or a dash, or directly after its colon or dash. Those within values are ignored. */
    public static OptionalInt misplaced(String text) {
        if (text.indexOf(SPACE) < 0) {
            return OptionalInt.empty();
        }
        try {
            for (var tokens = new Tabs.Tokens(replaced(text).replace('\t', ' ')); tokens.hasNext(); ) {
                var token = tokens.next();
                var id = token.getTokenId();
                int before = token.getStartMark().getIndex() - 1;
                while (before > 0 && text.charAt(before) == ' ') {
                    before--;
                }
                if ((isAt(text, before) && (id == Token.ID.Key || id == Token.ID.BlockEntry))
                        || (isAt(text, token.getEndMark().getIndex())
                                && (id == Token.ID.Value || id == Token.ID.BlockEntry))) {
                    return OptionalInt.of(token.getStartMark().getLine() + 1);
                }
            }
            return OptionalInt.empty();
        } catch (YAMLException _) {
            return OptionalInt.empty(); // with ordinary spaces it is no YAML, so those were not meant
        }
    }

    /** What to add to an error in this line: the non-breaking space that may have caused it. Empty if there is none. */
    public static String hint(String text, int line) {
        var near = text.lines()
                .skip(Math.max(0, line - 2))
                .limit(Math.min(line, 2))
                .toList();
        return IntStream.concat(
                        misplaced(text).stream(),
                        IntStream.range(0, near.size())
                                .filter(i -> near.get(i).indexOf(SPACE) >= 0)
                                .map(i -> Math.max(1, line - 1) + i))
                .mapToObj(found -> "; " + in(found))
                .findFirst()
                .orElse("");
    }

    public static String in(int line) {
        return "line " + line + " has a non-breaking space (U+00A0), which YAML does not read as a space";
    }

    private static boolean isAt(String text, int index) {
        return index >= 0 && index < text.length() && text.charAt(index) == SPACE;
    }
}
