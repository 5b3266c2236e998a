package io.kha.internal.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GoModulesTest {
    private static final String API = "go.etcd.io/etcd/api/v3";

    private static Optional<String> release(Random random, int at, String lines) throws IOException {
        var program = new byte[2 * GoModules.PIECE + 500];
        random.nextBytes(program);
        var text = lines.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(text, 0, program, at, text.length);
        return GoModules.release(new ByteArrayInputStream(program), API);
    }

    @Test
    void findsTheWholeVersionWhereverItLies() throws IOException {
        var random = new Random(1);
        for (int at = GoModules.PIECE - 100; at <= GoModules.PIECE; at++) {
            var version = "3." + random.nextInt(12) + "." + (10 + random.nextInt(30));
            var lines =
                    "\ndep\t" + API + "x\tv1.2.3\th1:a=\ndep\t" + API + "\tv" + version + "\n=>\t../api\t(devel)\t\n";
            assertEquals(Optional.of(version), release(random, at, lines), "at " + at);
        }
    }

    @Test
    void takesNoOtherVersionForARelease() throws IOException {
        for (var version : new String[] {"v3.7.0-alpha.0", "v3.0.0-00010101000000-000000000000", "(devel)"}) {
            assertEquals(Optional.empty(), release(new Random(1), 9, "\ndep\t" + API + "\t" + version + "\n"));
        }
    }
}
