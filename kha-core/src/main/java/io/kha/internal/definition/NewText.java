package io.kha.internal.definition;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;

/**
 * Writes values that go into an existing text. Unlike {@link DocumentWriter}, it fits them to their place.
 *
 * @param json whether the text is JSON
 * @param step the text's indentation for each level
 */
record NewText(boolean json, int step) {
    /** YAML's null, which removes what an earlier file has. */
    enum Null {
        NULL
    }

    private static final int WIDEST = 100;
    private static final Pattern WORD = Pattern.compile("(?:~/|[\\w/.])[\\w./@=+%-]*");
    private static final Pattern PHRASE =
            Pattern.compile("[a-zA-Z/](?!.*: )[\\w./@=+%:,{}* -]*(?<![: ])|\\w[\\w.-]*\\[\\d+:\\d+][\\w.-]*");
    private static final Pattern ESCAPED = Pattern.compile("[\\p{Cc}\\u00a0\\u2028\\u2029\\ufeff\\ufffe\\uffff]");

    /** The value in one line, as it can stand within brackets. */
    String flow(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(it -> flow(it.getKey()) + ": " + flow(it.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> list) {
            return list.stream().map(this::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return scalar(value, ScalarStyle.PLAIN, true);
    }

    /** A single value in these quotes, or in double quotes if it needs them. */
    String scalar(Object value, ScalarStyle quotes, boolean inFlow) {
        if (!(value instanceof String text)) {
            return value instanceof Null ? "null" : value.toString();
        }
        if (!json
                && quotes == ScalarStyle.SINGLE_QUOTED
                && !ESCAPED.matcher(text).find()) {
            return "'" + text.replace("'", "''") + "'";
        }
        boolean plain =
                WORD.matcher(text).matches() || (!inFlow && PHRASE.matcher(text).matches());
        if (!json
                && quotes != ScalarStyle.DOUBLE_QUOTED
                && plain
                && FieldsCodec.isText(text)
                && !text.matches("(?i)null|\\.inf|\\.nan")) {
            return text;
        }
        var quoted = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return '"'
                + ESCAPED.matcher(quoted)
                        .replaceAll(it -> "\\\\u%04x".formatted((int) it.group().charAt(0)))
                + '"';
    }

    /**
     * What follows the colon or the dash of an entry in this column, without the last line's end.
     *
     * @param brief whether a short mapping goes into one line, as a short list always does
     */
    String block(Object value, int column, boolean item, boolean brief) {
        int inner = column + (item ? 2 : step);
        var line = "\n" + " ".repeat(inner);
        if (value instanceof String text && isLiteral(text)) {
            return (text.endsWith("\n") ? " |" : " |-")
                    + text.lines().map(it -> it.isEmpty() ? "\n" : line + it).collect(Collectors.joining());
        }
        if (!(value instanceof Map || value instanceof List)) {
            return " " + scalar(value, ScalarStyle.PLAIN, false);
        }
        var flow = flow(value);
        if (flow.length() == 2
                || ((brief || value instanceof List) && column + flow.length() <= WIDEST && !flow.contains("\\n"))) {
            return " " + flow;
        }
        var lines = new StringBuilder();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> lines.append(line + flow(key) + ":" + block(each, inner, false, false)));
        } else {
            ((List<?>) value).forEach(each -> lines.append(line + "-" + block(each, inner, true, true)));
        }
        return item ? " " + lines.substring(line.length()) : lines.toString();
    }

    private static boolean isLiteral(String text) {
        return text.contains("\n")
                && !Character.isWhitespace(text.charAt(0))
                && !text.endsWith("\n\n")
                && text.lines().allMatch(line -> line.isEmpty() || !line.isBlank())
                && !ESCAPED.matcher(text.replace('\n', ' ')).find();
    }
}
