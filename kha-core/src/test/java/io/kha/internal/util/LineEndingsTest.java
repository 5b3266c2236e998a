package io.kha.internal.util;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LineEndingsTest {
    @Test
    void anyMixOfLineEndingsGivesTheSameText() {
        var random = new Random(3);
        var pieces = List.of("a", "\n", "\n", " ", "\t", "é", "😀", "\\r", "\033");
        for (int i = 0; i < 500; i++) {
            var parts = random.ints(random.nextInt(30), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .toList();
            var lf = String.join("", parts);
            var mixed = parts.stream()
                    .map(part -> part.equals("\n") ? "\r".repeat(random.nextInt(3)) + part : part)
                    .collect(Collectors.joining());

            assertEquals(lf, LineEndings.toLf(mixed));
            assertArrayEquals(lf.getBytes(UTF_8), LineEndings.toLf(mixed.getBytes(UTF_8)));
        }
    }

    @Test
    void binaryContentStays() {
        for (var content : List.of("\211PNG\r\n", "a\0\r\n", "\1\r\n", "a\rb\r\n", "#!/bin/sh\r\n\37\213")) {
            var bytes = content.getBytes(ISO_8859_1);
            assertArrayEquals(bytes, LineEndings.toLf(bytes));
        }
    }

    @Test
    void aLongRunOfCarriageReturnsStays() {
        var text = "\r".repeat(1 << 20);
        assertEquals(text, assertTimeoutPreemptively(Duration.ofSeconds(20), () -> LineEndings.toLf(text)));
    }

    @Test
    void aResourceFromSourcesWithCrlfIsReadWithLf(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("check.sh"), "#!/bin/sh\r\ntrue\r\n");
        var classes = Resources.class.getProtectionDomain().getCodeSource().getLocation();
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL(), classes}, null)) {
            assertEquals("#!/bin/sh\ntrue\n", Resources.text(loader.loadClass(Resources.class.getName()), "/check.sh"));
        }
    }
}
