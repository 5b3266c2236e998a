package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.kha.Bundle;
import io.kha.Definition;
import io.kha.DefinitionReader;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.HttpProxy;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.util.Diagnostics;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Gives every key of the schema a dummy file, folder and URL, and reads it with a confined reader. */
class ConfinedKeysTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MARK = "DUMMY-4711";
    private static final FileTime NEVER = FileTime.fromMillis(1000);
    private static final String BASE = """
            {"name": "prod", "kubernetes": "1.36.2", "masters": ["10.0.0.11"], "network": {"bridge": "10.244.0.0/16"}}""";
    private static final DefinitionReader READER = DefinitionReader.confined().networks("10.0.0.0/24");

    /** Values for the keys that are required beside the one that is tried. */
    private static final Map<String, String> BESIDE = Map.of(
            "address", "10.0.0.12",
            "version", "1.0.0",
            "hostPath", "/etc/a",
            "mountPath", "/etc/a",
            "every", "1h",
            "vip", "10.0.0.80");

    private record Key(String name, Function<JsonNode, JsonNode> document) {}

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private Path file;
    private String url;

    @TempDir
    Path folder;

    @BeforeEach
    void dummies() throws IOException {
        file = Files.writeString(folder.resolve("dummy.yaml"), MARK + "\n");
        for (var path : List.of(file, folder)) {
            Files.setAttribute(path, "lastAccessTime", NEVER);
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private List<Key> keys() throws IOException {
        var keys = new ArrayList<Key>();
        var schema = JSON.readTree(Definition.schema());
        for (var top : schema.path("properties").properties()) {
            walk(top.getValue(), top.getKey(), it -> JSON.createObjectNode().set(top.getKey(), it), keys);
        }
        keys.add(new Key("extends", it -> JSON.createObjectNode().set("extends", it)));
        return keys;
    }

    private void walk(JsonNode schema, String name, Function<JsonNode, JsonNode> around, List<Key> keys) {
        var type = schema.path("type").toString();
        if (type.contains("string") && !type.contains("integer")) {
            keys.add(new Key(name, around));
        }
        schema.path("anyOf").forEach(form -> walk(form, name, around, keys));
        if (schema.has("items")) {
            walk(
                    schema.get("items"),
                    name,
                    it -> around.apply(JSON.createArrayNode().add(it)),
                    keys);
        }
        var fields = new LinkedHashMap<String, JsonNode>();
        schema.path("properties").properties().forEach(it -> fields.put(it.getKey(), it.getValue()));
        if (schema.path("additionalProperties").isObject()) {
            fields.put("any", schema.get("additionalProperties"));
        }
        var beside = JSON.createObjectNode();
        var values = new HashMap<>(BESIDE);
        values.putAll(Map.of("repository", url, "url", url, "issuer", url.replace("http:", "https:")));
        schema.path("required").forEach(it -> beside.put(it.asString(), values.getOrDefault(it.asString(), "a")));
        fields.forEach((key, value) -> walk(
                value, name + "." + key, it -> around.apply(beside.deepCopy().set(key, it)), keys));
    }

    private static String text(Key key, String value) throws IOException {
        var document = (ObjectNode) JSON.readTree(BASE);
        document.setAll((ObjectNode) key.document.apply(StringNode.valueOf(value)));
        return document.toString();
    }

    private void untouched(String what, Object shown) throws IOException {
        assertEquals(0, requests.get(), what);
        assertFalse(shown.toString().contains(MARK), what);
        for (var path : List.of(file, folder)) {
            assertEquals(NEVER, Files.getAttribute(path, "lastAccessTime"), what);
        }
    }

    private List<Diagnostic> errors(DefinitionReader reader, String text) throws IOException {
        try {
            untouched(text, Definition.toYaml(reader.text("tenant", text).read()));
            return List.of();
        } catch (InvalidClusterException e) {
            untouched(text, e.getMessage());
            return e.diagnostics();
        }
    }

    @Test
    @TakesTurns
    void everyKeyIsRefusedByItsName_orIsListedAsNamingNothingOfThisMachine(@TempDir Path own) throws IOException {
        var open = new TreeSet<String>();
        var refused = new TreeSet<String>();
        var generous = READER.folder(own).manifests(_ -> "{kind: List, items: []}\n");
        for (var key : keys()) {
            open.add(key.name);
            for (var value : List.of(file.toString(), folder.toString(), url)) {
                var text = text(key, value);
                errors(generous, text);
                if (errors(READER, text).stream()
                        .filter(it -> it.code().equals(ErrorCode.NOT_ALLOWED))
                        .anyMatch(it -> (key.name + ".").startsWith(it.where().replace("[0]", "") + "."))) {
                    refused.add(key.name);
                }
            }
        }
        open.removeAll(refused);
        var listed = new TreeSet<String>();
        for (var line : Files.readAllLines(Path.of("src/test/resources/unconfined-keys.txt"))) {
            var words = line.split(":? ", -1);
            Stream.of(words).skip(1).filter(_ -> !line.startsWith("#")).forEach(it -> listed.add(words[0] + it));
        }
        assertEquals(List.of(), open.stream().filter(it -> !listed.contains(it)).toList(), "see unconfined-keys.txt");
        assertEquals(List.of(), listed.stream().filter(it -> !open.contains(it)).toList(), "listed without need");
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void whatIsAcceptedIsNotTouchedByAPlanOrAnApply() throws IOException {
        var texts = new ArrayList<String>();
        for (var value : List.of(file.toString(), url)) {
            var together = BASE; // as many keys as fit into one cluster, which saves applies
            for (var key : keys()) {
                var alone = text(key, value);
                if (errors(READER, alone).isEmpty()) {
                    JsonNode more = JSON.readerForUpdating(JSON.readTree(together))
                            .readValue(key.document.apply(StringNode.valueOf(value)));
                    if (errors(READER, more.toString()).isEmpty()) {
                        together = more.toString();
                    } else {
                        texts.add(alone);
                    }
                }
            }
            assertTrue(together.split(Pattern.quote(value), -1).length > 15, together);
            texts.add(together);
        }
        for (var text : texts) {
            var cluster = READER.text("tenant", text).read();
            try (var kha = Built.kha(SimulatedFleet.of(cluster))) {
                var plan = kha.plan(cluster);
                kha.apply(plan).orThrow();
                untouched(text, plan.diff());
            }
        }
    }

    @Test
    void aManifestComesFromTheCaller_alsoAfterAChange() throws IOException {
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}\n";
        var reader = READER.text("base", BASE).text("more", "addons: {install: [{name: a, manifests: '" + url + "'}]}");
        var cluster = reader.manifests(_ -> map).read().with(c -> c.downloads(d -> d.proxy(HttpProxy.at(url))));
        assertEquals(map, ((Manifests) cluster.addons().all().getFirst()).text());
        var without = reader.manifests(_ -> null);
        assertEquals(
                ErrorCode.NOT_ALLOWED,
                assertThrows(KhaException.class, without::read).code());
        assertEquals(List.of(), Diagnostics.errors(without.validate()));
        var bundle = assertThrows(KhaException.class, () -> Bundle.write(cluster, folder.resolve("bundle")));
        assertEquals(ErrorCode.NOT_ALLOWED, bundle.code());
        untouched("the manifest", cluster);
    }

    @Test
    void aTrustedDefinitionReachesTheDummies() throws IOException {
        var thrown = assertThrows(KhaException.class, () -> Definition.parse("extends: " + file));
        assertTrue(thrown.getMessage().contains(MARK), thrown::getMessage);
        assertThrows(
                KhaException.class, () -> Definition.parse("addons: {install: [{name: a, manifests: '" + url + "'}]}"));
        assertEquals(1, requests.get());
    }
}
