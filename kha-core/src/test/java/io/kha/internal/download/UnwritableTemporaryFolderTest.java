package io.kha.internal.download;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnwritableTemporaryFolderTest {
    /** A JVM reads the property only once. */
    static final class Child {
        public static void main(String[] args) throws IOException {
            TemporaryFolder.make().close();
        }
    }

    @Test
    void theErrorSaysWhatToSet(@TempDir Path folder) throws Exception {
        var child = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Djava.io.tmpdir=" + folder.resolve("none"), // root could write to a read-only one
                        "-cp",
                        "target/classes:target/test-classes",
                        Child.class.getName())
                .redirectErrorStream(true)
                .start();
        var said = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(1, child.waitFor(), said);
        assertTrue(said.contains("-Djava.io.tmpdir=DIRECTORY"), said);
    }
}
