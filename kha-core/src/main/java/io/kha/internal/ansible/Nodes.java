package io.kha.internal.ansible;

import io.kha.internal.util.NoBreakSpaces;
import io.kha.internal.util.Tabs;
import io.kha.internal.util.YamlText;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** Values of an inventory stay nodes of YAML: most are never looked at, and may have tags or templates that only Ansible knows. */
final class Nodes {
    private static final int DEEPEST = 50;
    private static final int LONGEST_TEXT = 4096;

    private Nodes() {}

    /** @throws IllegalArgumentException with the line alone, because an inventory may have passwords */
    static Node parse(String text, Limits limits) {
        var options = YamlText.unlimited();
        options.setTagInspector(_ -> true); // nothing is constructed
        options.setNestingDepthLimit(DEEPEST);
        try {
            var parser = new ParserImpl(new YamlText(Tabs.readable(text)), options) {
                @Override
                public Event getEvent() {
                    var event = super.getEvent();
                    limits.values.add(event instanceof NodeEvent ? 1 : 0);
                    return event;
                }
            };
            var root = new Composer(parser, new Resolver(), options).getSingleNode();
            return root == null ? scalar("") : root;
        } catch (YAMLException e) {
            throw new IllegalArgumentException(
                    e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                            ? "line " + (marked.getProblemMark().getLine() + 1) + " is not valid YAML"
                                    + NoBreakSpaces.hint(
                                            text, marked.getProblemMark().getLine() + 1)
                            : "the file is too large, nested too deeply, or not YAML");
        }
    }

    static Node scalar(String text) {
        return new ScalarNode(Tag.STR, text, null, null, DumperOptions.ScalarStyle.PLAIN);
    }

    static boolean isEmpty(Node node) {
        return node instanceof ScalarNode scalar
                && (scalar.getValue().isEmpty() || scalar.getTag().equals(Tag.NULL));
    }

    /** The text of a single value; empty if it is a template, is encrypted, or is no single value. */
    static Optional<String> text(Node node) {
        return node instanceof ScalarNode scalar
                        && scalar.getValue().length() <= LONGEST_TEXT
                        && Stream.of("{{", "{%", "$ANSIBLE_VAULT").noneMatch(scalar.getValue()::contains)
                ? Optional.of(scalar.getValue())
                : Optional.empty();
    }

    /** The entries of a mapping, with those that it merges by {@code <<}; none for another value. */
    static Map<String, Node> fields(Node node, Limits limits) {
        var fields = new LinkedHashMap<String, Node>();
        addFields(node, fields, limits, 0);
        return fields;
    }

    /** Of a key that is there twice, Ansible takes the last value. A mapping's own keys win, and then those of the first in a list. */
    private static void addFields(Node node, Map<String, Node> fields, Limits limits, int depth) {
        if (depth > DEEPEST) {
            throw new Limits.Exceeded("mappings merge each other more than " + DEEPEST + " levels deep");
        }
        var entries = node instanceof MappingNode mapping ? mapping.getValue() : List.<NodeTuple>of();
        limits.entries.add(1L + entries.size());
        var own = new LinkedHashMap<String, Node>();
        var merged = new ArrayDeque<Node>();
        for (var entry : entries) {
            if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                merged.push(entry.getValueNode());
            } else {
                own.put(entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "", entry.getValueNode());
            }
        }
        own.forEach(fields::putIfAbsent);
        merged.forEach(value -> items(value, limits).forEach(each -> addFields(each, fields, limits, depth + 1)));
    }

    /** The items of a list, or else the value itself. */
    static List<Node> items(Node node, Limits limits) {
        var items = node instanceof SequenceNode list ? list.getValue() : List.of(node);
        limits.entries.add(items.size());
        return items;
    }
}
