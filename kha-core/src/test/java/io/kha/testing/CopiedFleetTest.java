package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kha.fixtures.Fleets;
import io.kha.fixtures.TakesTurns;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many tests start from a copy of a fleet, so a copy must behave as the fleet does, and share nothing with it that changes. */
@Tag("slow")
class CopiedFleetTest {
    private static SimulatedFleet built() {
        var lab = new Lab();
        lab.apply().orThrow();
        return lab.fleet;
    }

    private static SimulatedFleet copy() {
        return Fleets.builtOnce(CopiedFleetTest::built);
    }

    private static List<String> upgrade(SimulatedFleet fleet) {
        var lab = new Lab(new Lab().cluster.with(c -> c.kubernetes("1.37.0")), fleet);
        fleet.crash(fleet.host("ip-10-0-0-1"));
        fleet.boot(fleet.host("ip-10-0-0-1"));
        lab.apply().orThrow();
        lab.isDone();
        return fleet.log().stream().map(Executed::toString).toList();
    }

    @Test
    @TakesTurns
    void aCopyGoesTheSameWay_andLeavesLaterCopiesAlone() {
        var original = built();
        var before = State.of(original);
        var trace = upgrade(original);
        assertNotEquals(before, State.of(original));
        for (int i = 0; i < 2; i++) {
            var copy = copy();
            assertEquals(before, State.of(copy));
            assertIterableEquals(trace, upgrade(copy));
            assertEquals(State.of(original), State.of(copy));
            assertEquals(original.clock().instant(), copy.clock().instant());
        }
    }
}
