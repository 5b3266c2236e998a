package io.kha.internal.util;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * A text for SnakeYAML's scanner. Its own reader copies all of a word whenever it has read 1,024 more characters, which takes minutes for
 * some megabytes of base64. Indexes count chars here, not code points.
 */
public final class YamlText extends StreamReader {
    private static final String NAME = "'string'";

    private final String text;
    private final int printable;
    private int index;
    private int line;
    private int column;

    public YamlText(String text) {
        super("");
        this.text = text;
        int end = 0;
        while (end < text.length() && isPrintable(text.codePointAt(end))) {
            end += Character.charCount(text.codePointAt(end));
        }
        printable = end;
    }

    /** Options without limits, for a text whose size the caller has checked. */
    public static LoaderOptions unlimited() {
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        options.setNestingDepthLimit(Integer.MAX_VALUE);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        return options;
    }

    @Override
    public int peek(int ahead) {
        if (index + ahead < printable) {
            return text.charAt(index + ahead);
        }
        if (printable < text.length()) {
            throw new ReaderException(
                    NAME, printable, text.codePointAt(printable), "special characters are not allowed");
        }
        return 0;
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public void forward(int length) {
        for (int left = length; left > 0 && index < text.length(); left--) {
            char c = (char) peek();
            index++;
            if (c == '\n'
                    || c == '\u0085'
                    || c == '\u2028'
                    || c == '\u2029'
                    || (c == '\r' && index < text.length() && peek() != '\n')) {
                line++;
                column = 0;
            } else if (c != '\ufeff' && !Character.isLowSurrogate(c)) {
                column++;
            }
        }
    }

    @Override
    public void forward() {
        forward(1);
    }

    @Override
    public String prefix(int length) {
        return text.substring(index, Math.min(text.length(), index + length));
    }

    @Override
    public String prefixForward(int length) {
        var prefix = prefix(length);
        forward(length);
        return prefix;
    }

    /** Without the text around it, which may be a secret. */
    @Override
    public Mark getMark() {
        return new Mark(NAME, index, line, column, new int[0], 0);
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getColumn() {
        return column;
    }
}
