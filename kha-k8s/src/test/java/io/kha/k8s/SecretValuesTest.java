package io.kha.k8s;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.internal.recipe.base.Notes;
import io.kha.testing.Fault;
import java.io.IOException;
import java.nio.file.Files;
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
        var shown = new StringBuilder();
        kha.diagnose(of, folder.resolve("diagnosis.zip"));
        try (var zip = new ZipInputStream(Files.newInputStream(folder.resolve("diagnosis.zip")))) {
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
        var master = cluster.masters().get(0);
        apply(kha.plan(first));
        assertEquals(first.addons(), kha.adopt(master).addons());
        assertTrue(kha.plan(kha.adopt(master)).isUpToDate());

        cluster.masters().forEach(host -> fleet.host(host.name()).delete(Notes.HISTORY));
        apply(kha.plan(first)); // only records
        assertEquals(first.addons(), kha.adopt(master).addons());

        fleet.failAt(point -> point.op() != null && point.op().describe().contains("/etc/motd"), Fault.exit(1, "no"));
        var unrelated = first.with(c -> c.system(s -> s.file("/etc/motd", ConfigFile.text("hello"))));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(unrelated)));
        assertEquals(first.addons(), kha.adopt(master).addons());

        var second = with.apply("{hook: teal, colour: pink}");
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("helm upgrade"), Fault.exit(1, "no"));
        assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(second)));
        says("helm get values", kha.history(master).get(0).needs());
        assertFalse(kha.history(master).get(0).definition().contains("pink"));
        says("teal", kha.history(master).get(1).definition());

        apply(kha.plan(second));
        says("pink", kha.history(master).get(0).definition());
        assertFalse(kha.history(master).stream().anyMatch(it -> it.definition().contains("teal")));
    }

    private Plan applied(Cluster wanted, List<Object> shown) {
        var plan = kha.plan(wanted);
        shown.addAll(List.of(plan.summary(), plan.diff(), plan.toJson()));
        kha.apply(Plan.read(wanted, plan.toJson()), shown::add).orThrow();
        assertTrue(kha.plan(wanted).isUpToDate());
        return plan;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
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
        shown.add(kha.apply(kha.plan(first), shown::add));
        says("shop:v1.2 bad ******, ******, ******, ", shown);
        says(
                "\n      replicas: 2;\n      routes[0].key: (hidden)",
                applied(first, shown).diff());

        var approved = kha.plan(marked(inline, 2, "b")).toJson();
        for (var other : List.of("a", "c")) {
            shown.add(assertInstanceOf(Outcome.Failed.class, kha.apply(Plan.read(marked(inline, 2, other), approved))));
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
