package io.kha.internal.util;

import static io.kha.internal.util.JsonTrees.JSON;

import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/**
 * Writes trees, maps, lists and scalars as JSON or YAML, with LF on every system. Each style must keep its exact text: hosts and clusters
 * carry digests of it, and another digest restarts a component.
 */
public final class DocumentText {
    private static final Pattern ESCAPED_BY_GSON = Pattern.compile("[<>&='\\u2028\\u2029]");
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    /** Without quotes, kubectl may read these as numbers or booleans where SnakeYAML does not, such as 012345678901. */
    private static final Pattern NO_TEXT_IN_GO = Pattern.compile("[yYnN]|[-+.]*\\d[\\w.+-]*");

    private static final YAMLMapper YAML = YAMLMapper.builder(JsonTrees.yamlFactory()
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .disable(YAMLWriteFeature.SPLIT_LINES)
                    .stringQuotingChecker(new Names())
                    .build())
            .build();

    /** Quotes field names only where needed. {@code <<} unquoted would merge another map. */
    private static final class Names extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean needToQuoteName(String name) {
            return name.equals("<<") || LINE_BREAK.matcher(name).find() || super.needToQuoteName(name);
        }
    }

    private DocumentText() {}

    /** Writes JSON with each field on a line of its own. */
    public static String json(Object value) {
        return LineEndings.toLf(JSON.valueToTree(value).toPrettyString());
    }

    /** Writes JSON with each field and each item on a line of its own, and a line end after it. */
    public static String json(Object value, Separators.Spacing colon) {
        var lines = new DefaultIndenter("  ", "\n");
        var printer = new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectNameValueSpacing(colon))
                .withObjectIndenter(lines)
                .withArrayIndenter(lines);
        return JSON.writer().with(printer).writeValueAsString(value) + "\n";
    }

    /** Writes one line of JSON with Gson's escapes. Gson itself is not resolved on the module path. */
    public static String gson(Object value) {
        return ESCAPED_BY_GSON
                .matcher(JSON.writer()
                        .without(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                        .writeValueAsString(value))
                .replaceAll(it -> "\\\\u%04x".formatted((int) it.group().charAt(0)));
    }

    /** Writes YAML with all string values quoted, so that no reader takes {@code yes} or {@code 012} for a boolean or a number. */
    public static String yaml(Object document) {
        // Jackson writes YAML 1.2, but Kubernetes reads 1.1, where these two characters end a line.
        return YAML.writeValueAsString(document).replace("\u2028", "\\L").replace("\u2029", "\\P");
    }

    /** Writes maps, lists and scalars as YAML with only the quotes that kubectl needs to read the same values back. */
    public static String plainYaml(Object document) {
        var options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setSplitLines(false);
        var representer = new Representer(options) {
            @Override
            protected Node representScalar(Tag tag, String value, DumperOptions.ScalarStyle style) {
                boolean quoted =
                        tag.equals(Tag.STR) && NO_TEXT_IN_GO.matcher(value).matches();
                return super.representScalar(tag, value, quoted ? DumperOptions.ScalarStyle.DOUBLE_QUOTED : style);
            }
        };
        return new Yaml(representer, options).dump(document);
    }
}
