package io.kha.internal.util;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.ErrorCode;
import java.lang.ref.SoftReference;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads objects, but parses the schema of a CRD only when somebody looks into it. Schemas are nine tenths of an add-on's text, and most plans
 * need none. To change a schema, copy its tree.
 */
public final class LazySchemas {
    public static final String KEY = "openAPIV3Schema";
    private static final Pattern MAPPING = Pattern.compile("\r?\n( +)[\\w-]+:\\s");

    private LazySchemas() {}

    public static JsonNode json(String text, Function<String, JsonNode> parser) {
        return read(text, KEY + "\":", at -> endOfBraces(text, at), part -> List.of(parser.apply(part)))
                .getFirst();
    }

    /** As {@link YamlTrees#ifReadable}, for a text that Helm or kha has checked. */
    public static List<JsonNode> yaml(String text) {
        return read(text, " " + KEY + ":", at -> endOfBlock(text, at), YamlTrees::ifReadable);
    }

    /** Puts a mark in the place of each schema. Unless all marks come back as values of that key, the text is parsed whole. */
    private static List<JsonNode> read(
            String text, String key, IntUnaryOperator end, Function<String, List<JsonNode>> parser) {
        var rest = new StringBuilder();
        int done = 0;
        var marks = new ArrayList<String>();
        for (int at = text.indexOf(key); at >= 0; at = text.indexOf(key, Math.max(done, at + 1))) {
            int to = end.applyAsInt(at + key.length());
            if (to > 0) {
                var mark = KEY + at + "-" + to;
                marks.add(mark);
                rest.append(text, done, at).append(key).append(" \"" + mark + "\"\n");
                done = to;
            }
        }
        var trees = marks.isEmpty() ? List.<JsonNode>of() : parser.apply(rest + text.substring(done));
        var parents = parents(trees);
        if (marks.isEmpty()
                || !marks.equals(
                        parents.stream().map(it -> asText(it.path(KEY))).toList())) {
            return parser.apply(text);
        }
        var whole = new Whole(() -> parents(parser.apply(text)));
        for (int i = 0; i < marks.size(); i++) {
            ((ObjectNode) parents.get(i)).set(KEY, whole.schema(i));
        }
        return trees;
    }

    private static List<JsonNode> parents(List<JsonNode> trees) {
        return trees.stream().flatMap(tree -> tree.findParents(KEY).stream()).toList();
    }

    /** 0 if no object begins here. */
    private static int endOfBraces(String text, int from) {
        boolean quoted = false;
        for (int i = text.startsWith("{", from) ? from : text.length(), depth = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && c == '{') {
                depth++;
            } else if (!quoted && c == '}' && --depth == 0) {
                return i + 1;
            }
        }
        return 0;
    }

    /** 0 if no mapping begins on the next line. */
    private static int endOfBlock(String text, int from) {
        var first = MAPPING.matcher(text).region(from, text.length());
        int column = from - KEY.length() - 2 - text.lastIndexOf('\n', from - 1);
        if (!first.lookingAt() || first.group(1).length() <= column) {
            return 0;
        }
        var indent = first.group(1);
        int line = first.start(1);
        while (line > 0 && (text.startsWith(indent, line) || text.startsWith("\n", line))) {
            line = text.indexOf('\n', line) + 1;
        }
        return line > 0 ? line : text.length();
    }

    /** Gives way when the heap is full, and is then parsed again. */
    private static final class Whole {
        private final Supplier<List<JsonNode>> parents;
        private SoftReference<List<JsonNode>> parsed = new SoftReference<>(null);

        Whole(Supplier<List<JsonNode>> parents) {
            this.parents = parents;
        }

        JsonNode schema(int index) {
            return new ObjectNode(JsonNodeFactory.instance, new AbstractMap<>() {
                @Override
                public Set<Map.Entry<String, JsonNode>> entrySet() {
                    var all = Objects.requireNonNullElseGet(parsed.get(), parents);
                    if (all.size() <= index) {
                        throw ErrorCode.UNSUPPORTED.exception(
                                "the schema of an add-on's CRD is too large or too deep to read",
                                "install that CRD without kha");
                    }
                    parsed = new SoftReference<>(all);
                    return all.get(index).path(KEY).properties();
                }
            });
        }
    }
}
