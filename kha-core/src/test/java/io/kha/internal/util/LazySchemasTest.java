package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.KhaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LazySchemasTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "v:\n- s:\n    @:\n      a: 1\n\n      b: '\\\"}'\n  n: 1\n- s:\n    @:\n      a: 2",
                "v:\n- @:\n    a: 1\n  b: 2\n---\ns:\n  @:\n    @:\n      c: 3\n",
                "s:\n  @:\n  a: 1\n",
                "s:\n  @:\n    - a: 1\n",
                "s:\n  @: {a: 1}\nt:\n  @:\n    b: 2\n",
                "s:\r\n  @:\r\n    a: 1\r\n\r\n    b: 2\r\nt: 3\r\n",
                "s:\n  @:\n    a: 1\n# comment\n    b: 2\n",
                "s:\n  @:\n    a: \"one\n   two\"\n",
                "s:\n # @:\n    a: 1\n",
                "text: |\n  @:\n    a: 1\n",
                "text: |\n  @:\n    a: 1\ns:\n  @: 0\n",
                "text: |\n  @:\n    a: 1\ns: &x\n  @:\n    b: 2\nt: *x\n",
                "x: &x 1\ns:\n  @:\n    a: *x\n",
                "s:\n  @:\n    a: &x 1\nt: *x\n",
                "s:\n  my@:\n    a: 1\n"
            })
    void theTreesAreThoseOfTheWholeText(String pattern) {
        var text = pattern.replace("@", LazySchemas.KEY);
        var whole = YamlTrees.read(text);
        assertFalse(whole.isEmpty());
        assertEquals(whole, LazySchemas.yaml(text));
        assertEquals(whole.toString(), LazySchemas.yaml(text).toString());
        whole.forEach(tree -> assertEquals(
                tree, LazySchemas.json(tree.toString(), JsonTrees::orMissing).deepCopy()));
    }

    @Test
    void aSchemaIsNotParsedUntilItIsUsed() {
        var yaml =
                LazySchemas.yaml("s:\n  openAPIV3Schema:\n    a: [\nname: x\n").getFirst();
        var json = LazySchemas.json("{\"openAPIV3Schema\":{[},\"name\":\"x\"}", JsonTrees::orMissing);
        assertEquals("x", yaml.path("name").asString());
        assertEquals("x", json.path("name").asString());
        assertThrows(KhaException.class, yaml::deepCopy);
        assertThrows(KhaException.class, json::deepCopy);
    }
}
