package io.kha.internal.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Event;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureOnceTest {
    @Test
    void theProgressLeavesALongOutputToTheResult() {
        assertEquals(
                "00:00 m1: a/step: FAILED: the result of the run has the output",
                Lines.line(Duration.ZERO, new Event.Failed("m1", "a/step", "a line\n".repeat(4))));
        assertEquals("00:00 m1: a/step: FAILED: no", Lines.line(Duration.ZERO, new Event.Failed("m1", "a/step", "no")));
    }
}
