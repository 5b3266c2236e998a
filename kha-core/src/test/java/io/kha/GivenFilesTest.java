package io.kha;

import static java.nio.charset.StandardCharsets.*;
import static org.junit.jupiter.api.Assertions.*;

import io.kha.internal.util.GivenText;
import io.kha.internal.util.JsonSize;
import io.kha.internal.util.JsonTrees;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file gives the same result as the clean one, or a message with the cause. */
class GivenFilesTest {
    private static final String ONE = "name: one\nkubernetes: 1.36.2\nprograms: present\nmasters: [10.0.0.1]\n";
    private static final String BRIDGE = ONE + "network: {bridge: 10.244.0.0/16}\n";
    private static final String PASSWORD =
            BRIDGE + "images: {login: {r.example.org: {user: u, password: {file: given}}}}";
    private static final String MANIFEST = ONE + "network: {manifest: given, podSubnet: 10.244.0.0/16}";
    private static final Map<String, String> NAMING = Map.of(
            "password", PASSWORD,
            "manifest", MANIFEST,
            "policy", BRIDGE + "kubeadm: {auditPolicy: {file: given}}",
            "repo", BRIDGE + "system: {repositories: {corp.repo: {file: given}}}",
            "list", BRIDGE + "system: {repositories: {corp.list: {file: given}}}",
            "key", BRIDGE + "kubeadm: {encryptionKeys: [{file: given}]}");

    @TempDir
    Path folder;

    private Cluster read(String definition, byte[] given) throws IOException {
        Files.write(folder.resolve("given"), given);
        return Definition.read(Files.writeString(folder.resolve("one.yaml"), definition));
    }

