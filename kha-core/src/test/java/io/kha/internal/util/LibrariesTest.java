package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.KhaException;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibrariesTest {
    private static final String EXTENSION = "org/bouncycastle/asn1/x509/Extension.class";

    /** An older one first on the class path, of which a class that all versions have is enough. */
    @Test
    void aLibraryOfAnotherVersionIsNamedWithItsPlace(@TempDir Path older) throws Exception {
        var copy = older.resolve(EXTENSION);
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        try (var in = LibrariesTest.class.getClassLoader().getResourceAsStream(EXTENSION)) {
            Files.copy(Objects.requireNonNull(in), copy);
        }
        // The platform's loader as a parent would find the named modules of this test.
        try (var loader = new URLClassLoader(classPath(older), null)) {
            var check = Class.forName("io.kha.internal.util.Libraries", true, loader)
                    .getDeclaredMethod("check");
            check.setAccessible(true);
            var said = assertThrows(InvocationTargetException.class, () -> check.invoke(null))
                    .getCause()
                    .getMessage();
            assertTrue(said.contains("kha needs bcprov-jdk18on as new as bcpkix-jdk18on, found file:" + older), said);
        }
    }

    private static URL[] classPath(Path first) throws MalformedURLException {
        var all = new ArrayList<>(List.of(first.toUri().toURL()));
        for (var property : List.of("java.class.path", "jdk.module.path")) {
            for (var entry : System.getProperty(property, "").split(File.pathSeparator)) {
                if (!entry.isEmpty()) {
                    all.add(Path.of(entry).toUri().toURL());
                }
            }
        }
        return all.toArray(URL[]::new);
    }

    @Test
    void aMethodThatIsMissingIsToldByItsLibrary() {
        var missing = new NoSuchMethodError(
                "'com.fasterxml.jackson.databind.JsonNode com.fasterxml.jackson.databind.ObjectMapper.readTree(int)'");
        var e = assertThrows(
                KhaException.class,
                () -> Libraries.attempt(() -> {
                    throw missing;
                }));
        assertTrue(e.getMessage().contains("kha needs jackson-databind 2.15 or later, found file:"), e.getMessage());
        assertInstanceOf(NoSuchMethodError.class, e.getCause());
    }
}
