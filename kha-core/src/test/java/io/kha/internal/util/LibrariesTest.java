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
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibrariesTest {
    private static final String EXTENSION = "org/bouncycastle/asn1/x509/Extension.class";

    /** An older one first on the class path, with a class that cannot be linked. */
    @Test
    void aLibraryOfAnotherVersionIsNamedWithItsPlace(@TempDir Path older) throws Exception {
        var copy = older.resolve(EXTENSION);
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        try (var in = LibrariesTest.class.getClassLoader().getResourceAsStream(EXTENSION.replace(".", "s."))) {
            Files.copy(Objects.requireNonNull(in), copy);
        }

        var said = refusal(older);

        assertTrue(said.contains("kha needs bcprov-jdk18on as new as bcpkix-jdk18on, found file:" + older), said);
    }

    @Test
    void jarsOfBouncyCastleInTwoVersionsAreNamedOnlyIfTheyFail(@TempDir Path folder) throws Exception {
        check(older(folder.resolve("bcutil-jdk18on-1.85.jar"), "Unused.class"));

        var said =
                refusal(older(folder.resolve("bcutil-jdk18on-1.80.jar"), "org/bouncycastle/openssl/PEMParser.class"));

        assertTrue(said.matches(".*kha-bom.*found .bcprov-.*, bcpkix-.*, bcutil-jdk18on-1.80.jar.*"), said);
    }

    private static Path older(Path file, String brokenClass) throws Exception {
        try (var jar = new ZipOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new ZipEntry("org/bouncycastle/asn1/cms/ContentInfo.class"));
            jar.putNextEntry(new ZipEntry(brokenClass));
        }
        return file;
    }

    private static String refusal(Path first) {
        return assertThrows(InvocationTargetException.class, () -> check(first))
                .getCause()
                .getMessage();
    }

    private static void check(Path first) throws Exception {
        // The platform's loader as a parent would find the named modules of this test.
        try (var loader = new URLClassLoader(classPath(first), null)) {
            var probe = loader.loadClass("io.kha.internal.pki.PkiProbe").getConstructor();
            loader.loadClass("io.kha.internal.util.Libraries")
                    .getMethod("check", Runnable.class)
                    .invoke(null, probe.newInstance());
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
                "'tools.jackson.databind.JsonNode tools.jackson.databind.ObjectMapper.readTree(int)'");
        var e = assertThrows(
                KhaException.class,
                () -> Libraries.attempt(() -> {
                    throw missing;
                }));
        assertTrue(e.getMessage().contains("kha needs jackson-databind 3.1 or later, found file:"), e.getMessage());
        assertInstanceOf(NoSuchMethodError.class, e.getCause());
    }
}
