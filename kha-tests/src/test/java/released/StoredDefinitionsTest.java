package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kha.Cluster;
import io.kha.Definition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each definition that a release wrote still describes the same cluster. */
class StoredDefinitionsTest {
    static List<Arguments> definitions() {
        return List.of(
                arguments("a77b103/prod.yaml", Clusters.EXTERNAL),
                arguments("a77b103/prod.json", Clusters.EXTERNAL),
                arguments("a77b103/stacked.yaml", Clusters.STACKED),
                arguments("a77b103/old.yaml", Clusters.BINARIES),
                arguments("6edc1b59/prod.yaml", Clusters.POOLED),
                arguments("6edc1b59/cloud.json", Clusters.CLOUD),
                arguments("80b5873d/prod.yaml", Clusters.GATED),
                arguments("80b5873d/storage.json", Clusters.STORAGE),
                arguments("bd489b69/prod.yaml", Clusters.WITH_MANIFEST),
                arguments("bd489b69/shop.json", Clusters.SHOP),
                arguments("a34943b50/prod.yaml", Clusters.WITH_CHART),
                arguments("a34943b50/wide.yaml", Clusters.WIDE),
                arguments("a34943b50/wide.json", Clusters.WIDE),
                arguments("a34943b50/adopted.yaml", Clusters.ADOPTED));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("definitions")
    void itMeansTheSame_alsoWhenItIsWrittenAgain(String file, Cluster expected) {
        var read = Definition.read(Path.of("src/test/resources/released", file), _ -> Clusters.SECRET);
        assertEquals(expected, read);
        var written = Definition.toYaml(read, key -> Map.of("secret", key));
        assertEquals(expected, Definition.parse(written, _ -> Clusters.SECRET));
    }
}
