package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.*;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** The expected values are those of {@code kubectl label --local -o json} 1.34. In the tables, | ends a line and → is a tab. */
class YamlDocumentsTest {
    private static final List<String> PIECES =
            List.of("a| |: | #|\t|\n|\"|'|\\|/|---|<<|*|&|!|{|]|,|- |ü|😀|n|0o7|1e3|~".split("\\|"));

    private static String text(String row) {
        return row.replace("||", "\0")
                .replace('|', '\n')
                .replace('\0', '|')
                .replace('→', '\t')
                .replace("BOM", "\ufeff");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            v: [n, 0o17, 0O17, -0o17, 0_x1f, -_1, 1_, 00, 9007199254740993] => {"v":[false,15,15,-15,31,-1,1,0,9007199254740993]}
            v: [.5_0, 08.5, ._5, .1_e3, 0x1p3, 1e, 12345e789, +.inF, <<]    => {"v":[0.5,8.5,"._5",".1_e3","0x1p3","1e","12345e789","+.inF","<<"]}
            v: [2001-12-14 21:59:43, !!timestamp 2024-01-01]                => {"v":["2001-12-14 21:59:43","2024-01-01"]}
            v: [!vault 12, !x {a: 1}, !!null "", !!bool "yes", !!set {a}]   => {"v":["12",{"a":1},null,true,{"a":null}]}
            {1e3: a, 1e6: b, 0.00001: c, 3.14159265358979: d, 0x10: e}      => {"1000":"a","1e+06":"b","1e-05":"c","3.1415927":"d","16":"e"}
            b: &b {k: 1}|v: {k: 2, <<: *b}|w: {<<: *b, k: 2}                => {"b":{"k":1},"v":{"k":1},"w":{"k":2}}
            v: {"<<": {a: 1}, !!merge "<<": {b: 1}, <<: []}                 => {"v":{"<<":{"a":1},"b":1}}
            v: &a {b: &a 1}|w: *a                                           => {"v":{"b":1},"w":1}
            v: 1|v: 2                                                       => {"v":2}
            v:→1|b: x→# c|c: [1,→2]|d: a→b→                                 => {"v":1,"b":"x","c":[1,2],"d":"a\\tb"}
            v: [|→1,|→2|]                                                   => {"v":[1,2]}
            v:→|||  a|  →b                                                  => {"v":"a\\n\\tb\\n"}
            ---|# a|--- # b|v: 1|...|---|~|---                              => {"v":1}
            BOMv: 1|---|BOMv: 2                                             => {"v":1} {"v":2}
            {"v": "\\/"}{"v": 2}|---|{|→"v": 3, "v": 4}|---|{v: y}          => {"v":"/"} {"v":2} {"v":4} {"v":true}
            v: "a\\'b\\\\'c\\→"|w: ['d\\', e\\'f]                           => {"v":"a'b\\\\'c\\t","w":["d\\\\","e\\\\'f"]}
            v: 1|...|the end|---|v: 2|... too                               => {"v":1} {"v":2}
            `# nothing`                                                     => ``
            """)
    void documentsAreThoseOfKubectl_withAnyLineEnds(String row, String json) {
        for (var text : List.of(text(row), text(row) + "\n", text(row).replace("\n", "\r\n"))) {
            assertEquals(
                    json, YamlTrees.read(text).stream().map(Object::toString).collect(Collectors.joining(" ")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            v: &a 1|---|w: *a          => line 3: an alias has no anchor that ends before it
            a: 1|---|---|v: {~: a}     => line 4: a key is empty
            v: *hidden                 => line 1: an alias has no anchor
            v: {<<: ~}                 => line 1: << needs a mapping
            v: !!int hidden            => line 1: the value after !!int is of another type
            v: !!binary "a!"           => line 1: the value after !!binary is not base64
            v: .nan                    => line 1: JSON has no number .nan
            a:→1|---|v:|→w: hidden     => line 4: found character '\\t(TAB)'
            a: 1|b: hidden\177         => line 2: special characters are not allowed
            """)
    void whatKubectlRefusesIsRefusedWithItsLine(String row, String start) {
        var message = assertThrows(UnreadableYaml.class, () -> YamlDocuments.read(text(row)))
                .getMessage();

        assertTrue(message.startsWith(start) && !message.contains("hidden"), message);
    }

    @Test
    void aBlockKeepsItsTabsWhereLinesEndWithACarriageReturn() {
        assertEquals(List.of(Map.of("v", "a\tb\n")), YamlDocuments.read("v: |\t# c\r  a\tb\r"));
    }

    /** kubectl would lose them in silence. */
    @Test
    void keysAfterThreeDotsAreRefused() {
        assertThrows(UnreadableYaml.class, () -> YamlDocuments.read("v: 1\n...\nw: 2"));
    }

    @Test
    void aKeyMayReplaceAMergedOneAtTheTopOfAManifest() {
        assertEquals(List.of(Map.of("v", 1)), YamlDocuments.ofManifest("<<: {v: 2}\nv: 1"));
    }

    /** kubectl refuses it, but an apiserver takes it in its audit policy. */
    @Test
    void aDirectiveIsTaken() {
        assertEquals(List.of(Map.of("v", 1)), YamlDocuments.read("%YAML 1.1\n---\nv: 1"));
        assertEquals(List.of(Map.of("v", 1)), YamlDocuments.read("# a\n%YAML 1.1\n---\nv: 1"));
    }

    @Tag("slow")
    @Test
    @Timeout(30)
    void whatWouldFillTheMemoryOrTheStackIsRefusedAtOnce() {
        var doubling = new StringBuilder("a0: &a0 [x, x]\n");
        var deepening = new StringBuilder("a0: &a0 []\n");
        for (int i = 1; i < 300; i++) {
            doubling.append("a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i, i - 1));
            deepening.append("a%d: &a%1$d [*a%d]\n".formatted(i, i - 1));
        }
        Map.of(
                        doubling.toString(),
                        "600000 keys and values, with what its aliases repeat",
                        deepening.toString(),
                        "200 levels deep",
                        "a: &a " + "x".repeat(1 << 20) + "\nb: [" + "*a,".repeat(40) + "]",
                        "characters, with what its aliases repeat",
                        "a: " + "[".repeat(1 << 20),
                        "200 levels deep",
                        "{\"a\":".repeat(1 << 20),
                        "200 levels deep",
                        "{\"a\": [" + "1,".repeat(600_000) + "1]}",
                        "600000 keys and values")
                .forEach((text, end) -> {
                    var message = assertThrows(UnreadableYaml.class, () -> YamlDocuments.read(text))
                            .getMessage();
                    assertTrue(message.endsWith(end), message);
                });
    }

    @Test
    void whatWasWrittenIsRead_andADamagedTextIsReadOrRefused() throws JacksonException {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var documents = Stream.generate(() -> mapping(random, 0)).limit(3).toList();
            var text = new StringBuilder();
            for (var document : documents) {
                text.append("---\n").append(written(document, random));
            }
            var saved = random.nextBoolean()
                    ? text.toString()
                    : "\ufeff" + text.toString().replace("\n", "\r\n");

            assertEquals(documents, YamlDocuments.read(saved), "seed " + seed);

            text.insert(random.nextInt(text.length()), word(random));
            try {
                YamlTrees.read(text.substring(0, 1 + random.nextInt(text.length())));
            } catch (UnreadableYaml e) {
                assertTrue(e.line() >= 1 && e.line() <= text.toString().lines().count() + 1, "seed " + seed);
            }
        }
    }

    private static String written(Object document, Random random) throws JacksonException {
        if (random.nextInt(3) == 0) {
            return new ObjectMapper().writeValueAsString(document) + "\n";
        }
        var options = new DumperOptions();
        options.setDefaultFlowStyle(
                random.nextBoolean() ? DumperOptions.FlowStyle.BLOCK : DumperOptions.FlowStyle.FLOW);
        var styles = List.of(ScalarStyle.DOUBLE_QUOTED, ScalarStyle.SINGLE_QUOTED, ScalarStyle.LITERAL);
        options.setDefaultScalarStyle(styles.get(random.nextInt(styles.size())));
        return new Yaml(options).dump(document);
    }

    private static Map<String, Object> mapping(Random random, int depth) {
        var map = new LinkedHashMap<String, Object>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            var inner = depth < 3 && random.nextBoolean() ? mapping(random, depth + 1) : word(random);
            // What is there twice is written as an alias.
            map.put(word(random), random.nextBoolean() ? inner : List.of(inner, random.nextInt(), true, 0.5, inner));
        }
        return map;
    }

    private static String word(Random random) {
        return random.ints(random.nextInt(5), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }
}
