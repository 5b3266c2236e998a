package io.kha.internal.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Definition;
import io.kha.ErrorCode;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.fixtures.Sample;
import io.kha.internal.util.Lists;
import io.kha.internal.util.YamlTrees;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Random edits over the schema's keys, on the manual's definitions in several layouts. {@code -Dkha.edits=N} sets how many. */
@Tag("slow")
class RandomEditsTest {
    private static final int SEEDS = Integer.getInteger("kha.edits", 300);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```yaml\\n(.*?)^```");
    private static final Pattern FILE = Pattern.compile("(?<=[ \\[])\\w[\\w./-]*\\w(?=[]},\\s]|$)");
    private static final List<String> WORDS = List.of(
            "a: b",
            "it's",
            "x #y",
            "no",
            "1.30",
            "007",
            "[z]",
            "caf\u00e9 \ud83d\ude00",
            "two\nlines\n",
            "\"",
            "*x",
            "");

    /** A fragment gets the lines whose keys it lacks. */
    private static final String REST = """
            name: prod
            kubernetes: 1.36.2
            masters: [{name: "master-[1:3]", address: "10.0.0.[11:13]"}]
            workers: [{name: "worker-[1:4]", address: "10.0.0.[21:24]"}]
            endpoint: nodeProxy
            network: {flannel: 10.244.0.0/16}
            """;

    @TempDir
    Path folder;

    private final Set<String> editedKeys = new TreeSet<>();

    @Test
    void editsGiveTheWantedCluster_andLeaveOtherLines() throws IOException {
        var definitions = definitionsOfTheManual();
        assertTrue(definitions.size() >= 50, "only " + definitions.size() + " definitions");
        var overlays =
                definitions.stream().filter(it -> it.contains("extends:")).toList();
        var refused = new ArrayList<String>();
        var wrong = new ArrayList<String>();
        long first = Sample.firstSeed(SEEDS, 1_000_000_000);
        for (long seed = first; seed < first + SEEDS; seed++) {
            var random = new Random(new Random(seed).nextLong());
            var text = laidOut(one(random.nextInt(5) == 0 ? overlays : definitions, random), random);
            var file = Files.writeString(folder.resolve("cluster.yaml"), text);
            var cluster = Definition.read(file);
            assertEquals(text, Definition.edit(file, cluster), "seed " + seed);
            var wanted = changed(cluster, random);
            var changes = new ArrayList<List<String>>();
            changes(tree(cluster), tree(wanted), List.of(), changes);
            var report = "\nseed " + seed + ", " + changes + "\n" + text + "\n";
            try {
                var edited = Definition.edit(file, wanted);
                // A new path is written relative to the file, and a cluster that is read keeps its "..".
                var absolute = edited.replace("../", folder.getParent() + "/");
                var flaw = wanted.equals(Definition.read(Files.writeString(file, edited)))
                                || wanted.equals(Definition.read(Files.writeString(file, absolute)))
                        ? flaw(text, edited, changes)
                        : Optional.of("another cluster");
                flaw.ifPresent(it -> wrong.add(report + it + " in\n" + edited));
            } catch (KhaException e) {
                assertEquals(ErrorCode.UNSUPPORTED, e.code(), report);
                refused.add(report + e.getMessage());
            }
        }
        System.out.printf(
                "%d edits of %d keys in %d definitions: %d refused, %d wrong%n",
                SEEDS, editedKeys.size(), definitions.size(), refused.size(), wrong.size());
        refused.stream().limit(8).forEach(System.out::println);
        assertEquals(List.of(), wrong.stream().limit(6).toList());
        assertTrue(refused.size() * 50 <= SEEDS, refused.size() + " were refused");
    }

    @Test
    void aChangeOfAnotherLine_isAFlaw() {
        var text = "# top\nname: prod\nkubernetes: 1.36.2\ndns:\n  replicas: 2 # few\n";
        var edited = text.replace("1.36.2", "1.36.4");
        var changes = List.of(List.of("kubernetes"));
        assertEquals(Optional.empty(), flaw(text, edited, changes));
        assertEquals(Optional.of("line 1 has changed"), flaw(text, edited.replace("# top\n", ""), changes));
        assertEquals(Optional.of("line 2 has changed"), flaw(text, edited.replace("prod", "'prod'"), changes));
        assertEquals(Optional.of("line 5 has changed"), flaw(text, edited.replace(" # few", ""), changes));
    }

