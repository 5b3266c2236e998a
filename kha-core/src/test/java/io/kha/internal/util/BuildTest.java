package io.kha.internal.util;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0.1.0-SNAPSHOT 80b5873d00ff 1798761599  | 0.1.0-SNAPSHOT (80b5873d, 2026-12-31)",
                "0.1.0-SNAPSHOT 80b5873d00ff 1798761600+ | 0.1.0-SNAPSHOT (80b5873d+, 2027-01-01)",
                "0.1.0-SNAPSHOT unknown                  | 0.1.0-SNAPSHOT",
                "0.1.0-SNAPSHOT +                        | 0.1.0-SNAPSHOT"
            })
    void aBuildShowsWhatItKnows(String stamp, String shown) {
        assertEquals(shown, Build.parse(stamp).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "0.10.0 aaaaaaaa 1, 0.9.1 bbbbbbbb 2, true",
        "0.1.0, 0.1.0-SNAPSHOT bbbbbbbb 2, true",
        "0.2.0 aaaaaaaa 1, 0.1.0-SNAPSHOT, true",
        "0.2.0 aaaaaaaa 2, 0.1.0-SNAPSHOT bbbbbbbb 1, true",
        "0.1.0-SNAPSHOT aaaaaaaa 2, 0.2.0 bbbbbbbb 1, true",
        "0.2.0 aaaaaaaa 1, 0.1.0-SNAPSHOT aaaaaaaa 1, false",
        "1.0.0 aaaaaaaa 1, 1.0.0-rc.1 bbbbbbbb 2, true",
        "1.0.0-rc.10 aaaaaaaa 1, 1.0.0-rc.9 bbbbbbbb 2, true",
        "0.1.0 aaaaaaaa 1, 0.1.0, false",
        "0.1.0 aaaaaaaa 1+, 0.1.0 aaaaaaaa 1, false",
        "0.1.0 aaaaaaaa 1, nightly, false"
    })
    void releasesGoByVersion_clonesByCommit_andUnknownBuildsHaveNoOrder(String one, String other, boolean newer) {
        assertEquals(newer, Build.parse(one).isNewerThan(Build.parse(other)));
        assertFalse(Build.parse(other).isNewerThan(Build.parse(one)));
    }

    @Test
    void buildsOfOneVersionHaveTheOrderOfTheirCommits() {
        var random = new Random(7);
        for (int turn = 0; turn < 1000; turn++) {
            var commit = HexFormat.of().toHexDigits(random.nextLong());
            long time = random.nextLong(1L << 30, 1L << 32);
            long later = random.nextInt() >> random.nextInt(2, 32);
            var build = Build.parse("1.0.0 " + commit + " " + (time + later));
            assertEquals(commit.substring(0, 8), build.commit());
            assertEquals(later > 0, build.isNewerThan(Build.parse("1.0.0 77777777 " + time)), build::committed);
        }
    }
}
