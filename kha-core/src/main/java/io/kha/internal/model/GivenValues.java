package io.kha.internal.model;

import io.kha.internal.util.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.AbstractConstruct;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * The values of a chart, read when the definition named them.
 *
 * @param source the file; empty for given values
 * @param tree maps sorted by their keys, lists and scalars; a value can be null
 * @param trouble why the values could not be read; else empty
 */
public record GivenValues(String source, Map<String, Object> tree, String trouble) {
    public static final GivenValues NONE = new GivenValues("", Map.of(), "");

    public static GivenValues of(Map<String, ?> values) {
        return new GivenValues("", mapping("values", Objects.requireNonNull(values, "values")), "");
    }

    public static GivenValues of(String yaml) {
        return parsed("", GivenText.unmarked(Objects.requireNonNull(yaml, "values")));
    }

    public static GivenValues read(Path file) {
        var source = Objects.requireNonNull(file, "values").toAbsolutePath().toString();
        var given = GivenFile.read(file).asText(file);
        return given.trouble().isEmpty()
                ? parsed(source, GivenText.of(given.bytes()))
                : new GivenValues(source, Map.of(), given.trouble());
    }

    private static GivenValues parsed(String source, String text) {
        var shape = ManifestShape.trouble(text).replaceFirst("^the manifest", "the text of the values");
        if (!shape.isEmpty()) {
            return new GivenValues(source, Map.of(), shape.endsWith(" is empty") ? "" : shape);
        }
        try {
            var reader = new WithLetters();
            reader.setComposer(new Composer(
                    new ParserImpl(new YamlText(text), YamlText.unlimited()), new AsHelm(), YamlText.unlimited()));
            var read = reader.getSingleData(Object.class);
            return read == null || read instanceof Map
                    ? new GivenValues(source, read == null ? Map.of() : mapping("values", (Map<?, ?>) read), "")
                    : new GivenValues(source, Map.of(), "the values are not a mapping");
        } catch (MarkedYAMLException e) {
            var line = e.getProblemMark() == null
                    ? ""
                    : "line " + (e.getProblemMark().getLine() + 1) + ": ";
            return new GivenValues(source, Map.of(), "the values cannot be read: " + line + e.getProblem());
        } catch (YAMLException | IllegalArgumentException e) {
            return new GivenValues(source, Map.of(), "the values cannot be read: " + e.getMessage());
        }
    }

    /** SnakeYAML does not know y and n as booleans. */
    private static final class WithLetters extends SafeConstructor {
        WithLetters() {
            super(YamlText.unlimited());
            yamlConstructors.put(Tag.BOOL, new AbstractConstruct() {
                @Override
                public Object construct(Node node) {
                    return node instanceof ScalarNode word && word.getValue().matches("(?i)y|yes|on|true");
                }
            });
        }
    }

    /** The types that Helm gives to words without quotes: dates and times of day are text, and yes, on and y are true. */
    private static final class AsHelm extends Resolver {
        private static final String DIGITS = "-+.0123456789";

        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.BOOL, BOOL, "yYnNtTfFoO");
            addImplicitResolver(Tag.BOOL, Pattern.compile("[yYnN]"), "yYnN");
            addImplicitResolver(
                    Tag.INT, Pattern.compile("[-+]?(0b[01_]+|0x[0-9a-fA-F_]+|0[0-7_]*|[1-9][0-9_]*)"), DIGITS);
            addImplicitResolver(
                    Tag.FLOAT, Pattern.compile("[-+]?(\\.[0-9]+|[0-9][0-9_]*(\\.[0-9_]*)?)([eE][-+]?[0-9]+)?"), DIGITS);
            addImplicitResolver(Tag.MERGE, MERGE, "<");
            addImplicitResolver(Tag.NULL, NULL, "~nN\0");
            addImplicitResolver(Tag.NULL, EMPTY, null);
        }
    }

    private static Map<String, Object> mapping(String name, Map<?, ?> given) {
        var copy = new TreeMap<String, Object>();
        given.forEach((key, value) -> copy.put(String.valueOf(key), node(name + "." + key, value)));
        return Collections.unmodifiableMap(copy);
    }

    @Nullable
    private static Object node(String name, @Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return mapping(name, map);
        }
        if (value instanceof Collection<?> list) {
            var copy = new ArrayList<@Nullable Object>();
            list.forEach(each -> copy.add(node(name + "[" + copy.size() + "]", each)));
            return Collections.unmodifiableList(copy);
        }
        return value == null ? null : Given.node(name, value);
    }
}
