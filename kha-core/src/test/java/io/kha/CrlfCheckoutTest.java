package io.kha;

import static io.kha.fixtures.Plans.confirmed;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.*;

import io.kha.fixtures.TakesTurns;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.pki.CertificateAuthority;
import io.kha.internal.pki.Issuer;
import io.kha.internal.pki.KeyMaker;
import io.kha.step.Recipe;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Git's line endings change neither a plan nor a host. */
class CrlfCheckoutTest {
    private static final String SCRIPT = "#!/bin/sh\nuptime\n";
    private static final String IMAGE = "\211PNG\r\n\32\n";
    private static final CertificateAuthority CA = new Issuer(new SecureRandom(), KeyMaker.rsa(new SecureRandom()))
            .authority("corp", Duration.ofDays(36_500), Instant.parse("2020-01-01T00:00:00Z"));
    private static final String BASE = """
            name: one
            kubernetes: 1.36.2
            masters: [10.0.0.1]
            endpoint: nodeProxy
            network: {bridge: 10.244.0.0/16}
            pki: {etcdCa: {certificate: {file: ca.crt}, key: {file: ca.key}}}
            """;
    private static final String ALL = BASE + """
            programs: present
            kubeadm:
              files: {apiserver: {own.conf: {file: own.conf}}}
              oidc: {issuer: "https://login.example.org", clientId: k, ca: {file: ca.crt}}
            system:
              repositories: {corp.list: {file: corp.list}}
              files: {/etc/own.conf: {file: own.conf}, /opt/hidden: {secret: {file: script}}}
            addons:
              helm: ../helm
              install:
              - {name: tools, manifests: shop/templates}
              - {name: shop, chart: shop, values: values.yaml}
            """;

    @TempDir
    Path folder;

    private static String crlf(String text) {
        return text.replace("\n", "\r\n");
    }

    private Cluster checkout(String definition, String ending) throws IOException {
        var top = Files.createTempDirectory(folder, "checkout");
        Files.createDirectories(top.resolve("shop/templates"));
        var files = Map.of(
                "cluster.yaml", definition,
                "ca.crt", CA.certificate(),
                "ca.key", CA.key().revealText(),
                "own.conf", "a\nb\n",
                "script", SCRIPT,
                "corp.list", "deb https://apt.example.org stable main\n",
                "values.yaml", "banner: |\n  a\n  b\n",
                "shop/Chart.yaml", "name: shop\nversion: 1.0.0\n",
                "shop/templates/a.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n");
        for (var file : files.entrySet()) {
            Files.writeString(top.resolve(file.getKey()), file.getValue().replace("\n", ending));
        }
        Files.writeString(top.resolve("shop/logo.png"), IMAGE, ISO_8859_1);
        Files.writeString(top.resolve("shop/.DS_Store"), top.toString());
        Files.writeString(folder.resolve("helm"), SCRIPT);
        return Definition.read(top.resolve("cluster.yaml"));
    }

    @Test
    void bothCheckoutsHaveTheSameFilesAndDigests() throws IOException {
        var lf = checkout(ALL, "\n");
        var crlf = checkout(ALL, "\r\n");

        assertEquals(lf.system(), crlf.system());
        assertEquals(lf.kubeadm(), crlf.kubeadm());
        assertEquals(NormalForm.digest(lf), NormalForm.digest(crlf));
        try (var reader = new InventoryReader()) {
            assertEquals(NormalForm.of(lf, reader.read(lf)), NormalForm.of(crlf, reader.read(crlf)));
            var chart = reader.read(crlf).charts().get("shop").file();
            assertTrue(Files.readString(chart.path(), ISO_8859_1).contains(IMAGE));
        }
    }

    @Test
    void ofInlineTextsAndSecretsOnlyScriptsAreConverted() throws IOException {
        assertEquals(Content.of(SCRIPT), ConfigFile.text(crlf(SCRIPT)).content());
        assertEquals(ConfigFile.secret(Secret.of(SCRIPT)), ConfigFile.secret(Secret.of(crlf(SCRIPT))));
        assertEquals(Content.of("a\r\n"), ConfigFile.text("a\r\n").content());

        var cluster = checkout(BASE + "system: {files: {/etc/key: {secret: {file: own.conf}}}}", "\r\n");

        assertEquals(
                Content.of(Secret.of("a\r\nb\r\n")),
                cluster.system().files().get("/etc/key").content());
        assertTrue(cluster.warnings().toString().contains("the secret has CRLF"), cluster.warnings()::toString);
    }

    @Test
    void aScriptAmongTheBinariesIsRefused() throws IOException {
        var cluster = checkout(ALL, "\n");
        Files.writeString(folder.resolve("helm"), "#!/usr/bin/env -S bash -e -u\r\n");
        try (var reader = new InventoryReader()) {
            var refusal = assertThrows(KhaException.class, () -> reader.read(cluster));
            assertTrue(refusal.getMessage().contains("helm is a script with CRLF"), refusal::getMessage);
        }
    }

    @Test
    @TakesTurns
    void aClusterThatHasFilesWithCrlfKeepsItsCaAndGetsItsOriginalBack() throws IOException {
        var without = checkout(BASE, "\r\n");
        var definition = BASE.replace("10.0.0.1", "10.0.0.1, 10.0.0.2, 10.0.0.3");
        var withFile = definition + "system: {files: {/etc/own.conf: {file: own.conf, public: true}}}";
        var fleet = SimulatedFleet.of(checkout(definition, "\n"));
        var master = fleet.hosts().getFirst();
        try (var kha = Kha.over(fleet, o -> o.recipe(Recipe.standard(null)))) {
            kha.apply(kha.plan(without)).orThrow();
            var key = crlf(CA.key().revealText()).getBytes(ISO_8859_1);
            master.write("/etc/kubernetes/pki/etcd/ca.key", "0600", "root:root", key);
            master.write("/etc/kubernetes/pki/etcd/ca.crt", crlf(CA.certificate()));
            master.write("/etc/own.conf", "a\r\nb\r\n");

            var plan = kha.plan(checkout(withFile, "\r\n"));
            assertTrue(plan.diff().contains("only line endings differ: CRLF -> LF"), plan::diff);
            kha.apply(plan).orThrow();

            assertEquals("a\nb\n", master.text("/etc/own.conf"));
            for (var ending : List.of("\n", "\r\n")) {
                var next = kha.plan(checkout(withFile, ending));
                assertTrue(next.isUpToDate(), next::diff);
            }
            kha.apply(confirmed(kha.plan(checkout(definition, "\n")))).orThrow();
            assertEquals("a\r\nb\r\n", master.text("/etc/own.conf"));
        }
    }
}
