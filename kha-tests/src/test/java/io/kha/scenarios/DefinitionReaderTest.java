package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.DefinitionReader;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.InvalidClusterException;
import io.kha.KhaException;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.internal.definition.ClusterSources;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Diagnostics;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefinitionReaderTest {
    private static final String BASE = """
            name: prod
            kubernetes: 1.36.2
            masters: [10.0.0.11]
            network: {bridge: 10.244.0.0/16}
            """;
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}\n";
    private static final DefinitionReader READER =
            DefinitionReader.confined().networks("10.0.0.0/24").text("base", BASE);

    @TempDir
    Path folder;

    private static List<String> refused(DefinitionReader reader) {
        var thrown = assertThrows(InvalidClusterException.class, reader::read);
        assertEquals(ErrorCode.NOT_ALLOWED, thrown.code(), thrown::getMessage);
        assertEquals(thrown.diagnostics(), Diagnostics.errors(reader.validate()));
        assertThrows(InvalidClusterException.class, reader::readForInspection);
        return thrown.diagnostics().stream().map(Diagnostic::where).toList();
    }

    @Test
    void textsAreLaidOverEachOther_andMistakesHaveTheirPositions() {
        assertEquals(
                Definition.parse(BASE.replace("1.36.2", "1.37.0")),
                READER.text("new", "kubernetes: 1.37.0").read());
        var error = Diagnostics.errors(READER.text("new", "# more\nworkers: [10.0.0.21, 10.0.0.999]")
                        .validate())
                .getFirst();
        assertEquals(
                List.of("new", 2, 22, "workers[1]", ErrorCode.INVALID_DEFINITION),
                List.of(
                        error.source().orElseThrow(),
                        error.line().orElseThrow(),
                        error.column().orElseThrow(),
                        error.where(),
                        error.code()));
        assertEquals(
                2,
                READER.text("new", "a: b\n  c: d").validate().getFirst().line().orElseThrow());
        assertThrows(IllegalArgumentException.class, () -> READER.text("base", ""));
        assertThrows(IllegalStateException.class, DefinitionReader.confined()::read);
    }

    @Test
    void anEditIsConfinedToo() throws IOException {
        var own = Files.createDirectory(folder.resolve("own"));
        Files.writeString(own.resolve("base.yaml"), BASE);
        Files.writeString(own.resolve("map.yaml"), MAP);
        var outside = Files.writeString(folder.resolve("other.yaml"), BASE);
        var tenant = DefinitionReader.confined().networks("10.0.0.0/24").folder(own);
        var text = """
                extends: base.yaml
                workers: [10.0.0.21] # rack 1
                addons: {install: [{name: map, manifests: map.yaml}]}
                system: {files: {/etc/token: {secret: {env: TOKEN}}}}
                """;
        var reader = tenant.variables(Map.of("TOKEN", "swordfish")::get).text("prod", text);
        var cluster = reader.read();
        assertEquals(text.replace(".21", ".21, 10.0.0.22"), reader.edit(cluster.with(c -> c.addWorkers("10.0.0.22"))));

        for (var address : List.of("10.0.1.22", "w1.example.org")) {
            var wanted = cluster.with(c -> c.addWorkers(address));
            var e = assertThrows(KhaException.class, () -> reader.edit(wanted));
            assertEquals(ErrorCode.NOT_ALLOWED, e.code(), e::getMessage);
        }
        var plain = READER.read();
        for (var other : List.of("extends: " + outside, BASE + "system: {files: {/etc/a: {secret: {env: PATH}}}}")) {
            var e = assertThrows(
                    KhaException.class, () -> tenant.text("prod", other).edit(plain));
            assertEquals(ErrorCode.NOT_ALLOWED, e.code(), e::getMessage);
        }
        assertThrows(
                IllegalStateException.class, () -> READER.text("more", "{}").edit(plain));
    }

    @Test
    void everyAddressIsListed_andHasToBeAllowed() {
        var reader = READER.text("more", """
                workers: [W1.example.org, {address: 10.0.0.21, name: w2, ssh: {address: 10.9.0.1}}]
                pools: [{name: a, hosts: [w2, "10.9.0.[2:3]"], ssh: {jump: "ops@10.0.0.5,[fd00::1]:22"}}]
                etcd: {members: [10.9.0.4]}
                leaving: [{address: 10.9.0.5, ssh: {jump: 10.9.0.6}}]
                ssh: {jump: "ops@10.9.0.7:2222"}
                endpoint: {existing: api.example.org, port: 6443}
                downloads:
                  mirror: https://10.9.0.8/files
                  sites: {github.com: "https://10.9.0.9"}
                  proxy: http://10.9.0.10:3128
                """)
                .allow("ssh.jump", "ssh.address", "downloads.mirror", "downloads.sites", "downloads.proxy");
        assertEquals(
                "workers[0] workers[1].ssh.address pools[0].hosts[1] pools[0].hosts[2] pools[0].ssh.jump etcd.members[0] leaving[0]"
                        + " leaving[0].ssh.jump ssh.jump endpoint downloads.mirror downloads.sites.github.com downloads.proxy",
                String.join(" ", refused(reader)));
        assertEquals(16, reader.addresses().size());
        var allowed = reader.networks("10.9.0.0/28", "fd00::/64")
                .addresses(Set.of("w1.example.org", "api.example.org")::contains);
        assertEquals(4, allowed.read().workers().size());
        assertEquals(List.of("masters[0]"), refused(DefinitionReader.confined().text("base", BASE)));
    }

    @Test
    void theFilesOfALoginCanOnlyBeIgnored() {
        for (var key : List.of("key", "knownHosts", "config", "inventory")) {
            var reader = READER.folder(folder).text("more", "ssh: {" + key + ": a}");
            assertEquals(List.of("ssh." + key), refused(reader));
            assertThrows(IllegalArgumentException.class, () -> reader.allow("ssh." + key));
            assertEquals(READER.read(), reader.ignore("ssh." + key).read());
        }
    }

    @Test
    void theCallersMistakesAreNamed() {
        assertEquals(
                "10.0.7.1/24 has host bits set: for its network, write 10.0.7.0/24",
                assertThrows(IllegalArgumentException.class, () -> READER.networks("10.0.7.1/24"))
                        .getMessage());
        for (var key : List.of("ssh.keys", "ssh.", "", "download", "downloads.mirror.a")) {
            assertThrows(IllegalArgumentException.class, () -> READER.ignore(key), key);
            assertThrows(IllegalArgumentException.class, () -> READER.allow(key), key);
        }
        assertEquals(
                READER.read(),
                READER.ignore("downloads", "ssh.address", "pools[0].labels").read());
    }

    @Test
    void anotherSpellingIsRefusedToo() {
        var reader = READER.allow("downloads.mirror", "downloads.sites", "downloads.proxy", "ssh.jump", "ssh.address")
                .addresses(name -> name.endsWith(".own.test"));
        var forms = List.of(
                "downloads: {mirror: 'https://%s'}",
                "downloads: {sites: {github.com: 'https://%s'}}",
                "downloads: {proxy: 'http://%s:3128'}",
                "ssh: {jump: '%s'}",
                "workers: [{address: 10.0.0.21, ssh: {address: '%s'}}]");
        var texts = new ArrayList<>(List.of(
                "pools: [{name: a, hosts: [10.0.0.21], labels: &a {user: root}, ssh: *a}]",
                "ssh: {<<: {user: root}}",
                "downloads: {versions: {runc: 1.3.0/../a}}"));
        for (var form : forms) {
            assertEquals(
                    "prod",
                    reader.text("more", form.formatted("a.own.test")).read().name());
            Stream.of("other.test#.own.test", "other.test?.own.test", "a.own.test@other.test")
                    .forEach(host -> texts.add(form.formatted(host)));
        }
        texts.removeIf(text ->
                !Diagnostics.errors(reader.text("more", text).validate()).isEmpty());
        assertEquals(List.of(), texts);
    }

    @Test
    void stagesAndSavedPlansStayConfined() {
        var first = READER.text("old", "kubernetes: 1.35.0").read();
        try (var kha = Built.kha(SimulatedFleet.of(first))) {
            var saved = Plan.read(first, kha.plan(first).toJson());
            kha.apply(saved).orThrow();
            var all = new ArrayList<>(kha.stages(first.with(c -> c.kubernetes("1.37.0"))));
            all.add(saved.cluster());
            assertEquals(
                    List.of(true, true, true),
                    all.stream().map(it -> ClusterSources.of(it).confined()).toList());
        }
    }

    @Test
    void noPathLeadsOutOfTheFolder() throws IOException {
        var outside = Files.writeString(folder.resolve("outside.yaml"), MAP);
        var own = Files.createDirectory(folder.resolve("own"));
        Files.writeString(Files.createDirectory(own.resolve(".git")).resolve("config"), MAP);
        Files.createSymbolicLink(own.resolve("link"), outside);
        Files.createSymbolicLink(own.resolve("arm64"), outside);
        Files.createSymbolicLink(own.resolve("up"), folder);
        Files.createSymbolicLink(own.resolve("git"), own.resolve(".git"));
        Files.createSymbolicLink(own.resolve("dangling"), folder.resolve("none"));
        Files.createSymbolicLink(
                Files.createDirectories(own.resolve("chart/templates")).resolve("a.yaml"), outside);
        var reader = READER.folder(own);
        for (var path : List.of(
                outside.toString(),
                "../outside.yaml",
                "../none",
                "../own2",
                "link",
                "{arch}",
                "up/outside.yaml",
                "up/none",
                "dangling",
                "chart",
                ".git/config",
                "git/config")) {
            assertEquals(
                    List.of("addons.install[0].chart"),
                    refused(reader.text("more", "addons: {install: [{name: a, chart: '" + path + "'}]}")),
                    path);
        }
        assertEquals(List.of(""), refused(reader.file(own.resolve("link"))));
        Files.writeString(own.resolve("next.yaml"), "extends: link");
        assertEquals(List.of("extends"), refused(reader.text("more", "extends: next.yaml")));
    }

    @Test
    void whatTheCallerGivesReachesTheHosts() throws IOException {
        Files.createSymbolicLink(folder.resolve("link"), Files.writeString(folder.resolve("motd"), "hello"));
        var reader = READER.folder(folder)
                .secrets(Map.of("a", Secret.of("dummy-secret"))::get)
                .text("more", """
                system:
                  files: {/etc/a: {file: link}, /etc/b: {secret: {env: PATH}}, /etc/c: {secret: {secret: a}}}
                """);
        assertEquals(List.of("system.files./etc/b.secret.env"), refused(reader));
        assertThrows(InvalidClusterException.class, reader.variables(_ -> null)::read);
        var cluster = reader.variables(Map.of("PATH", "dummy-variable")::get).read();
        var fleet = SimulatedFleet.of(cluster);
        try (var kha = Built.kha(fleet)) {
            kha.apply(kha.plan(cluster)).orThrow();
            assertTrue(kha.history(cluster).getFirst().definition().contains("file: link"));
        }
        var host = fleet.host(cluster.masters().getFirst().name());
        assertEquals(
                List.of("hello", "dummy-variable", "dummy-secret"),
                Stream.of("/etc/a", "/etc/b", "/etc/c").map(host::text).toList());
    }

    @Test
    void validationAndInspectionNeedNoSecrets() {
        var reader = READER.secrets(_ -> null)
                .text("more", "images: {login: {registry.example.org: {user: kha, password: {secret: a}}}}");
        assertEquals(List.of(), Diagnostics.errors(reader.validate()));
        assertTrue(reader.readForInspection().warnings().toString().contains("not available"));
        assertThrows(InvalidClusterException.class, reader::read);
    }

    @Test
    void secretsAreWrittenByTheirNames_untilTheyAreReplaced() {
        var text = BASE + "system: {files: {/etc/a: {secret: {secret: team/a}}, /etc/b: {secret: {secret: team/b}}}}";
        var cluster = Definition.parse(text, _ -> Secret.of("the same")).with(c -> c.kubernetes("1.37.0"));
        assertEquals(
                Definition.parse(text.replace("1.36.2", "1.37.0"), Secret::of),
                Definition.parse(Definition.toYaml(cluster), Secret::of));
        assertTrue(Definition.toJson(cluster).contains("team/b"));
        var replaced = cluster.with(c -> c.system(s -> s.file("/etc/a", ConfigFile.secret(Secret.of("another")))));
        assertThrows(KhaException.class, () -> Definition.toYaml(replaced));
    }

    @Test
    void onlyJavaCanNameAManifestByALocalUri() throws IOException {
        var jar = folder.resolve("my app.jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("map.yaml"));
            zip.write(MAP.getBytes(StandardCharsets.UTF_8));
        }
        var file = Files.writeString(folder.resolve("my map.yaml"), MAP);
        for (var uri : List.of(file.toUri(), URI.create("jar:" + jar.toUri() + "!/map.yaml"))) {
            assertEquals(MAP, Manifests.of("a", uri).text());
            assertTrue(ReadErrors.of(Manifests.of("a", URI.create(uri + "x"))).contains("map.yamlx"));
            var cluster = READER.read().with(c -> c.addons(Addons.of(Manifests.of("a", uri))));
            assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
            assertThrows(
                    InvalidClusterException.class,
                    () -> Definition.parse(BASE + "addons: {install: [{name: a, manifests: '" + uri + "'}]}"));
        }
    }
}
