package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Gate;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.Programs;
import io.kha.fixtures.HistoryWrites;
import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Read;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Manifests, histories and Helm records may have any type anywhere, and text after their end. No error of the JSON library gets out. */
class WrongTypesTest {
    private static final List<String> VALUES =
            List.of("null", "7", "1.5", "true", "\"25%\"", "\"False\"", "[1]", "{\"a\":1}", "99999999999999999999");
    private static final String RECORD = "/api/v1/namespaces/default/secrets/sh.helm.release.v1.web.v1";
    private static final Path CHART = Path.of("target", "wrong-types").toAbsolutePath();
    private static final Cluster BARE = Cluster.of(
            "prod",
            c -> c.kubernetes("1.35.6")
                    .masters("10.0.0.11")
                    .workers("10.0.0.21")
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.apt(a -> a.uri("https://packages.example.org/k8s"))));

    @BeforeAll
    static void writeChart() throws IOException {
        Files.createDirectories(CHART.resolve("web/templates"));
        Files.writeString(CHART.resolve("helm"), "#!/bin/sh\n");
        Files.writeString(CHART.resolve("web/Chart.yaml"), "{apiVersion: v2, name: web, version: 1.0.0}");
        Files.writeString(
                CHART.resolve("web/templates/map.yaml"),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {mode: '{{ .Values.mode }}'}}");
    }

    @Test
    @TakesTurns
    void aManifestIsAppliedOrRefused() throws IOException {
        sample(manifest(), WrongTypesTest::withManifest);
        var variants = variants(manifest());
        says("Applied", withManifest(variants.get("/items/1/spec/template/spec/hostNetwork = null")));
        says("HTTP 400", withManifest(variants.get("/items/0/metadata/labels = [1]")));
    }

    @Test
    void aHistoryIsReadOrCountsAsDamaged() {
        sample(history(), WrongTypesTest::withHistory);
        assertEquals(withHistory(history()), withHistory(history() + " trailing"));
        assertTrue(withHistory("[{\"revision\":").startsWith("0 revisions"));
    }

    @Test
    void aHelmRecordIsReadOrNamed() {
        sample(helmRecord(), WrongTypesTest::withHelmRecord);
        assertEquals(withHelmRecord(helmRecord()), withHelmRecord(helmRecord() + " trailing"));
        says("no changes", withHelmRecord(helmRecord()));
        assertFalse(withHelmRecord(variants(helmRecord()).get("/manifest = 7")).contains("Exception"));
        for (var record : List.of("[]", "{\"name\":", "7", "null", "{\"chart\":7}")) {
            says("is not a Helm release record that kha can read", withHelmRecord(record));
        }
    }

    @Test
    void aNamespaceOfTheWrongTypeDoesNotMeanTheDefault() {
        var job = Gate.job("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: check, namespace: [shop]},
                 spec: {template: {spec: {containers: [{name: check, image: check}]}}}}
                """);
        var refused = assertThrows(KhaException.class, () -> BARE.with(c -> c.maintenance(m -> m.beforeDrain(job))));
        says("this is not the manifest of one Job", refused.getMessage());
    }

    private static void says(String part, String result) {
        assertTrue(result.contains(part), result);
    }

    /** Tries some of the variants; which ones changes with each commit. */
    private static void sample(String json, UnaryOperator<String> result) {
        var variants = List.copyOf(variants(json).entrySet());
        int stride = Sample.stride(17);
        for (int i = Sample.offset(stride); i < variants.size(); i += stride) {
            var said = result.apply(variants.get(i).getValue());
            assertFalse(said.contains("Exception"), variants.get(i).getKey() + ": " + said);
        }
    }

    /** The document with one value replaced, for each value and each replacement, and with text after its end. */
    static Map<String, String> variants(String json) {
        var root = JsonParser.parseString(json);
        var all = new LinkedHashMap<String, String>();
        vary(root, "", change -> all.put(change, root.toString()));
        VALUES.forEach(value -> all.put("the whole = " + value, value));
        List.of(" trailing", "}", "\n{}", "\nnull").forEach(end -> all.put("then " + end.strip(), json + end));
        all.put("cut off", json.substring(0, json.length() / 2));
        return all;
    }

    private static void vary(JsonElement node, String path, Consumer<String> changed) {
        if (node.isJsonObject()) {
            node.getAsJsonObject()
                    .entrySet()
                    .forEach(field -> replace(field.getValue(), field::setValue, path + "/" + field.getKey(), changed));
        } else if (node.isJsonArray()) {
            var list = node.getAsJsonArray();
            for (int i = 0; i < list.size(); i++) {
                int index = i;
                replace(list.get(i), value -> list.set(index, value), path + "/" + i, changed);
            }
        }
    }

    private static void replace(JsonElement node, Consumer<JsonElement> set, String path, Consumer<String> changed) {
        for (var value : VALUES) {
            set.accept(JsonParser.parseString(value));
            changed.accept(path + " = " + value);
        }
        set.accept(node);
        vary(node, path, changed);
    }

    static String manifest() throws IOException {
        return new Gson()
                .toJson(new Yaml().<Object>load(Files.readString(Path.of("src/test/resources/wrong-types.yaml"))));
    }

    static String withManifest(String json) {
        return result(Built.fleet(BARE), kha -> {
            var cluster = BARE.with(c -> c.addons(Addons.of(Manifests.of("shop", json))));
            var plan = kha.plan(cluster);
            var outcome = kha.apply(confirmed(plan));
            return plan.diff()
                    + outcome.getClass().getSimpleName()
                    + outcome.diagnostics()
                    + kha.plan(cluster).diff()
                    + kha.verify(cluster);
        });
    }

    static String history() {
        var files = HostParts.of(Built.fleet(BARE).hosts().getFirst()).files;
        return unpacked(files.state(Read.secret(HistoryWrites.FILE)).secret().reveal());
    }

    static String withHistory(String json) {
        var fleet = Built.fleet(BARE);
        fleet.hosts().getFirst().write(HistoryWrites.FILE, "0600", "root:root", packed(json));
        return result(fleet, kha -> {
            var history = kha.history(BARE);
            return history.size() + " revisions " + history
                    + kha.plan(BARE.with(c -> c.kubernetes("1.35.7"))).summary();
        });
    }

    private static Cluster withChart(String mode) {
        var chart = Chart.of("web", CHART.resolve("web")).namespace("default").values("mode: " + mode);
        return BARE.with(c -> c.addons(Addons.of(chart).helm(CHART.resolve("helm"))));
    }

    static String helmRecord() {
        var secret = JsonParser.parseString(
                Built.fleet(withChart("slow")).ask("GET", RECORD, "", "").body());
        var data =
                secret.getAsJsonObject().getAsJsonObject("data").get("release").getAsString();
        return unpacked(Base64.getDecoder().decode(Base64.getDecoder().decode(data)));
    }

    static String withHelmRecord(String json) {
        var fleet = Built.fleet(withChart("slow"));
        var data = Base64.getEncoder().encodeToString(Base64.getEncoder().encode(packed(json)));
        fleet.ask("PATCH", RECORD, "application/merge-patch+json", "{\"data\":{\"release\":\"" + data + "\"}}");
        return result(
                fleet,
                kha -> kha.plan(withChart("slow")).diff()
                        + kha.plan(withChart("fast")).diff()
                        + kha.plan(BARE).diff()
                        + kha.verify(withChart("slow")));
    }

    /** What the calls return, or the message of kha's refusal. Any other exception fails the test. */
    private static String result(SimulatedFleet fleet, Function<Kha, String> calls) {
        try (var kha = Built.kha(fleet)) {
            return calls.apply(kha);
        } catch (KhaException e) {
            return e.getMessage();
        }
    }

    private static String unpacked(byte[] gzip) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] packed(String text) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
