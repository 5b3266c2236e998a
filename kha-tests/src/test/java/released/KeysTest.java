package released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Definition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The kept definitions use only some of the keys that their releases had. */
class KeysTest {
    @Test
    void theSchemaHasEveryKeyAndWordOfEveryRelease() throws IOException {
        var today = new HashSet<String>();
        collect(new ObjectMapper().readTree(Definition.schema()), "", today);
        var lost = Files.readAllLines(Path.of("src/test/resources/released/keys.txt")).stream()
                .filter(line -> !line.startsWith("#") && !today.contains("/" + line))
                .toList();
        assertEquals(List.of(), lost);
    }

    /** The items of a list, and the values of a mapping, have the path of their key. */
    private static void collect(JsonNode schema, String path, Set<String> found) {
        for (var key : schema.path("properties").properties()) {
            found.add(path + "/" + key.getKey());
            collect(key.getValue(), path + "/" + key.getKey(), found);
        }
        schema.path("enum").forEach(word -> found.add(path + "=" + word.asString()));
        schema.path("anyOf").forEach(form -> collect(form, path, found));
        for (var inner : List.of("items", "additionalProperties")) {
            if (schema.has(inner)) {
                collect(schema.get(inner), path, found);
            }
        }
    }
}
