package io.kha.internal.definition;

import io.kha.internal.util.DocumentText;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.core.util.Separators.Spacing;

/** Writes maps, lists and scalars as YAML or JSON. */
final class DocumentWriter {

    /** Is written as an escape, because reading may take the character itself for a blank. */
    private static final String NO_BREAK = "\u00a0";

    private DocumentWriter() {}

    /** Returns YAML with small lists and mappings in one line. */
    static String yaml(Map<String, Object> document) {
        var options = new DumperOptions();
        options.setWidth(Integer.MAX_VALUE);
        options.setSplitLines(false);
        options.setIndent(2);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        var text = new StringWriter();
        new Yaml(options).serialize(node(document, 0), text);
        return text.toString();
    }

    static String json(Map<String, Object> document) {
        return DocumentText.json(document, Spacing.BOTH).replace(NO_BREAK, "\\u00a0");
    }

    private static Node node(Object value, int depth) {
        return switch (value) {
            case Map<?, ?> map -> {
                var fields = new ArrayList<NodeTuple>();
                map.forEach((key, each) -> fields.add(new NodeTuple(text(key.toString()), node(each, depth + 1))));
                yield new MappingNode(Tag.MAP, fields, style(map.values(), depth, 3));
            }
            case Collection<?> list -> {
                List<Node> items =
                        list.stream().map(each -> node(each, depth + 2)).toList();
                yield new SequenceNode(Tag.SEQ, items, style(list, depth, 0));
            }
            case String text -> text(text);
            case Boolean _ -> plain(Tag.BOOL, value);
            case Double _ -> plain(Tag.FLOAT, value);
            default -> plain(Tag.INT, value);
        };
    }

    private static Node plain(Tag tag, Object value) {
        return new ScalarNode(tag, value.toString(), null, null, ScalarStyle.PLAIN);
    }

    private static ScalarNode text(String text) {
        if (text.contains(NO_BREAK)) {
            return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.DOUBLE_QUOTED);
        }
        var style = FieldsCodec.isText(text) ? ScalarStyle.PLAIN : ScalarStyle.SINGLE_QUOTED;
        return new ScalarNode(Tag.STR, text, null, null, text.contains("\n") ? ScalarStyle.LITERAL : style);
    }

    /** Puts a few scalars into one line, except at the top level. */
    private static FlowStyle style(Collection<?> values, int depth, int most) {
        boolean small = values.stream()
                .noneMatch(v -> v instanceof Map
                        || v instanceof Collection
                        || v.toString().contains("\n"));
        return values.isEmpty() || depth > 1 && small && values.size() <= most ? FlowStyle.FLOW : FlowStyle.BLOCK;
    }
}
