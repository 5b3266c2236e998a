package io.kha.internal.util;

import java.util.function.Predicate;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/** YAML allows tabs between the tokens of a line, but SnakeYAML does not. */
public final class Tabs {
    private Tabs() {}

    /**
     * The text itself if SnakeYAML takes its tabs; else with blanks for those that belong to no value.
     *
     * @throws YAMLException if the text is not YAML
     */
    public static String readable(String text) {
        if (text.indexOf('\t') < 0) {
            return text;
        }
        try {
            var tokens = new ScannerImpl(new YamlText(text), YamlText.unlimited());
            while (!tokens.checkToken(Token.ID.StreamEnd)) {
                tokens.getToken();
            }
            return text;
        } catch (YAMLException e) {
            return blanked(text, scalar -> true);
        }
    }

    /**
     * Replaces tabs by blanks, except where they indent a line.
     *
     * @param keeps chooses the values whose tabs stay
     * @throws YAMLException if the text is not YAML
     */
    public static String blanked(String text, Predicate<ScalarToken> keeps) {
        var result = new StringBuilder(text);
        boolean indentation = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            indentation = c == '\n' || c == '\r' || (indentation && (c == ' ' || c == '\t'));
            if (c == '\t' && !indentation) {
                result.setCharAt(i, ' ');
            }
        }
        var tokens = new ScannerImpl(new YamlText(result.toString()), YamlText.unlimited());
        while (!tokens.checkToken(Token.ID.StreamEnd)) {
            if (tokens.getToken() instanceof ScalarToken scalar && keeps.test(scalar)) {
                int start = scalar.getStartMark().getIndex();
                boolean header = "|>".indexOf(text.charAt(start)) >= 0; // the first line of a block
                for (int i = start; i < scalar.getEndMark().getIndex(); i++) {
                    header &= text.charAt(i) != '\n' && text.charAt(i) != '\r';
                    if (!header) {
                        result.setCharAt(i, text.charAt(i));
                    }
                }
            }
        }
        return result.toString();
    }
}
