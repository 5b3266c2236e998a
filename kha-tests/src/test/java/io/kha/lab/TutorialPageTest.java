package io.kha.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Definition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be checked of docs/tutorial.md without running it. */
class TutorialPageTest {
    @Test
    void tutorial_hasValidDefinitions(@TempDir Path folder) throws IOException {
        var init = Definition.read(Path.of("../kha-cli/src/main/resources/io/kha/cli/cluster.yaml"));
        var versions = new ArrayList<String>();
        for (var action : Tutorial.actions(Tutorial.page())) {
            if (action instanceof Tutorial.Write write) {
                var file = Files.writeString(folder.resolve(write.file()), write.text());
                if (write.file().equals(Tutorial.DEFINITION)) {
                    var cluster = Definition.read(file);
                    assertEquals(List.of(), cluster.warnings());
                    assertEquals(
                            List.of(init.endpoint(), init.network(), init.etcd()),
                            List.of(cluster.endpoint(), cluster.network(), cluster.etcd()));
                    versions.add(cluster.kubernetes().toString());
                }
            }
        }
        assertEquals(List.of("1.36.8", "1.36.8", "1.37.4"), versions);
    }
}
