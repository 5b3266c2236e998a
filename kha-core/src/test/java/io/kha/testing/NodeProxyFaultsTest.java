package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.fixtures.TakesTurns;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults, crashes and the walk of mistakes with a proxy on every node. Negative seeds have that endpoint. */
@Tag("slow")
class NodeProxyFaultsTest {
    @Test
    @TakesTurns
    void whateverGoesWrongOneApplyInPeaceMendsIt() {
        for (long seed = -1; seed >= -6; seed--) {
            assertEquals("", new Trial(seed).run(Trial.undisturbed(Trial.Kind.of(seed))));
        }
    }

    @Test
    @TakesTurns
    void nothingIsLostUnsaid(@TempDir Path folder) {
        assertEquals("", new Walk(-1, folder, "").run(16));
    }
}
