package io.kha.internal.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Event;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureOnceTest {
    private final Lines lines = new Lines(System.out, new Meter());

    @Test
    void theProgressLeavesALongOutputToTheResult() {
        assertEquals(
                "00:00 m1: FAILED: the output is shown in the result at the end of the run",
                lines.line(Duration.ZERO, new Event.Failed("m1", "a/step", "a line\n".repeat(4))));
        assertEquals("00:00 m1: FAILED: no", lines.line(Duration.ZERO, new Event.Failed("m1", "a/step", "no")));
    }
}
