package io.kha.tiers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.fixtures.TakesTurns;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.UniqueId;

class TakesTurnsTest {
    private static final UniqueId CLASS = UniqueId.forEngine("junit-jupiter").append("class", "LongTest");

    @Test
    void aTestHasOneTurn_andRunsIfThereIsOnlyOne() {
        for (int i = 0; i < 100; i++) {
            var test = CLASS.append("method", "test" + i + "()");
            assertEquals(1, turns(test, 4).size());
            assertEquals(List.of(0), turns(test, 1));
        }
    }

    @Test
    void eachTurnHasOneOfFourCases() {
        var method = CLASS.append("test-template", "inEachLayout(String)");
        assertEquals(List.of(0, 1, 2, 3), turns(method, 4));
        assertEquals(
                List.of(0, 1, 2, 3),
                IntStream.rangeClosed(1, 4)
                        .mapToObj(i -> method.append("test-template-invocation", "#" + i))
                        .flatMap(it -> turns(it, 4).stream())
                        .sorted()
                        .toList());
    }

    private static List<Integer> turns(UniqueId test, int turns) {
        return IntStream.range(0, turns)
                .filter(turn -> TakesTurns.Condition.isDue(test, turn, turns))
                .boxed()
                .toList();
    }
}
