package io.kha.examples.temporal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kha.KhaException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FleetUpgradeTest {
    @Test
    void wavesAreOneCluster_aHundredth_aTenth_andTheRest() {
        var names = IntStream.range(0, 1000).mapToObj(i -> "c" + i).toList();
        var upgrade = new Upgrade(names, "kubernetes: 1.37.0", 1, 0, Duration.ofHours(1));
        assertEquals(
                Map.of(1, 1L, 2, 10L, 3, 100L, 4, 889L),
                IntStream.range(0, 1000).boxed().collect(Collectors.groupingBy(upgrade::wave, Collectors.counting())));
    }

    @Test
    void aChangeKeepsTheRestAsItIsWritten() {
        var rest = "pki: {key: {secret: ca}}\nnumbers: [1.10, 1e3, yes, '7']\n";
        assertEquals(
                "kubernetes: 1.37.0\n" + rest,
                DefinitionChange.apply("kubernetes: 1.37.0", "kubernetes: 1.36.2\n" + rest));
    }

    @Test
    void aChangeThatIsNoUpgradeIsRefused() {
        for (var change : List.of("", "1.37.0", "kubernetes: [", "name: other")) {
            assertThrows(KhaException.class, () -> DefinitionChange.check(change), change);
        }
    }
}
