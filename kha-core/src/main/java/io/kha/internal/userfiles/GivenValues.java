package io.kha.internal.userfiles;

import io.kha.internal.util.Given;
import io.kha.internal.util.GivenText;
import io.kha.internal.util.Lists;
import io.kha.internal.util.NoBreakSpaces;
import io.kha.internal.util.UnreadableYaml;
import io.kha.internal.util.YamlDocuments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values of a chart, read when the definition named them.
 *
 * @param sources the files; none for given values
 * @param tree maps sorted by their keys, lists and scalars; a value can be null
 * @param trouble why the values could not be read; else empty
 */
public record GivenValues(List<String> sources, Map<String, Object> tree, String trouble) {
    public static final GivenValues NONE = new GivenValues(List.of(), Map.of(), "");

    public static GivenValues of(Map<String, ?> values) {
        return new GivenValues(List.of(), mapping("values", Objects.requireNonNull(values, "values")), "");
    }

    public static GivenValues of(String yaml) {
        return parsed(GivenText.unmarked(Objects.requireNonNull(yaml, "values")));
    }

    public static GivenValues read(List<Path> files) {
        var sources =
                files.stream().map(file -> file.toAbsolutePath().toString()).toList();
        var all = new HashMap<String, Object>();
        for (var file : files) {
            var given = GivenFile.read(file).asText(file);
            if (!given.trouble().isEmpty()) {
                return new GivenValues(sources, Map.of(), given.trouble());
            }
            var one = parsed(GivenText.of(given.bytes()));
            if (!one.trouble.isEmpty()) {
                return new GivenValues(
                        sources, Map.of(), (files.size() > 1 ? file.getFileName() + ": " : "") + one.trouble);
            }
            Given.mergeInto(all, one.tree);
        }
        return new GivenValues(sources, mapping("values", all), "");
    }

    private static GivenValues parsed(String text) {
        if (GivenText.isWebPage(text)) {
            return new GivenValues(List.of(), Map.of(), "the chart's values are a web page, not YAML");
        }
        var space = NoBreakSpaces.misplaced(text);
        if (space.isPresent()) { // Helm would silently read other keys
            return new GivenValues(List.of(), Map.of(), "in the chart's values, " + NoBreakSpaces.in(space.getAsInt()));
        }
        try {
            var all = new HashMap<String, Object>();
            for (var document : YamlDocuments.ofValues(text)) {
                if (!(document instanceof Map<?, ?> map)) {
                    return new GivenValues(List.of(), Map.of(), "the chart's values are not a mapping");
                }
                Given.mergeInto(all, map);
            }
            return new GivenValues(List.of(), mapping("values", all), "");
        } catch (UnreadableYaml e) {
            var trouble = e.about("the text of the values") + NoBreakSpaces.hint(text, e.line());
            return new GivenValues(List.of(), Map.of(), trouble);
        }
    }

    /**
     * These values with later ones merged into them. The result names files only if all its values come from files. Values that could not be
     * read stay so, to be reported.
     */
    public GivenValues plus(GivenValues later) {
        boolean readAgain = !sources.isEmpty() && later.sources.containsAll(sources);
        if (equals(NONE) || readAgain) {
            return later;
        }
        if (!trouble.isEmpty() || later.equals(NONE)) {
            return this;
        }
        var files =
                sources.isEmpty() || later.sources.isEmpty() ? List.<String>of() : Lists.concat(sources, later.sources);
        return new GivenValues(files, mapping("values", Given.merged(tree, later.tree)), later.trouble);
    }

    /** These values without those at some paths. The result names no files if it differs from them, or is empty. */
    public GivenValues minus(Collection<String> paths) {
        var rest = Given.treeMinus(tree, paths);
        return !trouble.isEmpty() || (rest.equals(tree) && !rest.isEmpty()) ? this : of(rest);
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
