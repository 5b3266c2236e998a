package io.kha.internal.ansible;

import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Values of an inventory stay nodes of YAML: most are never looked at, and may have tags or templates that only Ansible knows. */
final class Nodes {
    private static final int DEEPEST_MERGE = 5;

    private Nodes() {}

    /** @throws IllegalArgumentException with the line alone, because an inventory may have passwords */
    static Node parse(String text) {
        var options = new LoaderOptions();
        options.setTagInspector(tag -> true); // nothing is constructed
        options.setMaxAliasesForCollections(10_000);
        try {
            var root = new Yaml(options).compose(new StringReader(text));
            return root == null ? scalar("") : root;
        } catch (YAMLException e) {
            throw new IllegalArgumentException(
                    e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                            ? "line " + (marked.getProblemMark().getLine() + 1) + " is not valid YAML"
                            : "the file is too large, or not YAML");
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
        return node instanceof ScalarNode scalar && !scalar.getValue().matches("(?s).*(\\{\\{|\\{%|\\$ANSIBLE_VAULT).*")
                ? Optional.of(scalar.getValue())
                : Optional.empty();
    }

    /** The entries of a mapping, with those that it merges by {@code <<}; none for another value. */
    static Map<String, Node> fields(Node node) {
        var fields = new LinkedHashMap<String, Node>();
        var open = List.of(node);
        for (int depth = 0; depth < DEEPEST_MERGE && !open.isEmpty(); depth++) {
            open.forEach(each -> own(each).forEach(fields::putIfAbsent));
            open = open.stream()
                    .flatMap(Nodes::entries)
                    .filter(entry -> entry.getKeyNode().getTag().equals(Tag.MERGE))
                    .flatMap(entry -> (entry.getValueNode() instanceof SequenceNode list
                                    ? list.getValue()
                                    : List.of(entry.getValueNode()))
                            .stream())
                    .distinct()
                    .toList();
        }
        return fields;
    }

    /** Of a key that is there twice, Ansible takes the last value. */
    private static Map<String, Node> own(Node node) {
        var own = new LinkedHashMap<String, Node>();
        entries(node)
                .filter(entry -> !entry.getKeyNode().getTag().equals(Tag.MERGE))
                .forEach(entry -> own.put(
                        entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "", entry.getValueNode()));
        return own;
    }

    private static Stream<NodeTuple> entries(Node node) {
        return node instanceof MappingNode mapping ? mapping.getValue().stream() : Stream.empty();
    }
}
