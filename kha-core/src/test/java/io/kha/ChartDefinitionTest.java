package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.model.ChartValues;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Charts in a definition. */
class ChartDefinitionTest {
    private static final Chart REMOTE = Chart.of("shop", "oci://registry.example.org/charts", "shop", "1.2.3");
    private static final Addons HELM = Addons.none().helm(Path.of("/bin/sh"));
    private static final Cluster PLAIN = Cluster.of("prod", c -> c.kubernetes("1.36.2")
            .masters(Host.of("m1", "10.0.0.1"))
            .network(Cni.bridge("10.244.0.0/16"))
            .programs(Programs.present()));

    @TempDir
    Path folder;

    @Test
    void chartsAreWrittenAndReadInEveryPlaceAndForm() throws IOException {
        Files.writeString(folder.resolve("Chart.yaml"), "name: db");
        var password = Files.writeString(folder.resolve("password"), "swordfish\n");
        var local = Chart.of("db", folder)
                .namespace("data")
                .values(Files.writeString(folder.resolve("values.yaml"), "size: 1"))
                .secretValue("auth.a\\.b", Secret.of("swordfish"))
                .timeout(Duration.ofMinutes(20))
                .takeOver(true);
        var full = PLAIN.with(c -> c.network(
                        Cni.chart("10.244.0.0/16", REMOTE.name("net").values("a: null\nb: [1.5, '2']")))
                .cloudProvider(CloudProvider.external()
                        .controller(REMOTE.name("cloud").values(Map.of("a", Map.of("b", "no")))))
                .addons(HELM.install(List.of(local, REMOTE)).purge("old").keep("found")));
        var text = Definition.toYaml(full, where -> Map.of("file", password.toString()));
        assertFalse(text.contains("swordfish"), text);
        assertEquals(full, Definition.parse(text), text);
        assertEquals(
                "{\"size\":1,\"auth\":{\"a.b\":\"swordfish\"}}",
                ChartValues.of(local, full).toString());
        var wrong = assertThrows(
                InvalidClusterException.class, () -> Definition.parse(text.replace("name: net", "name: Net")));
        assertTrue(wrong.getMessage().contains(", network.chart.name"), wrong::getMessage);
    }

    @Test
    void allMistakesAreRefusedAtOnce() {
        var addons = Addons.of(
                        Chart.of("shop", "https://me:swordfish@example.org", "a/b", "^1.2")
                                .values("- 1"),
                        Chart.of("shop", folder).namespace("A").timeout(Duration.ZERO),
                        REMOTE.name("db").values("auth: text").secretValue("auth.password", Secret.of("swordfish")))
                .purge("db")
                .keep("shop");
        var refused = assertThrows(InvalidClusterException.class, () -> PLAIN.with(c -> c.addons(addons)));
        assertEquals(
                "install[0].repository install[0].chart install[0].version install[0].values install[1].name install[1].chart"
                        + " install[1].namespace install[1].timeout install[2].secretValue purge keep helm",
                refused.problems().stream()
                        .map(problem -> problem.where().replace("addons.", ""))
                        .collect(Collectors.joining(" ")));
        assertFalse(refused.getMessage().contains("swordfish"), refused::getMessage);
    }

    @Test
    void theWrongFileOrKeyIsNamedWithItsRemedy() throws IOException {
        var addons = Addons.of(
                        Chart.of("a", Files.writeString(folder.resolve("Chart.yaml"), "name: a")),
                        Manifests.of(
                                "b",
                                Files.writeString(folder.resolve("kustomization.yaml"), "a: b")
                                        .getParent()),
                        Manifests.of("c", URI.create("ftp://me:swordfish@example.org/c.yaml")),
                        Manifests.of("d", URI.create("http://127.0.0.1:99999/d.yaml")))
                .helm(Files.writeString(folder.resolve("helm.tar.gz"), ""));
        var said = assertThrows(InvalidClusterException.class, () -> PLAIN.with(c -> c.addons(addons)))
                .getMessage();
        assertTrue(
                said.matches("(?s).*not the archive of a chart.*output of kustomize.*ftp://.*:99999.*is an archive.*"),
                said);
        assertFalse(said.contains("swordfish"), said);

        var text = Definition.toYaml(PLAIN)
                + "addons: {install: [{name: a, chart: a/b, version: 1.2.3}, {name: b, manifests: b, namespace: b}]}";
        said = assertThrows(InvalidClusterException.class, () -> Definition.parse(text))
                .getMessage();
        assertTrue(said.contains("add repository") && !said.contains("move namespace"), said);
    }

    @Test
    void aPasswordAmongTheValuesIsWarnedOf() {
        var chart = REMOTE.values("{db: {rootPassword: swordfish, password: ''}, mountToken: true}");
        var warnings = PLAIN.with(c -> c.addons(HELM.install(List.of(chart)))).warnings().stream()
                .filter(warning -> warning.where().startsWith("addons"))
                .map(Problem::what)
                .toList();
        assertEquals(
                List.of("\"db.rootPassword\" seems to be a secret, and whoever has the definition can read it"),
                warnings);
    }

    @Test
    void wordsHaveTheTypesThatHelmGivesThem() {
        var values = REMOTE.values(
                "base: &base {a: y, b: Off, c: 0755, d: 2026-01-02, e: 12:30, f: 1e3, g: ~, 1: 'on'}\nmore: {<<: *base, a: 1.10}");
        assertEquals(
                "{\"1\":\"on\",\"a\":1.1,\"b\":false,\"c\":493,\"d\":\"2026-01-02\",\"e\":\"12:30\",\"f\":1000.0,\"g\":null}",
                ChartValues.json(Objects.requireNonNull(values.values().get("more"))));
        assertEquals(Map.of("a", true), REMOTE.values("a: y").values());
        assertEquals(REMOTE, REMOTE.values("# nothing\n"));
    }

    @Test
    void anyTextReachesAParserOfYamlAsItIs() {
        var pieces =
                "\"|\\|\n|\r|\t|\0|\u007f|\u0085|\u00a0|\u2028|\ufeff|\uffff|😀|ü|: | #|{{|$(|'|/|---| |a".split("\\|");
        var random = new Random(44);
        for (int i = 0; i < 300; i++) {
            var text = random.ints(6, 0, pieces.length).mapToObj(n -> pieces[n]).collect(Collectors.joining());
            var chart = REMOTE.values(Map.of(text, List.of(text))).secretValue("key", Secret.of(text));
            assertEquals(
                    chart.values(),
                    REMOTE.values(ChartValues.text(ChartValues.plain(chart, PLAIN)))
                            .values(),
                    text);
            assertEquals(
                    Map.of("key", text),
                    REMOTE.values(ChartValues.json(ChartValues.secret(chart, PLAIN)))
                            .values(),
                    text);
        }
    }
}
