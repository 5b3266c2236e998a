package io.kha.internal.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.internal.util.YamlTrees;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManagedFieldsTest {
    @Test
    void anItemThatNamesItsWholeKeyGoesBeforeOneThatLeavesAPartToItsDefault() {
        var routes = new Doc(YamlTrees.read("[{host: a, to: 1}, {host: a, zone: east, to: 2}]")
                .getFirst());
        assertEquals(
                "2",
                ManagedFields.at(routes, List.of("k:{\"host\":\"a\",\"zone\":\"east\"}", "f:to"))
                        .text());
        assertEquals(
                "1",
                ManagedFields.at(routes, List.of("k:{\"host\":\"a\",\"zone\":\"any\"}", "f:to"))
                        .text());
    }
}
