package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Endpoint;
import io.kha.Programs;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.state.RebuildFiles;
import io.kha.internal.recipe.state.ResetScope;
import io.kha.transport.Op;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A file {@code scripts/SCRIPT/NAME.yaml} with the files that it uses. The README beside them has the format. */
record ScriptCase(String script, String name, JsonNode data) {
    static final Path FOLDER = Path.of("src/test/resources/scripts");

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final Set<String> REPLACED = Set.of("command", "arguments", "restarting", "using");
    private static final Set<String> JOINED = Set.of("functions", "helpers", "setup", "start", "meanwhile");
    private static final Set<String> MERGED = Set.of("defining", "files", "short", "answers", "reliable", "tolerated");
    private static final Set<String> EXPECTED = Set.of("calls", "anyOrder", "exit", "output", "after");
    private static final Cluster CLUSTER = Cluster.builder("prod")
            .kubernetes("1.36.2")
            .programs(Programs.present())
            .masters(Samples.M1, Samples.M2, Samples.M3)
            .workers(Samples.W1)
            .endpoint(Endpoint.vip("10.0.0.10/24").on("eth0").port(8443))
            .network(Cni.flannel("10.244.0.0/16"))
            .build();

    /** The names of a folder's files of one kind, without their ending. */
    static List<String> names(Path folder, String ending) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(ending))
                    .map(file -> file.substring(0, file.length() - ending.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> namesOf(String script) {
        return names(FOLDER.resolve(script), ".yaml");
    }

    static ScriptCase read(String script, String name) throws IOException {
        var file = FOLDER.resolve(script).resolve(name + ".yaml");
        var all = YAML.createObjectNode();
        add(file, all, new LinkedHashSet<>());
        var own = YAML.readTree(file.toFile());
        Stream.concat(EXPECTED.stream(), Stream.of("again")).filter(own::has).forEach(k -> all.set(k, own.get(k)));
        for (var entry : own.path("again").properties()) {
            if (!EXPECTED.contains(entry.getKey())) {
                throw new IllegalArgumentException(file + " has the unknown key again." + entry.getKey());
            }
        }
        return new ScriptCase(script, name, all);
    }

    private static void add(Path file, ObjectNode all, Set<Path> seen) throws IOException {
        if (!seen.add(file.normalize())) {
            return;
        }
        var own = YAML.readTree(file.toFile());
        for (var used : texts(own.path("use"))) {
            var beside = file.resolveSibling(used + ".yaml");
            var shared = FOLDER.resolve("shared").resolve(used + ".yaml");
            add(Files.exists(beside) && !beside.equals(file) ? beside : shared, all, seen);
        }
        for (var entry : own.properties()) {
            var key = entry.getKey();
            if (REPLACED.contains(key)) {
                all.set(key, entry.getValue());
            } else if (JOINED.contains(key)) {
                all.put(key, all.path(key).asString("") + entry.getValue().asString() + "\n");
            } else if (MERGED.contains(key)) {
                var merged =
                        (ObjectNode) entry.getValue().deepCopy(); // first, because the first answer that fits is taken
                all.path(key).properties().forEach(e -> merged.putIfAbsent(e.getKey(), e.getValue()));
                all.set(key, merged);
            } else if (!EXPECTED.contains(key) && !key.equals("use") && !key.equals("again")) {
                throw new IllegalArgumentException(file + " has the unknown key " + key);
            }
        }
    }

    /** The texts of a list, or the one text. */
    static List<String> texts(JsonNode node) {
        var texts = new ArrayList<String>();
        for (var each : node.isValueNode() ? List.of(node) : node) {
            if (!each.isValueNode()) {
                throw new IllegalArgumentException("put this in quotes: " + each);
            }
            texts.add(each.asString());
        }
        return texts;
    }

    /** Whether the text fits a pattern, in which only {@code *} is special. */
    static boolean fits(String pattern, String text) {
        var expression = Arrays.stream(pattern.split("\\*", -1)).map(Pattern::quote);
        return Pattern.compile(expression.collect(Collectors.joining(".*")), Pattern.DOTALL)
                .matcher(text)
                .matches();
    }

    String text(String key) {
        return data.path(key).asString("");
    }

    /** The call with the command for which its first word may be short. */
    String spelledOut(String call) {
        var first = call.split(" ", 2)[0];
        return data.path("short").path(first).asString(first) + call.substring(first.length());
    }

    String shortened(String call) {
        return data.path("short").properties().stream()
                .filter(each -> call.startsWith(each.getValue().asString() + " "))
                .map(each -> each.getKey()
                        + call.substring(each.getValue().asString().length()))
                .reduce(call, (one, other) -> other.length() < one.length() ? other : one);
    }

    /** A map whose keys are patterns of calls. */
    Map<String, String> byCall(String key) {
        var map = new LinkedHashMap<String, String>();
        for (var each : data.path(key).properties()) {
            if (!each.getValue().isValueNode()) {
                throw new IllegalArgumentException("put this in quotes: " + each.getValue());
            }
            map.putIfAbsent(spelledOut(each.getKey()), each.getValue().asString(""));
        }
        return map;
    }

    List<String> argv() {
        return data.has("command")
                ? Stream.concat(ShellText.command(data.path("command")), texts(data.path("arguments")).stream())
                        .toList()
                : operation(call()).argv();
    }

    /** The standard input, which is the assembled script. */
    String input() {
        return data.has("command") ? "" : assembled(call());
    }

    /** The text that a host is sent. Its first argument is the script's name. */
    static String assembled(HostScript call) {
        return new String(Objects.requireNonNull(operation(call).input()).inline(), StandardCharsets.UTF_8);
    }

    private static Op.Exec operation(HostScript call) {
        return call.attached(Duration.ofMinutes(1), Map.of());
    }

    private HostScript call() {
        var call = HostScript.of(script).with(texts(data.path("arguments")));
        for (var library : texts(data.path("using"))) {
            call = call.using(
                    switch (library) {
                        case "reset-scope" -> ResetScope.FUNCTIONS;
                        case "reset" -> RebuildFiles.of(CLUSTER, false).wipe();
                        default -> ScriptText.of(library);
                    });
        }
        call = call.using(text("functions"));
        if (data.has("restarting")) {
            var host = Stream.of(Samples.M1, Samples.W1)
                    .filter(each -> each.name().equals(text("restarting")))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("restarting is m1 or w1"));
            call = call.restarting(host, CLUSTER);
        }
        for (var each : data.path("defining").properties()) {
            call = call.defining(each.getKey(), texts(each.getValue()));
        }
        return call;
    }
}
