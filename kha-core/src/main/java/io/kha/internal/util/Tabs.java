package io.kha.internal.util;

import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/** YAML allows tabs between the tokens of a line, and kubectl an escaped tab or single quote, but SnakeYAML does not. */
public final class Tabs {
    private static final Pattern ESCAPE = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*+)\\\\(['\t])");

    private Tabs() {}

    /**
     * The text itself if SnakeYAML takes it; else with blanks for the tabs that belong to no value, and without these two escapes.
     *
     * @throws YAMLException if the text is not YAML
     */
    public static String readable(String text) {
        if (text.indexOf('\t') < 0 && !text.contains("\\'")) {
            return text;
        }
        try {
            var tokens = new Tokens(text);
            while (tokens.hasNext()) {
                tokens.next();
            }
            return text;
        } catch (TooLarge e) {
            throw e;
        } catch (YAMLException _) {
            return blanked(text, blank -> blank.replace("\\'", "_'"), _ -> true);
        }
    }

    /**
     * Replaces tabs by blanks, except where they indent a line.
     *
     * @param scannable replaces single characters that would keep SnakeYAML from finding the values
     * @param keeps chooses the values whose tabs stay
     * @throws YAMLException if the text is not YAML
     */
    public static String blanked(String text, UnaryOperator<String> scannable, Predicate<ScalarToken> keeps) {
        var blank = new StringBuilder(text);
        boolean indentation = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            indentation = c == '\n' || c == '\r' || (indentation && (c == ' ' || c == '\t'));
            if (c == '\t' && !indentation) {
                blank.setCharAt(i, ' ');
            }
        }
        var tokens = new Tokens(scannable.apply(blank.toString()));
        var result = new StringBuilder();
        int done = 0;
        while (tokens.hasNext()) {
            if (tokens.next() instanceof ScalarToken scalar && keeps.test(scalar)) {
                int start = scalar.getStartMark().getIndex();
                int end = scalar.getEndMark().getIndex();
                var value = text.substring(start, end).replaceFirst("^[|>].*", ""); // not the first line of a block
                result.append(blank, done, end - value.length());
                result.append(
                        text.charAt(start) == '"'
                                ? ESCAPE.matcher(value)
                                        .replaceAll(found -> found.group(2).equals("'") ? "$1'" : "$1\\\\t")
                                : value);
                done = end;
            }
        }
        return result.append(blank, done, blank.length()).toString();
    }

    /** Ends where the text is certain to be refused, because it is scanned before any reader counts its values. */
    static final class Tokens {
        private static final int MOST = 6 * YamlDocuments.MOST_VALUES; // a value with its tag, anchor and punctuation

        private final ScannerImpl scanner;
        private int count;
        private int depth;

        Tokens(String text) {
            scanner = new ScannerImpl(new YamlText(text), YamlText.unlimited());
        }

        boolean hasNext() {
            return !scanner.checkToken(Token.ID.StreamEnd);
        }

        Token next() {
            var token = scanner.getToken();
            depth += switch (token.getTokenId()) {
                case FlowMappingStart, FlowSequenceStart -> 1;
                case FlowMappingEnd, FlowSequenceEnd -> -1;
                default -> 0;
            };
            if (depth > YamlDocuments.DEEPEST + 1) {
                throw new TooLarge("values are nested more than " + YamlDocuments.DEEPEST + " levels deep");
            }
            if (++count > MOST) {
                throw new TooLarge("it has more than " + YamlDocuments.MOST_VALUES + " keys and values");
            }
            return token;
        }
    }

    private static final class TooLarge extends YAMLException {
        private static final long serialVersionUID = 1L;

        TooLarge(String message) {
            super(message);
        }
    }
}
