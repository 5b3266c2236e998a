package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** See {@link Walk}. {@code -Dkha.walks} says how many seeds, {@code -Dkha.walk.first} which is the first. */
class WalkTest {
    private static final int TURNS = 16;

    @TempDir
    Path folder;

    private String walk(long seed, String without) {
        var own = folder.resolve(String.valueOf(seed));
        assertTrue(own.toFile().mkdir());
        return new Walk(seed, own, without).run(TURNS);
    }

    @Test
    void nothingIsLostUnsaidAndTheRemediesLeadToHealthyClusters() throws Exception {
        var failed = Collections.synchronizedList(new ArrayList<String>());
        long count = Long.getLong("kha.walks", 6);
        var took = Seeds.each(Long.getLong("kha.walk.first", 0), count, seed -> {
            var wrong = walk(seed, System.getProperty("kha.without", ""));
            if (!wrong.isEmpty()) {
                failed.add("seed " + seed + ": " + wrong);
            }
        });
        System.out.printf("%d walks in %s%n", count, took);
        assertTrue(failed.isEmpty(), () -> String.join("\n", failed));
    }
}
