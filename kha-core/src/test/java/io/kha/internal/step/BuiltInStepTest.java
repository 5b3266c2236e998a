package io.kha.internal.step;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.mock;

import io.kha.step.Recipe;
import io.kha.step.Seen;
import org.junit.jupiter.api.Test;

class BuiltInStepTest {
    @Test
    void aFleetThatTheEngineDidNotMakeIsRefused() {
        var step = Recipe.standard(null).placements().getFirst().step();
        var foreign = mock(io.kha.step.Fleet.class);

        var error = assertThrows(IllegalArgumentException.class, () -> step.decide(mock(Seen.class), foreign));

        assertTrue(error.getMessage().contains("needs the Fleet that kha passed"), error::getMessage);
    }
}
