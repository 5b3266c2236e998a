package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TomlTextTest {
    private static final List<String> TABLES = List.of("", "p.\"a.b\"", "p.\"a.b\".c", "q");
    private static final List<String> HEADERS = List.of("# own", "  [ p . 'a.b' ] # own", "[p.\"a.b\".c]", "\t[q]");
    private static final List<String> VALUES = List.of("true", "\"x # y\"", "[\"a\", \"b\"]", "\"\"");

    @Test
    void whatIsSetIsRead_andTheFileIsGivenBackAsItWas() {
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            var own = new StringBuilder();
            for (var header : HEADERS) {
                if (random.nextBoolean()) {
                    own.append(header).append('\n');
                    own.append(random.nextBoolean() ? "  k0 = " + VALUES.get(random.nextInt(4)) + " # why\n" : "\n");
                }
            }
            var file = new TomlText(own.toString());
            var set = new HashMap<String, String>();
            for (var table : TABLES) {
                for (int key = random.nextInt(3); key < 2; key++) {
                    var value = VALUES.get(random.nextInt(4));
                    file = file.with(table, "k" + key, value).orElseThrow();
                    set.put(table + ".k" + key, value);
                }
            }
            for (var each : set.entrySet()) {
                assertEquals(Optional.of(each.getValue()), file.value(each.getKey()), file.text());
            }
            assertEquals(own.toString(), file.givenBack().text(), file.text());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"p = {}", "[p]\nq = {a = 1}", "[p]\nq.a = 1", "p.q.a = 1", "a = '''\n[p.q]\n'''"})
    void aTableIsNeverDefinedTwice(String text) {
        assertTrue(new TomlText(text).with("p.q", "b", "2").isEmpty());
    }

    @Test
    void aHeaderStaysForTheKeysOfOthers() {
        var edited = new TomlText("").with("p", "a", "1").orElseThrow().text() + "  b = 2\n";
        assertEquals(Optional.of("2"), new TomlText(edited).givenBack().value("p.b"));
    }
}
