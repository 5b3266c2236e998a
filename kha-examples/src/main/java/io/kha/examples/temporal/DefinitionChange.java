package io.kha.examples.temporal;

import io.kha.ErrorCode;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Replaces top-level keys of a definition. Works on the document, so that references to secrets stay references. */
final class DefinitionChange {
    private static final List<String> KEYS = List.of("kubernetes", "programs", "images", "maintenance");

    private static final Pattern LOGIN = Pattern.compile("://[^/\\s]*@");

    private DefinitionChange() {}

    /** Refuses keys that differ from cluster to cluster, or that can hold secrets. */
    static void check(String change) {
        if (LOGIN.matcher(change).find()) {
            throw ErrorCode.INVALID_CALL.exception(
                    "the change has a URL with a login, which Temporal would store: use a URL without one");
        }
        for (var entry : mapping(change).getValue()) {
            if (!KEYS.contains(key(entry))) {
                throw ErrorCode.INVALID_CALL.exception(
                        "an upgrade cannot set \"" + key(entry) + "\": the keys are " + KEYS);
            }
        }
    }

    static String apply(String change, String definition) {
        var document = mapping(definition);
        var entries = new LinkedHashMap<String, NodeTuple>();
        Stream.of(document, mapping(change))
                .flatMap(node -> node.getValue().stream())
                .forEach(entry -> entries.put(key(entry), entry));
        document.setValue(List.copyOf(entries.values()));
        var text = new StringWriter();
        yaml().serialize(document, text);
        return text.toString();
    }

    /** Takes every value as text, so that numbers are written as they were read. */
    private static Yaml yaml() {
        var untyped = new Resolver() {
            @Override
            protected void addImplicitResolvers() {}
        };
        var options = new DumperOptions();
        return new Yaml(new SafeConstructor(new LoaderOptions()), new Representer(options), options, untyped);
    }

    private static String key(NodeTuple entry) {
        return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
    }

    private static MappingNode mapping(String text) {
        try {
            if (yaml().compose(new StringReader(text)) instanceof MappingNode mapping) {
                return mapping;
            }
        } catch (YAMLException e) {
            throw ErrorCode.INVALID_CALL.exception("the text is not YAML: " + e.getMessage(), e);
        }
        throw ErrorCode.INVALID_CALL.exception("the change has no keys: write for example \"kubernetes: 1.37.4\"");
    }
}
