package io.kha.k8s;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Addons;
import io.kha.Chart;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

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
        says("\"tls.key\" seems to be a secret", plan.problems());
        says("\"teal\"", plan.diff());
        says("values change: colour, cookieSecret, tls.key", kha.verify(changed).findings());
        var shown = new StringBuilder(plan.diff() + plan.toJson());
        kha.diagnose(changed, folder.resolve("diagnosis.zip"));
        try (var zip = new ZipInputStream(Files.newInputStream(folder.resolve("diagnosis.zip")))) {
            while (zip.getNextEntry() != null) {
                shown.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        assertFalse(shown.toString().contains("Zq7v"));
    }
}
