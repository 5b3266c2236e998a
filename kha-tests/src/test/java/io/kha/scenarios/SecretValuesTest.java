package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.identity.History;
import io.kha.testing.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secrets among a chart's plain values. */
class SecretValuesTest extends WithSnapshots {
    @Test
    void noPlanAndNoDiagnosisHasThem_andVerifyNamesOnlyKeys() throws IOException {
        build("units");
        var shop = Files.createDirectory(folder.resolve("shop"));
        Files.writeString(shop.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        var helm = Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        var chart = Chart.of("shop", shop);
        apply(kha.plan(cluster.with(c -> c.addons(Addons.of(chart).helm(helm)))));
        var key = "-----BEGIN EC PRIVATE KEY-----\nZq7vKey1\n-----END EC PRIVATE KEY-----\n";
        var values = Map.of("tls", Map.of("key", key), "cookieSecret", "Zq7v-cookie", "colour", "teal");
        var changed = cluster.with(c -> c.addons(Addons.of(chart.values(values)).helm(helm)));

        var plan = kha.plan(changed);
        says("seems to be a secret: \"cookieSecret\", \"tls.key\"", plan.problems());
        says("colour: (not set) -> (hidden)", plan.diff());
        says("values change: colour, cookieSecret, tls.key", kha.verify(changed).findings());
        assertFalse((plan.diff() + plan.toJson() + diagnosis(changed)).contains("Zq7v"));
    }

    private String diagnosis(Cluster of) throws IOException {
        kha.diagnose(of, folder.resolve("diagnosis.zip"));
        return unzipped(folder.resolve("diagnosis.zip"));
    }

    /** With its history unpacked. The snapshot stays compressed: it is the cluster's data, with all Secrets. */
    private String backup(Cluster of) throws IOException {
        var backup = newFile();
        kha.backup(of, backup);
        var text = unzipped(backup.file());
        var history = Pattern.compile("H4sI[\\w+/=]+").matcher(text).results().findFirst();
        return text
                + History.unpacked(Secret.of(
                        Base64.getDecoder().decode(history.orElseThrow().group())));
    }

    private static String unzipped(Path file) throws IOException {
        var shown = new StringBuilder();
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                shown.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        return shown.toString();
    }

    private Cluster marked(boolean inline, int replicas, String mark) throws IOException {
        var shop = Files.createDirectories(folder.resolve("shop/templates")).getParent();
        Files.writeString(shop.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(shop.resolve("templates/all.yaml"), """
                {apiVersion: v1, kind: Secret, metadata: {name: all}, stringData: {a: '{{ .Values.hook }}', b: 'Zq7va Zq7vb'}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: first, annotations: {helm.sh/hook: pre-install}}, data: {a: %s}}
                """.formatted(
                        base64("pin: 739104628, ini: " + base64("bind = Zq7v-nested-a, Zq7v-nested-b"))));
        var text = """
                replicas: %d
                hook: https://chat.example.org/Zq7v-%2$s
                routes: [{to: Zq7v%2$s}]
                pin: 739104628
                image: shop:v1.2
                ini: "[ldap]\\nbind = Zq7v-nested-%2$s\\n"
                """.formatted(replicas, mark);
        var bare = Chart.of("shop", shop).secretValue("routes[0].key", Secret.of("Zq7v-declared"));
        var chart = inline ? bare.values(text) : bare.values(Files.writeString(folder.resolve("values.yaml"), text));
        var helm = Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        return cluster.with(c -> c.addons(Addons.of(chart).helm(helm)));
    }

    /** The history names the chart's directory, which an adoption would not read. */
    private Cluster recorded(Host master) {
        return Definition.parse(kha.history(master).getFirst().definition());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void aLostDefinitionComesBackWithTheValuesThatNoSecretHas() throws IOException {
        build("units");
        marked(true, 1, "a"); // writes the chart
        var chart = Chart.of("shop", folder.resolve("shop"));
        var later = Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}\n");
        Function<String, Cluster> with = values -> cluster.with(
                c -> c.addons(Addons.of(chart.values(values), later).helm(folder.resolve("helm"))));
        var first = with.apply("{colour: teal, port: 8080, tag: '1.10', from: ['{podSubnet}']}");
        var master = cluster.masters().getFirst();
        apply(kha.plan(first));
        assertEquals(first.addons(), recorded(master).addons());
        assertTrue(kha.plan(recorded(master)).isUpToDate());

        cluster.masters().forEach(host -> fleet.host(host.name()).delete(Notes.HISTORY));
        apply(kha.plan(first)); // only records
        assertEquals(first.addons(), recorded(master).addons());

        fleet.failAt(point -> point.op() != null && point.op().describe().contains("/etc/motd"), Fault.exit(1, "no"));
        var unrelated = first.with(c -> c.system(s -> s.file("/etc/motd", ConfigFile.text("hello"))));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(unrelated)));
        assertEquals(first.addons(), recorded(master).addons());

        var second = with.apply("{hook: teal, colour: pink}");
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("helm upgrade"), Fault.exit(1, "no"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(second))));
        says("helm get values", kha.history(master).get(0).needs());
        assertFalse(kha.history(master).get(0).definition().contains("pink"));
        says("teal", kha.history(master).get(1).definition());

        apply(kha.plan(second));
        says("pink", kha.history(master).get(0).definition());
        assertFalse(kha.history(master).stream().anyMatch(it -> it.definition().contains("teal")));
    }

    /** A chart that gives its values to a Secret and a Deployment, and drops a ConfigMap if {@code end} changes. */
    private Chart store(boolean inline, String values) throws IOException {
        var shop = Files.createDirectories(folder.resolve("shop/templates")).getParent();
        Files.writeString(shop.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(shop.resolve("templates/all.yaml"), """
                {apiVersion: v1, kind: Secret, metadata: {name: all}, stringData: {a: 'pin={{ .Values.cache.size }}'}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: 'map{{ .Values.end }}'}}
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      tolerations: [{operator: Exists}]
                      containers:
                        - name: app
                          image: 'app:{{ .Values.image.tag }}'
                          args: ['{{ .Values.host }}']
                          env: [{name: A, value: '{{ .Values.password }}'}]
                          resources: {limits: {memory: '{{ .Values.persistence.size }}'}}
                """);
        var bare = Chart.of("shop", shop);
        return inline ? bare.values(values) : bare.values(Files.writeString(folder.resolve("values.yaml"), values));
    }

    private Cluster with(Chart chart) throws IOException {
        var helm = Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        return cluster.with(c -> c.addons(Addons.of(chart).helm(helm)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void publicValuesAreInTheEditsTheDiffAndTheObjects(boolean inline) throws IOException {
        build("units");
        var values = "{end: %d, image: {tag: %s}, persistence: {size: %s}, host: %s.example.org, colour: %4$s}";
        var first = store(inline, values.formatted(1, "v1.2.3", "10Gi", "old"));
        says("persistence.size: 10Gi", applied(with(first), new ArrayList<>()).diff());
        var declared = kha.plan(with(first.publicValues("host")));
        assertTrue(declared.isEmpty(), declared::diff);

        var second =
                with(store(inline, values.formatted(2, "v1.3.0", "1Gi", "new")).publicValues("host"));
        var plan = kha.plan(second);
        assertEquals(
                List.of("add [shop]", "change [shop]"),
                plan.highlights().stream()
                        .filter(it -> it.kind().equals(Highlight.EDIT))
                        .map(it -> it.action() + " " + it.components())
                        .distinct()
                        .sorted()
                        .toList());
        var edits = plan.highlights().stream()
                .filter(it -> it.kind().equals(Highlight.EDIT))
                .map(it -> it.subject().replace("addons.install.shop.", "") + " " + it.before() + " " + it.after());
        assertEquals(
                List.of(
                        "publicValues  [host]",
                        "values ... ...",
                        "values.end 1 2",
                        "values.host old.example.org new.example.org",
                        "values.image.tag v1.2.3 v1.3.0",
                        "values.persistence.size 10Gi 1Gi"),
                edits.sorted().toList());
        says("chart shop values persistence.size: 10Gi -> 1Gi", plan.summary());
        says("chart shop values: hidden values change", plan.summary());
        says("colour: (hidden) -> (hidden)", plan.diff());
        says("\n      image.tag: v1.2.3 -> v1.3.0", plan.diff());
        says("persistence.size: 10Gi -> 1Gi", plan.toJson());

        assertInstanceOf(
                Outcome.Failed.class, kha.apply(confirmed(plan))); // renders the chart, and stops for the ConfigMap
        var rendered = applied(second, new ArrayList<>()).diff();
        says("args[0] (old.example.org -> new.example.org)", rendered);
        says("image (app:v1.2.3 -> app:v1.3.0)", rendered);
        says("limits.memory (10Gi -> 1Gi)", rendered);
    }

    @Test
    void manyPublicValuesDoNotHideAShrinkingVolume() throws IOException {
        build("units");
        var values = "{end: 1, a: #, b: #, c: #, d: #, e: #, f: #, g: #, h: #, image: {tag: %s}, volume: {size: %s}}";
        applied(with(store(false, values.replace("#", "old").formatted("v1.2.3", "10Gi"))), new ArrayList<>());
        var plan = kha.plan(with(store(false, values.replace("#", "new").formatted("v1.3.0", "1Gi"))
                .publicValues("a", "b", "c", "d", "e", "f", "g", "h")));
        says("Changed:  chart shop values volume.size: 10Gi -> 1Gi\n", plan.summary());
        says("chart shop values image.tag: v1.2.3 -> v1.3.0\n", plan.summary());
        says("more: addons.install (the diff has them all)", plan.summary());
        says("h: old -> new\n          chart shop: + publicValues=[a,b,c,d,e,f,g,h]\n", plan.diff());
    }

    /** Each secret has 7391, and is also at a public place. */
    private Cluster disguised(boolean inline, int n) throws IOException {
        var values = """
                end: #
                password: 7391#Gi
                persistence: {size: 7391#Gi}
                auth: {token: v1.7391.#}
                version: v1.7391.#
                env: [{name: API_KEY, value: v2.7391.#}]
                proxy: {tag: v2.7391.#}
                db: {url: 'postgres://shop:7391#Mi@db/shop', memory: 7391#Mi}
                host: v3.7391.#
                """.replace("#", "" + n);
        return with(store(inline, values)
                .secretValue("image.tag", Secret.of("v3.7391." + n))
                .publicValues("password", "auth", "env", "db", "image.tag", "host"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void passwordsThatLookLikeTagsOrQuantitiesAreShownNowhere(boolean inline) throws IOException {
        build("units");
        var shown = new ArrayList<Object>();
        applied(disguised(inline, 1), shown);
        var second = disguised(inline, 2);
        shown.addAll(
                List.of(diagnosis(second), kha.verify(second), kha.plan(second).toJson()));
        shown.add(assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(second)), shown::add)));
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("helm upgrade"),
                Fault.exit(1, "bad 73912Gi v1.7391.2 v2.7391.2 73912Mi v3.7391.2"));
        shown.add(kha.apply(confirmed(kha.plan(second)), shown::add));
        says("bad ****** ******", shown);
        applied(second, shown);
        shown.add(backup(second));
        says("definition=name: prod", shown);

        // Only Helm's record knows the former secrets. The template puts the cache's size into a Secret.
        var plain = "{end: 2, image: {tag: v4.0.0}, persistence: {size: 1Gi}, cache: {size: %s}}";
        says(
                "persistence.size: (hidden) -> 1Gi",
                applied(with(store(inline, plain.formatted("5Gi"))), shown).diff());
        says(
                "cache.size: (hidden) -> (hidden)",
                applied(with(store(inline, plain.formatted("73913Ki"))), shown).diff());

        kha.history(cluster).forEach(revision -> shown.add(revision.definition() + revision.edits()));
        var marks = Pattern.compile("7391\\d[KMG]i|\\.7391\\.");
        assertEquals(
                List.of(), shown.toString().lines().filter(marks.asPredicate()).toList());
    }

    private Plan applied(Cluster wanted, List<Object> shown) {
        var plan = kha.plan(wanted);
        shown.addAll(List.of(plan.summary(), plan.diff(), plan.toJson()));
        kha.apply(confirmed(Plan.read(wanted, plan.toJson())), shown::add).orThrow();
        assertTrue(kha.plan(wanted).isUpToDate());
        return plan;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void noValueIsShownWhateverItsKey_andASavedPlanIsBoundToThem(boolean inline) throws IOException {
        build("units");
        var shown = new ArrayList<Object>();
        var first = marked(inline, 2, "a");
        var encoded = base64("bind Zq7v-nested-a;");
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("helm upgrade"),
                Fault.exit(
                        1,
                        "shop:v1.2 bad Zq7va, Zq7v-nested-a, 739104628, " + encoded
                                + " {\"data\":{\"a\":\"Zq7v-old\"}}"));
        shown.add(kha.apply(confirmed(kha.plan(first)), shown::add));
        says("shop:v1.2 bad ******, ******, ******, ", shown);
        says(
                "\n      replicas: 2;\n      routes[0].key: (hidden)",
                applied(first, shown).diff());

        var approved = kha.plan(marked(inline, 2, "b")).toJson();
        for (var other : List.of("a", "c")) {
            shown.add(assertInstanceOf(
                    Outcome.Failed.class, kha.apply(confirmed(Plan.read(marked(inline, 2, other), approved)))));
        }
        assertTrue(kha.plan(first).isUpToDate());

        var second = marked(inline, 3, "b");
        shown.add(diagnosis(second));
        says(
                "replicas: 2 -> 3;\n      routes[0].to: (hidden) -> (hidden)",
                applied(second, shown).diff());
        applied(cluster, shown);
        kha.history(cluster).forEach(revision -> shown.add(revision.definition() + revision.needs()));
        var marks = Pattern.compile("Zq7v|739104628|" + encoded.substring(8, 20));
        assertEquals(
                List.of(), shown.toString().lines().filter(marks.asPredicate()).toList());
    }
}
