package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The javadoc of the package leads to each of its types. */
class PackagePageTest {
    private static final Path SOURCES = Path.of("src/main/java/io/kha");

    @Test
    void everyPublicTypeIsLinked() throws IOException, ClassNotFoundException {
        var page = Files.readString(SOURCES.resolve("package-info.java"));
        var types = new ArrayList<String>();
        try (var files = Files.newDirectoryStream(SOURCES, "[A-Z]*.java")) {
            for (var file : files) {
                var name = file.getFileName().toString().replace(".java", "");
                var type = Class.forName("io.kha." + name, false, Kha.class.getClassLoader());
                if (Modifier.isPublic(type.getModifiers())) {
                    types.add(name);
                }
            }
        }
        assertTrue(types.contains("Kha"), types::toString);
        types.removeIf(name -> page.contains("{@link " + name + "}"));
        assertEquals(List.of(), types, "link each of these in a group of io/kha/package-info.java");
    }
}
