package io.kha.internal.download;

import static org.junit.jupiter.api.Assertions.*;

import io.kha.KhaException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Names of images, as ParseDockerRef in normalize.go of distribution/reference completes them. */
class ReferenceTest {
    private static final String DIGEST = "@sha256:" + "a".repeat(64);

    @Test
    void namesAreCompleted() {
        Map.of(
                        "nginx",
                        "docker.io/library/nginx:latest",
                        "docker.io/nginx:1.28",
                        "docker.io/library/nginx:1.28",
                        "index.docker.io/a/b:1",
                        "docker.io/a/b:1",
                        "flannel/flannel:v1",
                        "docker.io/flannel/flannel:v1",
                        "localhost/a__b",
                        "localhost/a__b:latest",
                        "[::1]:5000/a/b/c:1",
                        "[::1]:5000/a/b/c:1",
                        "quay.io/a:1" + DIGEST,
                        "quay.io/a" + DIGEST)
                .forEach((given, full) -> assertEquals(full, Reference.of(given).toString()));
        for (var bad : List.of("", "-a", "a/../b", "A", "a:", "a@sha256:1", "https://a.io/b", "a b", "u:p@a.io/b")) {
            Downloading.refused(() -> Reference.of(bad), "is not the name of an image");
        }
    }

    @Test
    void aCompletedNameStaysAsItIs() {
        var parts = List.of("a", "b1", "a", "x.io", "/", "/", ":", "5", "-", "_", ".", DIGEST, " ", "localhost");
        var valid = 0;
        for (int seed = 0; seed < 3000; seed++) {
            var random = new Random(seed);
            var text = new StringBuilder();
            random.ints(1 + seed % 6, 0, parts.size()).forEach(i -> text.append(parts.get(i)));
            String full;
            try {
                full = Reference.of(text.toString()).toString();
            } catch (KhaException e) {
                assertTrue(e.getMessage().contains("is not the name of an image"));
                continue;
            }
            valid++;
            assertEquals(full, Reference.of(full).toString());
            assertTrue(full.matches("\\w[\\w.:-]*/[\\w./-]+(:[\\w.-]+|" + DIGEST + ")"), full);
        }
        assertTrue(valid > 300, "valid names: " + valid);
    }
}