    /** Those that need only manifests, values and passwords beside them. */
    private List<String> definitionsOfTheManual() throws IOException {
        var blocks = new ArrayList<String>();
        try (var docs = Files.walk(Path.of("../docs"))) {
            var pages = Stream.concat(Stream.of(Path.of("../README.md")), docs);
            for (var page :
                    pages.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
                BLOCK.matcher(Files.readString(page)).results().forEach(it -> blocks.add(it.group(1)));
            }
        }
        var base = blocks.stream().filter(it -> it.startsWith("# base.yaml") && it.contains("name: shop"));
        Files.writeString(folder.resolve("base.yaml"), base.findFirst().orElseThrow());
        Files.copy(Path.of("../kha-examples/environments/outputs.json"), folder.resolve("outputs.json"));
        var definitions = new ArrayList<String>();
        for (var block : blocks) {
            var rest = REST.lines()
                    .filter(line -> !block.matches("(?ms).*^(extends|" + line.replaceFirst(":.*", "") + "):.*"));
            var text = block.replace("{env: ", "{file: ") + String.join("\n", rest.toList()) + "\n";
            if (read(text).isPresent()) {
                definitions.add(text);
            }
        }
        return definitions;
    }

    private Optional<Cluster> read(String text) throws IOException {
        if (text.matches("(?s).*\\b(manifests?|controller|job)\"? ?: ?\"?http.*")) {
            return Optional.empty(); // it would be downloaded
        }
        supply(text);
        try {
            return Optional.of(Definition.read(Files.writeString(folder.resolve("other.yaml"), text)));
        } catch (InvalidClusterException _) {
            return Optional.empty();
        }
    }

    private void supply(String text) throws IOException {
        for (var name : FILE.matcher(text).results().map(it -> it.group()).toList()) {
            var file = folder.resolve(name);
            boolean yaml = name.endsWith(".yaml");
            if ((yaml || text.contains("file: " + name)) && !name.contains("..") && Files.notExists(file)) {
                Files.createDirectories(file.getParent());
                var word = "%043d=".formatted(Math.abs((long) name.hashCode()));
                Files.writeString(
                        file,
                        yaml
                                ? "{apiVersion: v1, kind: Namespace, metadata: {name: n" + word.substring(30, 43)
                                        + "}}\n"
                                : word);
            }
        }
    }

    /** As it is, in block style, in flow style in one line or in many, or as JSON; perhaps with comments, CRLF and a BOM. */
    private static String laidOut(String given, Random random) {
        int layout = random.nextInt(6);
        var text = given;
        if (layout == 5) {
            text = YamlTrees.read(given).getFirst().toPrettyString() + "\n";
        } else if (layout > 1) {
            var root = compose(given);
            children(root).forEach(node -> restyle(node, layout == 2 ? FlowStyle.BLOCK : FlowStyle.FLOW));
            var options = new DumperOptions();
            options.setWidth(10_000);
            options.setPrettyFlow(layout == 4);
            options.setIndent(random.nextBoolean() ? 2 : 4);
            var out = new StringWriter();
            new Yaml(options).serialize(root, out);
            text = out.toString();
        }
        if (layout != 5 && random.nextBoolean()) {
            var inTexts = new HashSet<Integer>();
            texts(compose(text), inTexts);
            var lines = new ArrayList<>(text.lines().toList());
            for (int i = 0; i < lines.size(); i++) {
                var above = random.nextInt(4) == 0 ? "# \ud83d\ude00 above: [" + i + "\n" : "";
                lines.set(i, inTexts.contains(i) ? lines.get(i) : above + lines.get(i) + "  # line, " + i);
            }
            text = String.join("\n", lines) + "\n";
        }
        return (random.nextInt(3) == 0 ? "\ufeff" : "") + (random.nextInt(3) == 0 ? text.replace("\n", "\r\n") : text);
    }

    private static Node compose(String text) {
        return new Yaml().compose(new StringReader(text));
    }

