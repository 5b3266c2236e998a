package io.kha.internal.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTest {
    /** SnakeYAML reads YAML 1.1, as Kubernetes does. */
    @ParameterizedTest
    @ValueSource(strings = {"a \u0085 b", "a \u2028 b", "a \u2029 b", "a\nb", "<<", "yes", "012"})
    void aKeyAndAValueStayTextForAReaderOfYaml11(String text) {
        var document = Map.<String, Object>of(text, text);
        assertEquals(document, new org.yaml.snakeyaml.Yaml().load(Yaml.write(document)));
    }
}
