package io.kha.internal.bundle;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.Version;
import io.kha.internal.releases.Architecture;
import io.kha.internal.util.DocumentText;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a bundle has, as its {@code bundle.json} says.
 *
 * @param leftOut the images that its author did not want, each a name, or the beginning of names and a {@code *}
 * @param packages by family, the packages that hosts need, each with the condition under which they do; empty for none
 */
public record Index(
        Version kubernetes,
        List<Architecture> architectures,
        List<Entry> entries,
        List<String> leftOut,
        Map<String, Map<String, String>> packages,
        List<Diagnostic> warnings) {
    static final String NAME = "bundle.json";
    static final int FORMAT = 1;

    public Index {
        architectures = List.copyOf(architectures);
        entries = List.copyOf(entries);
        leftOut = List.copyOf(leftOut);
        var families = new TreeMap<String, Map<String, String>>();
        packages.forEach((family, names) -> families.put(family, Collections.unmodifiableMap(new TreeMap<>(names))));
        packages = Collections.unmodifiableMap(families);
        warnings = List.copyOf(warnings);
    }

    public Stream<Entry> all(Entry.Kind kind) {
        return entries.stream().filter(entry -> entry.kind() == kind);
    }

    public List<String> names(Entry.Kind kind) {
        return all(kind).map(Entry::name).distinct().toList();
    }

    Optional<Entry> find(Entry.Kind kind, String name, String architecture) {
        return all(kind)
                .filter(entry ->
                        entry.name().equals(name) && entry.architecture().equals(architecture))
                .findFirst();
    }

    public String json() {
        var root = JSON.createObjectNode().put("format", FORMAT).put("kubernetes", kubernetes.toString());
        root.set(
                "architectures",
                JSON.valueToTree(architectures.stream().map(String::valueOf).toList()));
        var files = root.putArray("files");
        entries.forEach(entry -> files.addObject()
                .put("kind", entry.kind().toString())
                .put("name", entry.name())
                .put("architecture", entry.architecture())
                .put("size", entry.size())
                .put("sha256", entry.sha256()));
        root.set("withoutImages", JSON.valueToTree(leftOut));
        root.set("packages", JSON.valueToTree(packages));
        BundleText.addWarnings(root, warnings);
        return DocumentText.json(root) + "\n";
    }

    static JsonNode tree(byte[] json) {
        return JSON.readTree(new String(json, StandardCharsets.UTF_8));
    }

    /**
     * Reads a document of the known format.
     *
     * @throws IllegalArgumentException if a field has a value that kha does not write
     */
    static Index of(JsonNode root) {
        var packages = new TreeMap<String, Map<String, String>>();
        for (var family : root.path("packages").properties()) {
            var names = new TreeMap<String, String>();
            family.getValue().properties().forEach(it -> names.put(Shown.plain(it.getKey()), text(it.getValue())));
            packages.put(Shown.plain(family.getKey()), names);
        }
        var architectures = Lists.stream(root.path("architectures"))
                .map(word -> among(Architecture.values(), word))
                .toList();
        if (architectures.isEmpty()) {
            throw new IllegalArgumentException("it names no architecture");
        }
        return new Index(
                Version.parse(text(root.path("kubernetes"))),
                architectures,
                Lists.stream(root.path("files")).map(Index::entry).toList(),
                Lists.stream(root.path("withoutImages")).map(Index::text).toList(),
                packages,
                Lists.stream(root.path("warnings"))
                        .map(it -> Diagnostic.warning(
                                text(it.path("where")), text(it.path("what")), text(it.path("remedy"))))
                        .toList());
    }

    private static Entry entry(JsonNode file) {
        var kind = among(Entry.Kind.values(), file.path("kind"));
        var entry = new Entry(
                kind,
                text(file.path("name")),
                kind == Entry.Kind.PROGRAM || kind == Entry.Kind.IMAGE
                        ? among(Architecture.values(), file.path("architecture"))
                                .toString()
                        : "",
                file.path("size").asLong(-1),
                text(file.path("sha256")));
        if (entry.size() < 0 || !entry.sha256().matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException(entry + " has no size or no SHA-256");
        }
        return entry;
    }

    private static <T> T among(T[] known, JsonNode word) {
        return Stream.of(known)
                .filter(each -> String.valueOf(each).equals(asText(word)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(Shown.quoted(asText(word)) + " is unknown"));
    }

    private static String text(JsonNode value) {
        if (!value.isString()) {
            throw new IllegalArgumentException("a field is missing");
        }
        return Shown.visible(asText(value));
    }
}
