package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kha.internal.checks.Validation;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads definitions as people write and save them. */
class DefinitionTest {
    private static final String ONE = """
            name: one
            kubernetes: 1.36.2
            programs: present
            masters: [10.0.0.1]
            network: {bridge: 10.244.0.0/16}
            """;

    private static String problems(String text) {
        var thrown = assertThrows(InvalidClusterException.class, () -> Definition.parse(text), text);
        return thrown.problems().stream().map(Diagnostic::toString).collect(Collectors.joining("\n"));
    }

    @Test
    void fiveMistakes_areNamedAtOnce_eachWithItsLineAndWhatToWrite(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("prod.yaml"), """
                # the cluster of the second hall
                name: prod
                kubernetes: 1.36
                masters:
                  - 192.168.60.71
                  - 192.168.60.72
                  - 192.168.60.733
                wokers: [192.168.60.81]
                endpoint:
                  vip: 192.168.60.80
                port: 8443
                network: 10.32.0.0/12
                programs: present
                """);
        var thrown = assertThrows(InvalidClusterException.class, () -> Definition.read(file));
        assertEquals(file + " is not valid:\n" + """
                  - line 3, column 1, kubernetes: "1.36" is not a version: give all three parts, for example 1.36.8
                  - line 7, column 5, masters[2]: "192.168.60.733" is not an address: use the host's IPv4 or IPv6 address, or its DNS name
                  - line 8, column 1: unknown key "wokers": write workers
                  - line 11, column 1: unknown key "port": move port under endpoint
                  - line 12, column 1, network: the key flannel, bridge, cilium, calico, manifest, chart, install or none is missing: write network: {flannel: 10.32.0.0/12}\
                """, thrown.getMessage());
    }

    private static Arguments say(String text, String... problems) {
        return arguments(text, String.join("\n", problems));
    }

    static Stream<Arguments> wrong() {
        return Stream.of(
                say("", "line 1, column 1: the definition is empty"),
                say("# nothing yet\n", "line 1, column 1: the definition is empty"),
                say("prod\n", "line 1, column 1: \"prod\" is not a cluster"),
                say("name: one\n  kubernetes: 1.36.2\n", "line 2, column 3: the indentation differs"),
                say(
                        "name: one\nkubernetes:1.36.2\nmasters: []\n",
                        "line 2, column 1: a colon followed by a space is missing"),
                say("name: \"one\nkubernetes: 1.36.2\n", "line 1, column 7: the quote that begins here is not closed"),
                say("name: one\nmasters: [a, b\nworkers: []\n", "line 2, column 10: the list that begins here"),
                say("```yaml\n" + ONE + "```\n", "line 1, column 1: the text is fenced as in Markdown"),
                say("name: a: b\n", "line 1, column 8: the value has a colon"),
                say("name: \u0007\n", "line 1, column 1: the line has the control character \\u0007"),
                say(
                        ONE + "kubeadm: {certSans: [*.example.org]}\n",
                        "line 6, column 23: * refers to an anchor that does not exist"),
                say(
                        ONE + "dnsDomain: {{ domain }}\n",
                        "line 6, column 13, dnsDomain: a list or a mapping cannot be a key"),
                say(ONE + "---\nname: two\n", "line 7, column 1: a second YAML document begins here"),
                say(ONE + "name: two\n", "line 6, column 1, name: the key is already set in line 1"),
                say(
                        ONE + "workers:\n\t- 10.0.0.2\n\t- 10.0.0.300\n",
                        "line 7, column 1: a tab indents this line and line 8",
                        "line 8, column 5, workers[1]: \"10.0.0.300\" is not an address"),
                say(
                        ONE + "workers: 10.0.0.2, 10.0.0.3\n",
                        "line 6, column 1, workers: \"10.0.0.2, 10.0.0.3\" is not a list: write workers: [10.0.0.2, 10.0.0.3]"),
                say(ONE + "dnsDomain: [a]\n", "line 6, column 1, dnsDomain: a list is not a string"),
                say(ONE + "dnsDomain:\n", "line 6, column 1, dnsDomain: the value is missing"),
                say(
                        ONE + "runtime: dokcer\n",
                        "line 6, column 1, runtime: \"dokcer\" is not containerd or docker: write runtime: docker"),
                say(ONE + "controlPlane: [10.0.0.2]\n", "line 6, column 1: unknown key \"controlPlane\""),
                say(
                        ONE + "etcd:\n  workers: [10.0.0.2]\n",
                        "line 7, column 3, etcd: unknown key \"workers\": move workers to the top level"),
                say(
                        ONE + "workers: [{adress: 10.0.0.2}]\n",
                        "line 6, column 12, workers[0]: unknown key \"adress\": write address"),
                say(
                        ONE + "endpoint: {vip: 10.0.0.9, prot: 8443}\n",
                        "line 6, column 27, endpoint: unknown key \"prot\": write port"),
                say(
                        ONE + "endpoint: {existing: 10.0.0.1}\n",
                        "line 6, column 1, endpoint: port is missing: add it, for example port: 6443"),
                say(
                        ONE + "etcd: {clientPort: 6443}\n",
                        "line 6, column 8, etcd.clientPort: port 6443 is used by kube-apiserver and etcd's clients"),
                say(
                        ONE.replace("10.0.0.1]", "10.0.0.1, 10.0.0.2]") + "endpoint: {vip: 10.9.0.10/24}\n",
                        "line 4, column 1, masters: etcd with two members loses its quorum whenever one restarts",
                        "line 6, column 12, endpoint: "),
                say(
                        ONE + "kubeadm: {kubelet: {failSwapOn: no, mode: 0644}}\n",
                        "line 6, column 21, kubeadm.kubelet.failSwapOn: no is ambiguous in YAML: write false",
                        "line 6, column 37, kubeadm.kubelet.mode: 0644 is ambiguous in YAML"),
                say(
                        ONE + "kubeadm: {kubelet: {cgroupRoot: e2, share: 1e400}}\n",
                        "line 6, column 37, kubeadm.kubelet.share: 1e400 is too large for a number"),
                say(
                        ONE + "pki: {leafValidity: 90, etcdCa: {certificate: {file: no.crt}, key: hidden}}\n",
                        "line 6, column 7, pki.leafValidity: \"90\" is not a duration",
                        "line 6, column 48, pki.etcdCa.certificate.file: no such file: no.crt",
                        "line 6, column 63, pki.etcdCa.key: secrets are not allowed in a definition"),
                say(
                        "name: one\nkubernetes: 1.30\n",
                        "line 1, column 1: masters is missing",
                        "line 1, column 1: network is missing: add it, for example network: {flannel: 10.244.0.0/16}",
                        "line 2, column 1, kubernetes: \"1.30\" is not a version"));
    }

    @ParameterizedTest
    @MethodSource
    void wrong(String text, String beginnings) {
        var problems = problems(text).lines().toList();
        var expected = beginnings.lines().toList();
        assertEquals(expected.size(), problems.size(), problems::toString);
        for (int i = 0; i < expected.size(); i++) {
            int line = i;
            assertTrue(problems.get(i).startsWith(expected.get(i)), () -> problems.get(line));
        }
    }

    @Test
    void whatGrowsWhenItIsRead_isRefused() {
        var bomb = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i < 30; i++) {
            bomb.append(String.format("a%d: &a%d [*a%d, *a%d]%n", i, i, i - 1, i - 1));
        }
        assertTrue(problems(bomb.toString()).contains("more than 200000 values"));
        assertTrue(problems("a: &a [*a]\n").contains("more than 50 levels deep"));
        assertTrue(problems("[".repeat(100_000)).startsWith("line 1, column "));
        assertTrue(problems(" ".repeat(9 << 20)).contains("at most"));
    }

    @Tag("slow")
    @Test
    void fiveThousandHosts_areRead() {
        var hosts = IntStream.range(0, 5000)
                .mapToObj(i ->
                        "\n  - {name: w" + i + ", address: 10.1." + i / 250 + "." + (i % 250 + 1) + ", port: 2222}")
                .collect(Collectors.joining());
        var cluster = Definition.parse(ONE.replace("10.244.0.0/16", "10.224.0.0/11") + "workers:" + hosts);
        assertEquals(5000, cluster.workers().size());
        assertEquals(cluster, Definition.parse(Definition.toJson(cluster)));
    }

    @Test
    void filesAsPeopleSaveThem_areTheSame(@TempDir Path folder) throws IOException {
        var one = Definition.parse(ONE);
        assertEquals(one, saved(folder, ONE.replace("\n", "\r\n"), StandardCharsets.UTF_8));
        assertEquals(one, saved(folder, "\ufeff" + ONE, StandardCharsets.UTF_8));
        assertEquals(one, saved(folder, "\ufeff" + ONE, StandardCharsets.UTF_16LE));
        assertEquals(one, saved(folder, "\ufeff" + ONE, StandardCharsets.UTF_16BE));
        assertEquals(one, saved(folder, "---\n" + ONE + "...\n---\n", StandardCharsets.UTF_8));
        assertEquals(one, saved(folder, ONE.replace(": ", ":\u00a0 "), StandardCharsets.UTF_8));
        assertEquals(
                one,
                saved(folder, Definition.toJson(one).replace("  ", "\t").replace("/", "\\/"), StandardCharsets.UTF_8));
    }

    private static Cluster saved(Path folder, String text, Charset charset) throws IOException {
        return Definition.read(Files.write(folder.resolve("one.yaml"), text.getBytes(charset)));
    }

    @Test
    void anchorsAndMergedMappings_areFollowed() {
        var cluster = Definition.parse(ONE + """
                workers:
                  - &small {address: 10.0.0.2, port: 2222}
                  - {<<: *small, address: 10.0.0.3}
                """);
        assertEquals(2222, cluster.workers().get(1).port());
        assertEquals("10.0.0.3", cluster.workers().get(1).address());
    }

    @Test
    void pathsBeginAtTheFolderOfTheDocument(@TempDir Path folder) throws IOException {
        for (var program : new String[] {"etcd", "etcdctl"}) {
            Files.createDirectories(folder.resolve("bin"));
            Files.writeString(folder.resolve("bin").resolve(program), "");
        }
        var file = Files.writeString(folder.resolve("one.yaml"), ONE + "etcd: {programs: bin}\n");
        var cluster = Definition.read(file);
        assertEquals(folder.resolve("bin"), cluster.etcd().programs().orElseThrow());
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
    }

    @Test
    void manifestOfANetwork_isReadFromTheFolderOfTheDocument(@TempDir Path folder) throws IOException {
        var text = ONE.replace("{bridge: 10.244.0.0/16}", "{manifest: calico.yaml, podSubnet: 10.244.0.0/16}");
        var file = Files.writeString(folder.resolve("prod.yaml"), text);
        var missing = assertThrows(InvalidClusterException.class, () -> Definition.read(file));
        assertEquals(
                "line 5, column 11, network.manifest: no such file: " + folder.resolve("calico.yaml")
                        + ": give the file, the URL or the text of a network's manifest, such as Calico's",
                missing.problems().getFirst().toString());
        Files.writeString(folder.resolve("calico.yaml"), "# - name: CALICO_IPV4POOL_CIDR\n#   value: x\nkind: A\n");
        var cluster = Definition.read(file);
        assertEquals(List.of(), cluster.warnings());
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
    }

    @Test
    void fileThatCannotBeRead_isNamed(@TempDir Path folder) {
        var thrown = assertThrows(KhaException.class, () -> Definition.read(folder.resolve("no.yaml")));
        assertEquals("the definition cannot be read: no such file: " + folder.resolve("no.yaml"), thrown.getMessage());
    }

    @Test
    void noMessageRepeatsAKey() {
        var key = "\"-----BEGIN RSA PRIVATE KEY-----\\nMIIhidden\\n-----END RSA PRIVATE KEY-----\"";
        for (var pki : new String[] {
            "clusterCa: ", "clusterCa: {key: ", "clusterCa: {key: {file: ", "leafValidity: ", "clusterCa: ["
        }) {
            var text = ONE + "pki: {" + pki + key
                    + "}}}"
                            .substring(
                                    0,
                                    1 + (int) pki.chars().filter(c -> c == '{').count());
            assertFalse(problems(text).contains("hidden"), () -> problems(text));
        }
    }

    static Stream<Consumer<Cluster.Builder>> remedies() {
        return InvalidClusterTest.invalid().map(a -> {
            @SuppressWarnings("unchecked")
            var say = (Consumer<Cluster.Builder>) a.get()[0];
            return say;
        });
    }

    @ParameterizedTest
    @MethodSource
    void remedies(Consumer<Cluster.Builder> say) {
        var builder = Cluster.builder("prod");
        InvalidClusterTest.good(builder);
        say.accept(builder);
        for (var problem : Validation.ofDocument(builder.draft(), Instant.now(), Wording.JAVA)) {
            assertFalse(
                    problem.remedy().matches(".*(\\w\\(|->).*"), () -> "Java in a remedy for documents: " + problem);
        }
    }
}
