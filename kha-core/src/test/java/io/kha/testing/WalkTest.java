package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.fixtures.Sample;
import io.kha.fixtures.TakesTurns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** See {@link Walk}. {@code -Dkha.walks} says how many seeds, {@code -Dkha.walk.first} which is the first. */
@Tag("slow")
class WalkTest {
    private static final int TURNS = 16;

    @TempDir
    Path folder;

    private String walk(long seed, String without) {
        var own = folder.resolve(seed + "-" + without.length());
        assertTrue(own.toFile().mkdir());
        return new Walk(seed, own, without).run(TURNS);
    }

    @Test
    void nothingIsLostUnsaidAndTheRemediesLeadToHealthyClusters() throws Exception {
        var failed = Collections.synchronizedList(new ArrayList<String>());
        long count = Long.getLong("kha.walks", 4);
        var took = Seeds.each(Long.getLong("kha.walk.first", 2 + Sample.firstSeed(count, 196)), count, seed -> {
            var wrong = walk(seed, "");
            if (!wrong.isEmpty()) {
                failed.add("seed " + seed + ": " + wrong);
            }
        });
        System.out.printf("%d walks in %s%n", count, took);
        assertTrue(failed.isEmpty(), () -> String.join("\n", failed));
    }

    @Test
    @TakesTurns
    void theSameWhereAStaleResetMeetsAMasterWhoseOwnResetWasKilled() {
        assertEquals("", walk(34, ""));
    }

    @Test
    @TakesTurns
    void theSameWithTwoFamiliesOfAddresses() {
        assertEquals("", walk(TwoFamilies.FIRST_SEED, ""));
    }

    @Test
    @TakesTurns
    void theSameWithAMasterThatLeavesWhileItsDiskIsMissing() {
        assertEquals("", walk(156, ""));
    }

    @Test
    @TakesTurns
    void theSameWithAnUpgradeAfterAnInterruptedJoin() {
        assertEquals("", walk(101, ""));
    }

    @Test
    @TakesTurns
    void theSameWithAWorkerThatAnInterruptedRestoreLeftOut() {
        assertEquals("", walk(36, ""));
    }

    @Test
    @TakesTurns
    void theSameWhereOnlyALeavingMasterWithAStoppedKubeletHasTheData() {
        assertEquals("", walk(80, ""));
    }

    @Test
    @TakesTurns
    void theSameInACloud() {
        assertEquals("", walk(InACloud.FIRST_SEED, ""));
    }

    /** Each with a seed that finds the gap. */
    @ParameterizedTest
    @CsvSource({
        "etcd/guarded, 1, objects are lost",
        "host/identity, 8, objects are lost",
        "cluster/founding, 0, a cluster is founded"
    })
    @TakesTurns
    void aGuardThatIsTakenOutIsFound(String step, long first, String words) {
        long seed = Seeds.finding(
                "the lack of " + step,
                first,
                "WalkTest#aGuardThatIsTakenOutIsFound",
                each -> walk(each, step).startsWith(words));
        System.out.println("The lack of " + step + " is found by seed " + seed);
        assertEquals("", walk(seed, ""), "with the guard");
    }
}
