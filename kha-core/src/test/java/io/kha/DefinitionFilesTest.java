package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.internal.definition.NormalForm;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionFilesTest {
    private static final String BASE = "kubernetes: 1.36.2\nnetwork: {bridge: 10.244.0.0/16}\n";
    private static final String OWN = "name: prod\nmasters: [{name: m1, address: 10.0.0.11}]\n";
    private static final String PROD = BASE + OWN;
    private static final String CHART = "name: a, chart: \"oci://r.example.org/a\", version: 1.0.0";
    private static final String OBJECT = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}";
    private static final Path EXAMPLE = Path.of("../kha-examples/environments");

    @TempDir
    private Path folder;

    private Path file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text.replace("CHART", CHART));
    }

    private DefinitionFiles both(String earlier, String later) throws IOException {
        return DefinitionFiles.of(file("a.yaml", earlier), file("b.yaml", later));
    }

    private static String refused(Executable call, String... words) {
        var message = assertThrows(KhaException.class, call).getMessage();
        Stream.of(words).forEach(word -> assertTrue(message.contains(word), message));
        return message;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        workers  | [10.0.0.21] | [10.0.0.22] | [10.0.0.22]
        workers  | [{name: a, address: 10.0.0.21}] | [{name: b, address: 10.0.0.22}] | [{name: b, address: 10.0.0.22}]
        workers  | [10.0.0.21] | null | []
        endpoint | {vip: 10.0.0.9, port: 9443} | {vip: 10.0.0.8} | {vip: 10.0.0.8, port: 9443}
        endpoint | {vip: 10.0.0.9, on: eth1} | {nodeProxy: 8443} | nodeProxy
        ssh      | {user: ops, jump: j.example.org} | {key: m, jump: null} | {user: ops, key: m}
        pools    | [{name: a, hosts: [10.0.0.21], ssh: {user: ops}}] | [{name: a, ssh: {port: 2222}}] | [{name: a, hosts: [10.0.0.21], ssh: {user: ops, port: 2222}}]
        workers  | [{address: 10.0.0.21, ssh: {address: 203.0.113.21}}] | [10.0.0.21] | [10.0.0.21]
        pools    | [{name: a, hosts: [10.0.0.21]}] | [] | []
        pools    | [{name: a, labels: {x: b}}] | [{name: a, hosts: [10.0.0.21]}] | [{name: a, labels: {x: b}, hosts: [10.0.0.21]}]
        addons   | {install: [{CHART}]} | {install: [{name: b, manifests: m}]} | {install: [{CHART}, {name: b, manifests: m}]}
        addons   | {install: [{CHART}]} | {install: [{name: a, manifests: m}]} | {install: [{name: a, manifests: m}]}
        addons   | {install: [{CHART}]} | {install: [{name: a, remove: true}]} | {}
        addons   | {install: [{CHART, values: {x: 1, e: [{name: a}]}}]} | {install: [{name: a, values: {e: [{name: b}]}}]} | {install: [{CHART, values: {x: 1, e: [{name: b}]}}]}
        addons   | {install: [{CHART, secretValue: {p: {env: P}}}]} | {install: [{name: a, secretValue: {p: {file: m}}}]} | {install: [{CHART, secretValue: {p: {file: m}}}]}
        system   | {files: {/etc/a: {text: a}}} | {files: {/etc/a: {file: m}}, proxy: null} | {files: {/etc/a: {file: m}}}
        """)
    void merges_andPrintsWhatReadsBackEqual(String key, String earlier, String later, String merged)
            throws IOException {
        file("m", OBJECT);
        var files = both(PROD + key + ": " + earlier, key + ": " + later);
        assertEquals(Definition.read(file("c.yaml", PROD + key + ": " + merged)), files.read());
        assertEquals(files.read(), Definition.parse(files.toYaml()));
        assertEquals(DefinitionFiles.of(folder.resolve("c.yaml")).toYaml(), files.toYaml());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        workers: [10.0.0.21] | wokers: null | b.yaml, line 1, column 1, wokers: no earlier file
        workers: [10.0.0.21] | workers: | write null to remove
        workers: [10.0.0.21] | {name: staging, masters: [10.1.0.11]} | a.yaml, line 5, column 1, workers: the cluster "staging" would inherit
        endpoint: {vip: 10.0.0.9} | {name: staging, masters: [10.0.0.12], endpoint: {port: 9443}} | endpoint.vip: the cluster "staging"
        pools: [{name: a, hosts: [10.0.0.21]}] | {name: staging, masters: [10.1.0.11]} | pools[0].hosts: the cluster "staging"
        ssh: {inventory: prod.ini} | {name: staging, masters: [10.1.0.11]} | ssh.inventory: the cluster "staging"
        outForRepair: [m1] | {name: staging, masters: [10.1.0.11]} | outForRepair: the cluster "staging"
        kubeadm: {encryptionKeys: [{file: k}]} | {name: staging, masters: [10.1.0.11]} | kubeadm.encryptionKeys: the cluster "staging"
        pki: {clusterCa: {certificate: {file: c}, key: {file: k}}} | {name: staging, masters: [10.1.0.11], pki: {renewBefore: 9d}} | pki.clusterCa: the cluster "staging"
        pki: {etcdCa: {certificate: {file: c}, key: {file: k}}} | {name: staging, masters: [10.1.0.11]} | pki.etcdCa: the cluster "staging"
        workers: [{name: w2, address: 10.0.0.21}] | leaving: [{name: w1, address: 10.0.0.21}] | is also the address of
        leaving: [10.0.0.21] | workers: [10.0.0.21] | is also the address of
        workers: [] | {workers: [10.0.0.21], leaving: [10.0.0.21]} | is also the address of
        workers: [] | maintenance: {acceptPdbs: [web]} | write namespace/name
        workers: [] | masters: [10.1.0.11] | inherit its name
        workers: [] | extends: b.yaml | would extend itself
        workers: [] | extends: c.yaml | b.yaml, line 1, column 1, extends: the definition cannot be read
        workers: [] | include: a.yaml | write extends
        workers: [  | dns: { | b.yaml, line 1
        dns: {replicas: x} | dns: {upstream: [10.0.0.2]} | a.yaml, line 5, column 7, dns.replicas
        addons: {install: [{CHART}]} | addons: {install: [{name: b, manifests: m}]} | b.yaml, line 1, column 30, addons.install[1].manifests
        addons: {install: [{CHART}]} | addons: {install: [{name: b, remove: true}]} | no earlier file
        addons: {install: [{CHART}]} | addons: {install: [{CHART}, {CHART}]} | another add-on has the name
        addons: {install: [{CHART, values: v}]} | addons: {install: [{name: a, values: {x: 1}}]} | cannot be merged
        workers: [] | addons: {install: [{name: a, manifests: a.yaml}]} | has no apiVersion
        workers: [] | kubeadm: {auditPolicy: {file: none}} | no such file
        workers: [] | pki: {caValidity: 1752000h} | 73000d is out of range
        """)
    void refuses(String earlier, String later, String message) throws IOException {
        refused(both(PROD + earlier, later)::validate, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        workers: [%s10.0.0.22] | w1
        workers: [%s10.0.0.22] | 10.0.0.21
        workers: [%s10.0.0.22] | {name: w1, address: 10.0.0.21}
        pools: [{name: a, hosts: [%s10.0.0.22]}] | w1
        """)
    void aHostOfAnEarlierFileLeavesWithItsNameAndLogin(String hosts, String entry) throws IOException {
        var host = "{name: w1, address: 10.0.0.21, ssh: {address: 203.0.113.21}}";
        var files = both(PROD + hosts.formatted(host + ", "), "leaving: [" + entry + "]");
        var moved = file("c.yaml", PROD + hosts.formatted("") + "\nleaving: [" + host + "]");
        assertEquals(Definition.read(moved), files.read());
        assertEquals(DefinitionFiles.of(moved).toYaml(), files.toYaml());
        assertTrue(files.read().warnings().toString().contains("a.yaml lists it"));
    }

    @Test
    void aFileThatNamesItsBaseCanBeNeitherSwappedNorLeftAlone() throws IOException {
        var base = file("shared/base.yaml", BASE + "addons: {install: [{name: a, manifests: m.yaml}]}");
        file("shared/m.yaml", OBJECT);
        var prod = file("prod/cluster.yaml", OWN + "extends: ../shared/base.yaml\nnetwork: {flannel: 10.8.0.0/16}");
        var cluster = Definition.read(prod);
        assertEquals(Cni.flannel("10.8.0.0/16"), cluster.network());
        assertEquals(cluster, DefinitionFiles.of(prod, base).read());
        assertEquals(cluster, Definition.parse(DefinitionFiles.of(prod).toYaml()));
        assertTrue(NormalForm.yaml(cluster.draft, cluster.sources).contains("manifests: ../shared/m.yaml"));
        assertTrue(both(OWN, BASE).validate().toString().contains("looks like the base"));
        assertEquals(
                Definition.parse(PROD).warnings().size(),
                both(BASE, OWN).validate().size());
        assertEquals(
                "b",
                both(PROD + "workers: []", "name: b\nmasters: [10.1.0.11]")
                        .read()
                        .name());
    }

    @Test
    void filesThatAreMixedUpAreRefusedWithTheCause() throws IOException {
        var base = file("base.yaml", BASE + "ssh: {user: ops}");
        var staging = file("staging.yaml", "extends: base.yaml\nname: staging\nmasters: [10.1.0.11]");
        Map.of(
                        "one cluster at a time",
                                DefinitionFiles.of(staging, file("prod.yaml", OWN + "extends: base.yaml")),
                        "looks like the base", DefinitionFiles.of(file("newer.yaml", OWN + "kubernetes: 1.37.2"), base),
                        "write user", DefinitionFiles.of(base, file("typo.yaml", OWN + "ssh: {usr: ada}")),
                        "the file that extends it", DefinitionFiles.of(base),
                        "use extends to name a base file", DefinitionFiles.of(file("half.yaml", OWN)))
                .forEach((cause, files) -> {
                    var said = assertThrows(InvalidClusterException.class, files::read)
                            .getMessage();
                    assertTrue(said.contains(cause), said);
                });
    }

    @Test
    void aThirdFileKeepsNameAndMastersTogether() throws IOException {
        var prod = file("prod", PROD);
        var hosts = file("hosts", "masters: [10.2.0.11]");
        var staging = file("staging", "name: staging\nmasters: [10.1.0.11]");
        var name = file("name", "name: staging");
        refused(DefinitionFiles.of(prod, staging, hosts)::read, "inherit its name");
        refused(DefinitionFiles.of(prod, file("again", "name: prod"), hosts)::read, "inherit its name");
        assertEquals(
                DefinitionFiles.of(prod, hosts, name).read(),
                DefinitionFiles.of(prod, name, hosts).read());
        assertEquals(
                "staging",
                DefinitionFiles.of(file("base", BASE + "name: base"), staging, name)
                        .read()
                        .name());
    }

    @Test
    void anyFilesGiveWhatTheirChangesGiveOneByOne() throws IOException {
        var random = new Random(66);
        var files = new ArrayList<>(List.of(file("base", PROD + "addons: {install: [{CHART}]}")));
        var expected = new TreeMap<String, Object>();
        for (int i = 0; i < 30; i++) {
            var key = "k" + random.nextInt(5);
            var value = expected.containsKey(key) && random.nextBoolean() ? null : "v" + i;
            expected.compute(key, (_, _) -> value);
            files.add(file("f" + i, "addons: {install: [{name: a, values: {m: {" + key + ": " + value + "}}}]}"));
            var cluster = DefinitionFiles.of(files.toArray(Path[]::new)).read();
            assertEquals(Map.of("m", expected), ((Chart) cluster.addons().all().getFirst()).values());
        }
    }

    @Test
    void validatingNeedsNoSecretAndAsksNoUrl() throws IOException {
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            server.configureBlocking(false);
            var url = "http://127.0.0.1:" + server.socket().getLocalPort() + "/m.yaml";
            var text = """
                    network: {manifest: "URL", podSubnet: 10.244.0.0/16}
                    cloudProvider: {external: {controller: "URL"}}
                    addons: {install: [{name: b, manifests: "URL"}, {CHART, ca: @, secretValue: {p: @}, values: {password: correct-horse}}]}
                    pki: {clusterCa: {certificate: @, key: {file: none}}}
                    etcd: {existing: {endpoints: ["https://10.0.0.5:2379"], credentials: {authority: @, certificate: @, key: @}}}
                    kubeadm: {encryptionKeys: [@, {secret: old}], auditPolicy: @}
                    downloads: {mirror: "https://m.example.org", user: kha, password: @}
                    programs: {apt: {key: @}}
                    system: {files: {/etc/a: {secret: @}}, repositories: {a.list: @}}
                    """;
            var files = both(PROD, text.replace("URL", url).replace("@", "{env: KHA_UNSET}"));
            assertEquals(
                    14,
                    files.validate().stream()
                            .filter(it -> it.what().contains("not available"))
                            .count());
            var printed = files.toYaml();
            assertTrue(printed.contains(url) && !printed.contains("horse") && !printed.contains("not-read"), printed);
            assertEquals(13, printed.split("KHA_UNSET", -1).length, printed);
            assertNull(server.accept(), "nobody has connected");
        }
    }

    @Test
    void aClusterThatLacksASecretIsNeverPlanned() throws IOException {
        for (var text : List.of(
                "addons: {install: [{CHART, secretValue: {p: @}}]}",
                "addons: {install: [{CHART, login: {user: a, password: @}}]}",
                "network: {podSubnet: 10.244.0.0/16, chart: {CHART, secretValue: {p: @}}}",
                "cloudProvider: {external: {controller: {CHART, secretValue: {p: @}}}}",
                "images: {login: {r.example.org: {user: a, password: @}}}",
                "downloads: {mirror: \"https://m.example.org\", user: a, password: @}")) {
            var files = both(PROD, text.replace("@", "{env: KHA_UNSET}"));
            refused(files::read, "is not set");
            var cluster = files.readForInspection().with(c -> c.mastersRunPods(true));
            try (var kha = Kha.over(SimulatedFleet.of(cluster))) {
                refused(() -> kha.plan(cluster), "lacks secrets");
            }
        }
    }

    @Test
    void theExampleHasTheHostsThatOpenTofuPrinted() throws IOException {
        var prod = Definition.read(EXAMPLE.resolve("prod.yaml"));
        assertEquals("10.0.0.22", prod.workers().get(1).address());
        assertEquals(
                "203.0.113.22", prod.ssh().hosts().get("worker-2").address().orElseThrow());
        assertEquals(5, prod.hosts().size());
        assertEquals(2, Definition.read(EXAMPLE.resolve("staging.yaml")).hosts().size());
        var page = Files.readString(Path.of("../docs/guides/build/definition.md"));
        for (var name : List.of("base.yaml", "staging.yaml", "prod.yaml")) {
            assertTrue(page.contains(Files.readString(EXAMPLE.resolve(name))), name);
        }
    }

    @Test
    void terraformsNullIsAnUnsetAttribute() throws IOException {
        var base = BASE + "name: prod\nendpoint: nodeProxy";
        var value = "{\"masters\": [{\"name\": \"m\", \"address\": \"10.0.0.1\"%s}]}";
        var nulls = value.formatted(", \"port\": null, \"ssh\": {\"address\": null}");
        var hosts = both(base, value.formatted("")).read().hosts();
        for (var text : List.of(nulls, "{\"kha\": {\"sensitive\": false, \"value\": " + nulls + "}}")) {
            assertEquals(hosts, both(base, text).read().hosts());
        }
    }

    @Test
    void otherOutputsAreNeverShown() throws IOException {
        var base = BASE + "name: prod\nendpoint: nodeProxy";
        var outputs = Files.readString(EXAMPLE.resolve("outputs.json"));
        long line = outputs.substring(0, outputs.indexOf("10.0.0.22")).lines().count();
        refused(both(base, outputs.replace("\"10.0.0.22\"", "[]"))::read, "b.yaml, line " + line + ", column 11");
        refused(both(base, outputs.replace("\"kha\"", "\"hosts\""))::read, "no output \"kha\"");
        assertFalse(refused(both(base, outputs.replace("false", "true"))::read, "sensitive")
                .contains("10.0."));
        var random = new Random(66);
        for (int i = 0; i < 200; i++) {
            int at = i < 120 ? i : random.nextInt(outputs.length());
            var damaged = new StringBuilder(outputs).delete(at, at + 1 + random.nextInt(3));
            String shown;
            try {
                shown = both(base, damaged.toString()).toYaml();
            } catch (InvalidClusterException e) {
                shown = e.getMessage();
            }
            assertFalse(shown.contains("an-example"), shown);
        }
    }
}