    private static void refused(String cause, Executable reading) {
        var message = assertThrows(KhaException.class, reading).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            password | grün                         | line 1 is not UTF-8
            policy   | kind: Policy~# Müller        | line 2 is not UTF-8
            repo     | [corp]~name=Büro             | line 2 is not UTF-8
            manifest | kind: A~~note: Büro          | line 3 is not UTF-8
            password | ~                            | file "given" is empty
            policy   | ''                           | the document is empty
            policy   | ~ ~                          | the document is empty
            policy   | '# later'                    | not an audit policy
            repo     | ''                           | the file is empty
            manifest | ---~# nothing~---            | the manifest is empty
            key      | ''                           | file "given" is empty
            key      | short                        | not 32 bytes
            password | word~login: me               | the password has several lines
            repo     | <html><body>404</body>       | the file is a web page
            repo     | Not Found                    | does not begin with the name of a repository
            list     | 404: Not Found               | does not begin with deb
            manifest | <!DOCTYPE html>~<html>       | the manifest is a web page
            manifest | kind: A~data: &x {a: *x}     | line 2: an alias has no anchor that ends before it
            """)
    void isRefusedWithTheCause(String kind, String lines, String cause) {
        refused(cause, () -> read(NAMING.get(kind), lines.replace('~', '\n').getBytes(ISO_8859_1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", " \r\n"})
    void anEmptySecretIsRefusedWithItsSource(String nothing) {
        var text = BRIDGE + """
                system: {files: {/etc/shop/token: {secret: {secret: TOKEN}}}}
                images: {login: {r.example.org: {user: u, password: {secret: LOGIN}}}}
                kubeadm: {oidc: {issuer: "https://login.example.org", clientId: k, ca: {secret: CA}}}
                addons:
                  install:
                  - {name: shop, repository: "https://charts.example.org", chart: shop, version: 1.0.0, secretValue: {a.b: {secret: DB}}}
                """;
        for (var name : List.of("TOKEN", "LOGIN", "CA", "DB")) {
            refused("secret \"" + name + "\" is empty", () -> Definition.parse(text, _ -> Secret.of(nothing)));
        }

        var cluster = Definition.parse(BRIDGE);
        var file = ConfigFile.secret(Secret.of(nothing));
        refused("the secret is empty", () -> cluster.with(c -> c.system(s -> s.file("/etc/shop/token", file))));
        var chart =
                Chart.of("shop", "https://charts.example.org", "shop", "1.0.0").secretValue("a.b", Secret.of(nothing));
        refused("the secret for \"a.b\" is empty", () -> cluster.with(c -> c.addons(Addons.of(chart))));
    }

    @Test
    void anotherEncodingIsRefusedWhereverAFileIsNamed() throws IOException {
        var file = Files.write(folder.resolve("a.repo"), "[corp]\nname=Büro\n".getBytes(ISO_8859_1));
        var cluster = Definition.parse(BRIDGE);

        refused("line 2 is not UTF-8", () -> Definition.read(file));
        refused("line 2 is not UTF-8", () -> Plan.read(cluster, file));
        refused("line 2 is not UTF-8", () -> cluster.with(b -> b.system(s -> s.repository(file))));
        refused("line 1 is not UTF-8", () -> read(PASSWORD, "word".getBytes(Charset.forName("UTF-32LE"))));
    }

    @Test
    void aTextIsReadAsItWasWritten_orTheLineIsNamed() {
        var random = new Random(7);
        for (int i = 0; i < 100; i++) {
            var lines = random.ints(1 + random.nextInt(400), 0, 60)
                    .mapToObj("é€😀x"::repeat)
                    .toList();
            var text = "a" + String.join("\n", lines);
            assertEquals(text, GivenText.of(text.getBytes(UTF_8)));
            for (var charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
                assertEquals(Optional.empty(), GivenText.trouble(("\ufeff" + text).getBytes(charset)));
                assertEquals(text, GivenText.of(("\ufeff" + text).getBytes(charset)));
            }
            assertEquals(Optional.of("line 1 is not UTF-8"), GivenText.trouble(text.getBytes(UTF_16LE)));
            var bytes = (text + "\n?").getBytes(UTF_8);
            bytes[bytes.length - 1] = (byte) (0x80 + random.nextInt(0x80));
            assertEquals(Optional.of("line " + (lines.size() + 1) + " is not UTF-8"), GivenText.trouble(bytes));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grün\n", "grün\r\n", "grün\n  \n", "\ngrün", "\ufeffgrün"})
    void blankLinesAreNoPartOfAPassword(String text) throws IOException {
        assertEquals(read(PASSWORD, "grün".getBytes(UTF_8)), read(PASSWORD, text.getBytes(UTF_8)));
    }

    @Test
    void aPasswordMayBeAJsonFile_andABlankAtItsEndIsNamed() throws IOException {
        var json = "{\n  \"type\": \"service_account\"\n}";

        var login =
                read(PASSWORD, (json + "\n").getBytes(UTF_8)).images().logins().get("r.example.org");

        assertEquals(json, login.password().revealText());
        assertEquals(
                "the password begins or ends with whitespace",
                read(PASSWORD, "word \n".getBytes(UTF_8)).warnings().getFirst().what());
    }

    @Test
    void aJsonPasswordMayBeInBase64WithLineBreaks() throws IOException {
        var json = "{\n  \"type\": \"service_account\",\n  \"private_key\": \"" + "k".repeat(100) + "\"\n}";
        var wrapped = Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(json.getBytes(UTF_8));

        var logins = read(PASSWORD, (wrapped + "\n").getBytes(UTF_8)).images().logins();

        assertEquals(wrapped, logins.get("r.example.org").password().revealText());
    }

    @Test
    void aManifestMayHaveTabsBetweenItsTokens_butNotAsIndentation() throws IOException {
        var text = "kind:\tA\nnote: \"a\tb\"\t# {podSubnet}\nplain: a\tb\n";
        var inline = Definition.parse(ONE + "network:\n  podSubnet: 10.244.0.0/16\n  manifest: |\n" + text.indent(4));

        for (var cluster : List.of(inline, read(MANIFEST, text.getBytes(UTF_8)))) {
            assertEquals(
                    "kind: A\nnote: \"a\tb\" # {podSubnet}\nplain: a\tb\n",
                    cluster.network().manifest().orElseThrow());
        }
        refused("line 2", () -> read(MANIFEST, "data:\n\tkey: value\n".getBytes(UTF_8)));
    }

    @Test
    void anAuditPolicyMayHaveSuchTabsToo() {
        var definition = BRIDGE + "kubeadm:\n  auditPolicy: |\n";
        var policy = "apiVersion: audit.k8s.io/v1\nkind:\tPolicy\nrules:\n- level: Metadata\t# all\n";

        // As earlier releases read it: another text would restart the apiservers.
        var inline = Definition.parse(definition + policy.indent(4));
        assertEquals(policy.replace('\t', ' '), inline.kubeadm().auditPolicy());
        var tabbed = inline.with(c -> c.kubeadm(k -> k.auditPolicy(policy)));
        assertEquals(
                policy, Definition.parse(Definition.toYaml(tabbed)).kubeadm().auditPolicy());
        refused("near its line 5", () -> Definition.parse(definition + (policy + "@x\n").indent(4)));
    }

    @Test
    void aManifestInUtf16IsTheSame() throws IOException {
        var text = "kind: A\nnote: Büro {podSubnet}\n";

        assertEquals(
                text, read(MANIFEST, text.getBytes(UTF_16)).network().manifest().orElseThrow());
    }

    @Tag("slow")
    @Test
    void whatWouldFillTheMemoryIsRefused() throws IOException {
        var bomb = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        var huge = folder.resolve("huge");
        try (var file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(2L << 30); // sparse
        }
        var cluster = Definition.parse(BRIDGE);

        refused(
                "with what its aliases repeat",
                () -> read(MANIFEST, bomb.toString().getBytes(UTF_8)));
        refused("larger than 32 MiB", () -> cluster.with(b -> b.network(Cni.manifest("10.244.0.0/16", huge))));
        refused("more heap with -Xmx", () -> Plan.read(cluster, huge));
        refused(
                "more than 200000 values",
                () -> Definition.parse(BRIDGE + "kubeadm: {kubelet: {x: [" + "1,\n".repeat(200_000) + "]}}"));
        refused("levels deep", () -> Definition.parse(BRIDGE + "<<: &a [*a]"));
        assertFalse(JsonSize.fits(JsonTrees.JSON, "[" + "{},".repeat(20_000) + "{}]", 1 << 20));
        assertTrue(JsonSize.fits(JsonTrees.JSON, "[" + "{},".repeat(2_000) + "{}]", 1 << 20));
    }

    @Test
    void storedJsonThatWouldFillTheHeapIsRefused() {
        var values = "[" + "0,".repeat((int) (Runtime.getRuntime().maxMemory() / 200)) + "0]";

        refused("more heap with -Xmx", () -> ClusterStatus.read(values));
        refused("more heap with -Xmx", () -> Diagnostic.read(values));
    }

    @Test
    void aSavedPlanThatIsNoneSaysWhatItIs() {
        var cluster = Definition.parse(BRIDGE);

        refused("but empty", () -> Plan.read(cluster, "\n"));
        refused("but a web page", () -> Plan.read(cluster, "<html>"));
        refused("cut off", () -> Plan.read(cluster, "{\"format\": 2, \"cluster\": \"o"));
    }

    @Test
    void blanksInValuesStayWhatTheyAre() {
        var flagged = Definition.parse(BRIDGE)
                .with(b -> b.kubeadm(k -> k.extraArgs(Kubeadm.Component.APISERVER, Map.of("a", "b\u00a0c"))));
        var tabbed = Definition.parse(
                ONE + "network:\n  podSubnet:\t10.244.0.0/16 # 😀\n  manifest: |\t\n    note: \"a\tb\"\n");

        assertEquals(flagged, Definition.parse(Definition.toYaml(flagged)));
        assertEquals(flagged, Definition.parse(Definition.toJson(flagged)));
        assertEquals("note: \"a\tb\"\n", tabbed.network().manifest().orElseThrow());
    }

    @Test
    void theSchemaAndPlacesForAnchorsAreNoSettings() {
        assertEquals(
                Definition.parse(BRIDGE + "workers: [{address: 10.0.0.2, port: 2222}]"),
                Definition.parse("$schema: cluster.schema.json\nx-defaults: &ssh {port: 2222}\n" + BRIDGE
                        + "workers: [{<<: *ssh, address: 10.0.0.2}]"));
    }

    @Test
    void aTildeIsTheHomeFolder() {
        refused(
                "no such file: " + Path.of(System.getProperty("user.home"), "kha-has-no.key"),
                () -> Definition.parse(BRIDGE + "kubeadm: {encryptionKeys: [{file: ~/kha-has-no.key}]}"));
    }

    @Test
    void aManifestWithTheDataOfASecretIsNotWrittenAsText() throws IOException {
        var secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: cilium-ca, labels: {net: '{podSubnet}'}}, data: {ca.key: aGlkZGVu}}";
        var inline =
                Definition.parse(ONE + "network:\n  podSubnet: 10.244.0.0/16\n  manifest: |\n    " + secret + "\n");

        assertTrue(inline.warnings().toString().contains("the data of the Secret \"cilium-ca\""));
        refused("put the manifest into a file", () -> Definition.toYaml(inline));
        refused("put the manifest into a file", () -> Definition.toJson(inline));
        assertFalse(Definition.toYaml(read(MANIFEST, secret.getBytes(UTF_8))).contains("aGlkZGVu"));
    }
}
