package io.kha.scenarios.mistakes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Definition;
import io.kha.scenarios.mistakes.SchemaKey.Level;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A new key of the schema is walked without anybody remembering it. */
class SchemaKeysTest {
    @Test
    void theWalkKnowsEveryKey() {
        // Counted wherever a later schema may have them.
        var declared = count(Checkout.tree(Definition.schema()));
        var known = SchemaKey.ALL.stream().filter(key -> !key.toString().matches(".*(\\[]|\\*)"));
        assertEquals(declared, known.count());
    }

    private static long count(JsonNode schema) {
        return schema.path("properties").size()
                + schema.valueStream().mapToLong(SchemaKeysTest::count).sum();
    }

    @Test
    void anEditSetsEveryKey() throws IOException {
        var mistakes = new Mistakes(new Random(1), Checkout.ofRelease(1));
        for (var key : SchemaKey.ALL) {
            var mistake = mistakes.added(key);
            assertTrue(has(mistake.result().get().definition(), key.way()), mistake::what);
        }
    }

    private static boolean has(JsonNode node, List<Level> way) {
        if (way.isEmpty()) {
            return !node.isMissingNode();
        }
        var step = way.getFirst().step();
        var rest = way.subList(1, way.size());
        return List.of(SchemaKey.ITEM, SchemaKey.ENTRY).contains(step)
                ? node.valueStream().anyMatch(each -> has(each, rest))
                : has(node.path(step), rest);
    }
}