    private static List<Node> children(Node node) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().stream().map(it -> it.getValueNode()).toList()
                : node instanceof SequenceNode list ? list.getValue() : List.of();
    }

    private static void restyle(Node node, FlowStyle style) {
        if (node instanceof CollectionNode<?> collection) {
            collection.setFlowStyle(style);
        }
        children(node).forEach(child -> restyle(child, style));
    }

    private static void texts(Node node, Set<Integer> lines) {
        if (node instanceof ScalarNode
                && node.getStartMark().getLine() < node.getEndMark().getLine()) {
            linesOf(node, lines);
        }
        children(node).forEach(child -> texts(child, lines));
    }

    private static void linesOf(Node node, Set<Integer> lines) {
        int last = node.getEndMark().getLine() - (node.getEndMark().getColumn() == 0 ? 1 : 0);
        if (node instanceof ScalarNode || ((CollectionNode<?>) node).getFlowStyle() == FlowStyle.FLOW) {
            IntStream.rangeClosed(node.getStartMark().getLine(), last).forEach(lines::add);
        } else {
            var inner = new TreeSet<Integer>();
            children(node).forEach(child -> linesOf(child, inner));
            IntStream.rangeClosed(node.getStartMark().getLine(), inner.last()).forEach(lines::add);
        }
    }

    private static JsonNode tree(Cluster cluster) throws IOException {
        return JSON.readTree(Definition.toJson(cluster));
    }

    /** One to three valid changes. They are made on the whole definition as JSON, which the editor has no part in. */
    private Cluster changed(Cluster cluster, Random random) throws IOException {
        var wanted = cluster;
        for (int left = 1 + random.nextInt(3); left > 0 || wanted.equals(cluster); ) {
            var tree = tree(wanted);
            var key = change(tree, List.of(Settings.CLUSTER), "", random);
            var read = read(tree.toString());
            if (read.isPresent() && !read.get().equals(wanted)) {
                wanted = read.get();
                editedKeys.add(key);
                left--;
            }
        }
        return wanted;
    }

    private String change(JsonNode node, List<Section<?, ?>> sections, String where, Random random) throws IOException {
        if (node instanceof ArrayNode list && !list.isEmpty()) {
            int index = random.nextInt(list.size());
            var item = list.get(index);
            switch (random.nextInt(6)) {
                case 0 -> list.remove(index);
                case 1 -> list.insert(random.nextInt(list.size() + 1), next(item, random));
                case 2 -> list.add(next(list.get(list.size() - 1), random));
                case 3 -> list.add(list.remove(item.has("address") || item.isString() ? index : list.size() - 1));
                default -> {
                    if (item.isContainer()) {
                        return change(item, sections, where, random);
                    }
                    list.set(index, next(item, random));
                }
            }
            return where;
        }
        if (!(node instanceof ObjectNode fields)) {
            return where;
        }
        var keys = sections.stream()
                .<Key<?, ?, ?>>flatMap(it -> it.keys().stream())
                .toList();
        var present = fields.properties().stream().map(it -> it.getKey()).toList();
        boolean free = keys.isEmpty() || (!present.isEmpty() && keys.stream().noneMatch(it -> fields.has(it.name())));
        var name = !present.isEmpty() && random.nextBoolean()
                ? one(present, random)
                : free ? "example.org/k" + random.nextInt(9) : one(keys, random).name();
        var key = keys.stream().filter(it -> it.name().equals(name)).findFirst();
        var below = key.map(it -> it.codec().sections()).orElse(sections);
        var at = free ? where : Value.beneath(where, name);
        int choice = random.nextInt(6);
        if (fields.has(name) && choice == 0) {
            fields.remove(name);
        } else if (fields.has(name) && choice > 1 && fields.get(name).isContainer()) {
            return change(fields.get(name), below, at, random);
        } else if (fields.has(name) && choice > 1) {
            fields.set(name, next(fields.get(name), random));
        } else if (key.isEmpty()) {
            fields.put(name, one(WORDS, random));
        } else {
            supply(key.get().toString());
            if (!where.isEmpty() && key.get().required() && !fields.has(name)) {
                fields.removeAll(); // another kind
            }
            fields.set(name, YamlTrees.read(key.get().example()).getFirst());
            if (!below.isEmpty() && random.nextBoolean()) {
                return change(fields.get(name), below, at, random);
            }
        }
        return at;
    }

    /** A similar value, such as the next address or version. */
    private static JsonNode next(JsonNode value, Random random) {
        if (value instanceof ObjectNode fields) {
            var copy = fields.deepCopy();
            for (var key : List.of("name", "address")) {
                if (copy.has(key)) {
                    copy.put(key, next(copy.get(key).asString()));
                }
            }
            return copy;
        }
        if (value.isString()) {
            return StringNode.valueOf(random.nextInt(5) == 0 ? one(WORDS, random) : next(value.asString()));
        }
        return JSON.valueToTree(value.isBoolean() ? (Object) !value.asBoolean() : (Object) (value.asLong() + 1));
    }

    private static String next(String text) {
        var number = Pattern.compile("(?s)(.*?)(\\d{1,6})(\\D*)").matcher(text);
        return number.matches()
                ? number.group(1) + (Integer.parseInt(number.group(2)) + 1) + number.group(3)
                : text + "2";
    }

    private static void changes(JsonNode before, JsonNode after, List<String> path, List<List<String>> found) {
        if (before.isObject() && after.isObject() && before.path("text").equals(after.path("text"))) {
            var keys = new TreeSet<String>();
            before.propertyNames().forEach(keys::add);
            after.propertyNames().forEach(keys::add);
            keys.forEach(key -> changes(before.path(key), after.path(key), Lists.with(path, key), found));
        } else if (!before.equals(after)) {
            found.add(path);
        }
    }

    /** Each line without a changed setting must still be there, in its order. In brackets, it may get or lose a comma. */
    private static Optional<String> flaw(String text, String edited, List<List<String>> changes) {
        if (text.startsWith("\ufeff") != edited.startsWith("\ufeff")
                || (text.contains("\r") ? edited.replace("\r\n", "").contains("\n") : edited.contains("\r"))) {
            return Optional.of("another BOM or line ending");
        }
        var affected = new HashSet<Integer>();
        changes.forEach(path -> affected(compose(text), path, affected));
        if (changes.contains(List.of("leaving"))) { // it hides hosts that workers still lists
            affected(compose(text), List.of("workers"), affected);
        }
        if (changes.contains(List.of("workers"))
                && YamlTrees.read(edited.replace("\ufeff", ""))
                        .getFirst()
                        .path("workers")
                        .isEmpty()) {
            affected(compose(text), List.of("leaving"), affected); // a name there has lost its address
        }
        var old = text.replace("\ufeff", "").replace(",", "").lines().toList();
        var rest = edited.replace("\ufeff", "").replace(",", "").lines().toList();
        var lines = text.lines().toList();
        for (int i = 0; i < old.size(); i++) {
            // A comma on a line of its own belongs to an entry, and so does a comment beside it.
            boolean besideChange = IntStream.of(i - 2, i - 1, i + 1, i + 2).anyMatch(affected::contains);
            if (lines.get(i).matches(besideChange ? " *,( +#.*)?" : " *,")) {
                continue;
            }
            int at = rest.indexOf(old.get(i));
            if (!affected.contains(i) && at < 0) {
                return Optional.of("line " + (i + 1) + " has changed");
            }
            rest = affected.contains(i) ? rest : rest.subList(at + 1, rest.size());
        }
        if (text.replace("\ufeff", "").startsWith("{")) {
            try {
                JSON.readTree(edited.replace("\ufeff", ""));
            } catch (JacksonException _) {
                return Optional.of("no JSON");
            }
        }
        return Optional.empty();
    }

    private static void affected(Node node, List<String> path, Set<Integer> lines) {
        if (path.isEmpty()
                || !(node instanceof MappingNode mapping)
                || mapping.getValue().isEmpty()) {
            linesOf(node, lines);
            return;
        }
        if (node.getStartMark().getLine() == node.getEndMark().getLine()) {
            lines.add(node.getStartMark().getLine());
        }
        for (var entry : mapping.getValue()) {
            if (((ScalarNode) entry.getKeyNode()).getValue().equals(path.getFirst())) {
                // An emptied mapping becomes {} beside its key.
                if (path.size() == 1 || children(entry.getValueNode()).size() <= 3) {
                    IntStream.range(
                                    entry.getKeyNode().getStartMark().getLine(),
                                    entry.getValueNode().getStartMark().getLine())
                            .forEach(lines::add);
                }
                affected(entry.getValueNode(), path.subList(1, path.size()), lines);
            }
        }
    }

    private static <T> T one(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }
}
