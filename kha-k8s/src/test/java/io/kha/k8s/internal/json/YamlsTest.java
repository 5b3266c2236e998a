package io.kha.k8s.internal.json;

import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.kha.Cni;
import io.kha.KhaException;
import io.kha.internal.objects.Doc;
import io.kha.internal.util.TextDigest;
import io.kha.k8s.Application;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ManifestText;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.error.YAMLException;

/** The expected values are those of {@code kubectl label --local -o json} 1.32. */
class YamlsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            [12:30, 1:2:3.5, 2024-01-01, 1.2.3, =, 0x, +, _1]    => ["12:30","1:2:3.5","2024-01-01","1.2.3","=","0x","+","_1"]
            [y, N, On, yEs, tRue, ~, nULL]                       => [true,false,true,"yEs","tRue",null,"nULL"]
            [0o17, 017, 089, 0X1f, -0x1F, -0b11, 1_000, 0_8, +1] => [15,15,89,31,-31,-3,1000,8,1]
            [1e3, 1.0, 1.50, .5, 1., -.5, 1__0.5, 1e400]         => [1000,1,1.5,0.5,1,-0.5,10.5,"1e400"]
            [!!str 12, !!int "3", !!binary aGk=, ! 12, "1"]      => ["12",3,"hi","12","1"]
            {on: a, 1.0: b, 010: c, 12:30: d, 1.10: e}           => {"true":"a","1":"b","8":"c","12:30":"d","1.1":"e"}
            [18446744073709551615, 0xFFFFFFFFFFFFFFFF, 1e20]     => [18446744073709552000,18446744073709552000,100000000000000000000]
            {a: ~, b: {c: null}}                                 => {"a":null,"b":{"c":null}}
            {a: 1, a: 2}                                         => {"a":2}
            [&b {p: 1, q: 1}, {p: 0, <<: *b}]                    => [{"p":1,"q":1},{"p":1,"q":1}]
            {<<: [{p: 1, q: 1}, {p: 2}], q: 0}                   => {"p":1,"q":0}
            """)
    void valuesAreThoseOfKubectl(String yaml, String json) {
        assertEquals(json, Yamls.read("v: " + yaml).at("v").node().toString());
    }

    @Test
    void anAnchorMayBeUsedOften() {
        assertEquals(
                200,
                Yamls.read("a: &a {b: c}\nv: [" + "*a, ".repeat(200) + "]")
                        .at("v")
                        .items()
                        .size());
    }

    @Test
    void jsonIsReadWithTabsAndOneObjectAfterTheOther() {
        var random = new Random(3);
        var characters = "ab :#/\\\"'{}-*&!\t\nü1";
        for (int i = 0; i < 100; i++) {
            var texts = Stream.generate(() -> random.ints(random.nextInt(8), 0, characters.length())
                            .mapToObj(at -> characters.substring(at, at + 1))
                            .collect(Collectors.joining()))
                    .limit(3)
                    .toList();
            var object = new Gson().toJsonTree(Map.of(texts.getFirst(), texts));
            var json = new GsonBuilder()
                    .setPrettyPrinting()
                    .create()
                    .toJson(object)
                    .replace("\n  ", "\n\t")
                    .replace("/", "\\/");

            assertEquals(
                    List.of(object.toString(), object.toString()),
                    Yamls.readAll(json + "\n" + json).stream()
                            .map(Doc::toString)
                            .toList(),
                    json);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            kind: A~kind: B  => line 2: found duplicate key kind; put --- between two objects
            a: &x {a: *x}    => line 1: an alias has no anchor that ends before it
            a: b~c: !vault d => line 2: a tag is unknown
            a: .inf          => line 1: JSON has no number .inf
            a: {{ name }}    => line 1: a key is empty, a list or a mapping
            a: hidden: b     => line 1: mapping values are not allowed here
            """)
    void whatCannotBeReadIsNamedWithItsLine(String lines, String start) {
        var message = assertThrows(YAMLException.class, () -> Yamls.read(lines.replace('~', '\n')))
                .getMessage();

        assertTrue(message.startsWith(start) && !message.contains("hidden"), message);
    }

    @Test
    void theAnswerOfAFailedDownloadIsNoManifest() {
        var thrown = assertThrows(KhaException.class, () -> ManifestText.objects("Not Found"));

        assertTrue(thrown.getMessage().contains("a text or a list in place of an object"), thrown.getMessage());
    }

    @Test
    void anApplicationThatCannotBeReadIsRefusedBeforeAnyRequest(@TempDir Path folder) throws IOException {
        var bomb = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        var latin = Files.write(folder.resolve("app.yaml"), "kind: A\nb: Büro\n".getBytes(StandardCharsets.ISO_8859_1));
        ApiClient none = null;

        assertThrows(YAMLException.class, () -> Yamls.read(bomb.toString()));
        assertTrue(assertThrows(KhaException.class, () -> Application.deploy(none, bomb.toString()))
                .getMessage()
                .contains("aliases"));
        assertEquals(
                "cannot read " + latin + ": the manifest's line 2 is not UTF-8",
                assertThrows(KhaException.class, () -> Application.deploy(none, latin))
                        .getMessage());
    }

    @Test
    void nullsAreSent_andCountAsAChangeWhereTheyMeanSomething() {
        var text = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a%s}, data: {b: c%s}}";
        var plain = Desired.of(text.formatted("", "")).getFirst();
        var stamped =
                Desired.of(text.formatted(", creationTimestamp: null", "")).getFirst();
        var more = Desired.of(text.formatted("", ", empty: null")).getFirst();
        assertEquals(plain.digest(), stamped.digest());
        assertNotEquals(plain.digest(), more.digest());
        assertTrue(more.body().contains("\"empty\":null"), more::body);
    }

    /** Running clusters have these digests. Another one would apply the object again, and overwrite changes by hand. */
    @Test
    void digestsAndBodiesAreThoseOfEarlierReleases() throws IOException {
        var found = Desired.of(Files.readString(Path.of("src/test/resources/digests.yaml"))).stream()
                .map(each -> "%s %s %.8s\n".formatted(each.name(), each.digest(), TextDigest.of(each.body())))
                .collect(Collectors.joining());

        assertEquals("""
                CustomResourceDefinition things.example.org d9baf8973c7aac6cdfef971930bcd3fe123ee7ca12e8826ed3b7c84f0e2d36a5 34163a7b
                ConfigMap escapes 883f0e4c45c456d5f29cfefd016e0bf994e27d722321134e3246c4c7243cf893 43bac985
                Thing numbers b6adf66a71a734e7bdc7d6e14245b1203e29caf9e28a92b2335b017e1fc93813 88b24b33
                Secret secret be24d819e6bebb297828e57a87607f7072ba00e1e6cc10d9c13ebf427b2797e9 b78593c7
                Service ports d71045bff740a7a141bd2ab871382e289177a66c0eeb818270008f99583ee89f bce32561
                """, found);
    }

    @Test
    void aNumberOfAManifestEqualsThatOfAnAnswer() {
        assertEquals(Doc.parse("[1,2,4294967296,0.00001]"), Yamls.read("[1, 2.0, 4294967296, 1e-5]"));
    }

    /** This took minutes while the time grew with the square of a word's length. */
    @Tag("slow")
    @Test
    @Timeout(60)
    void aValueOfMegabytesIsReadAtOnce() {
        var value = "A".repeat(8 << 20);
        var text = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  b: " + value + "\n";
        var manifest = Cni.manifest("10.244.0.0/16", text).manifest().orElseThrow();
        assertEquals(
                value.length(),
                ManifestText.objects(manifest).getFirst().text("data", "b").length());
    }
}
