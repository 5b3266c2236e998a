package io.kha.internal.recipe.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Secret;
import io.kha.internal.util.Build;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class HistoryFileTest {
    private final Random random = new Random(7);

    private History.Entry entry(int number, boolean ended, int bytes) {
        var definition = new byte[bytes];
        random.nextBytes(definition);
        return new History.Entry(
                number,
                "2026-01-01T00:00:00Z",
                "ada",
                "1.0",
                "bbbbbbbb",
                "2025-12-24T10:00:00Z",
                "apply",
                ended,
                HexFormat.of().formatHex(definition),
                Map.of(),
                Map.of(),
                "",
                List.of(),
                Map.of(),
                Map.of(),
                null);
    }

    @Test
    void onlyAnOlderBuildIsWarned() {
        var history = History.unpacked(History.NONE.with(entry(1, false, 1)).packed());
        assertEquals(
                "revision 1 was applied by kha 1.0 (bbbbbbbb, 2025-12-24), which is newer than this kha 1.0 (cccccccc, 2025-12-23)",
                history.warnings(new Build("1.0", "cccccccc", "2025-12-23T11:00:00Z"))
                        .getFirst()
                        .what());
        assertEquals(List.of(), history.warnings(entry(1, true, 1).build()));
        assertEquals(List.of(), history.warnings(new Build("1.0", "aaaaaaaa", "2025-12-24T10:00:01Z")));
    }

    @Test
    void anEntryOfAnEarlierReleaseHasOnlyAVersion() throws IOException {
        var file = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(file)) {
            var json = """
                    [{"number": 1, "began": "2026-01-01T00:00:00Z", "author": "ada", "kha": "1.0", "operation": "build",
                      "ended": true, "definition": "", "contents": {}, "needs": {}, "plan": "", "absent": []}]""";
            out.write(json.getBytes(StandardCharsets.UTF_8));
        }
        var history = History.unpacked(Secret.of(file.toByteArray()));
        assertEquals(new Build("1.0", "", ""), history.applied().orElseThrow().build());
    }

    @Test
    void failedRunsDoNotPushOutTheLastThatEnded() {
        var history = History.NONE;
        for (int number = 1; number <= 30; number++) {
            history = history.with(entry(number, number <= 3, 10));
        }
        assertEquals(History.MOST_ENTRIES, history.entries().size());
        assertEquals(3, history.applied().orElseThrow().number());
    }

    @Test
    void largeDefinitionsLeaveRoomForFewer() {
        var history = History.NONE;
        for (int number = 1; number <= 4; number++) {
            history = history.with(entry(number, true, 50_000));
        }
        assertEquals(
                List.of(4, 3),
                history.entries().stream().map(History.Entry::number).toList());
    }

    @Test
    void aDamagedFileIsNoHistory_andNeverAnotherOne() {
        var history = History.NONE.with(entry(1, true, 100));
        var whole = history.packed().reveal();
        assertEquals(history, History.unpacked(Secret.of(whole)));
        for (int turn = 0; turn < 500; turn++) {
            var bytes = turn % 2 == 0 ? whole.clone() : Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            assertTrue(List.of(history, History.NONE).contains(History.unpacked(Secret.of(bytes))));
        }
    }
}
