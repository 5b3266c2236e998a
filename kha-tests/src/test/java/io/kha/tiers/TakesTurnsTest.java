package io.kha.tiers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.UniqueId;

class TakesTurnsTest {
    @Test
    void aRunHasItsShareOfTheCasesOfAParameterizedTest() {
        var method = UniqueId.forEngine("junit-jupiter")
                .append("class", "LongTest")
                .append("test-template", "inEachLayout(String)");
        assertTrue(TakesTurns.Condition.number(method).isEmpty(), "the cases are asked, not the method");
        long due = IntStream.rangeClosed(1, 3 * Integer.getInteger("kha.turns", 1))
                .mapToObj(i -> method.append("test-template-invocation", "#" + i))
                .filter(it -> Sample.hasTurn(TakesTurns.Condition.number(it).orElseThrow()))
                .count();
        assertEquals(3, due);
    }
}
