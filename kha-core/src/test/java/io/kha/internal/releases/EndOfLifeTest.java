package io.kha.internal.releases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Cni;
import io.kha.internal.engine.Statuses;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EndOfLifeTest {
    private static final Instant OF_1_33 = Instant.parse("2026-06-28T00:00:00Z");
    private static final Cluster CLUSTER =
            Cluster.of("prod", c -> c.kubernetes("1.34.3").masters("10.0.0.11").network(Cni.flannel("10.244.0.0/16")));

    private static ClusterStatus status(String running, Instant at) {
        return Statuses.of(CLUSTER, at, all -> {
            var master = all.host(CLUSTER.masters().getFirst().name());
            master.apiserver = Optional.of(true);
            master.apiserverVersion = running;
        });
    }

    @Test
    void eachKnownReleaseHasADate_afterThatOfTheOneBefore() {
        var before = Instant.EPOCH;
        for (int minor = Release.OLDEST; minor <= Release.NEWEST; minor++) {
            var day = EndOfLife.of("1." + minor + ".0").orElse(Instant.EPOCH);
            assertTrue(day.isAfter(before), "add the date of 1." + minor + " to EndOfLife");
            before = day;
        }
    }

    @Test
    void aStatusGoesByTheRunningVersion_andByItsOwnTime() {
        assertEquals(
                Optional.empty(), status("v1.33.4", OF_1_33.minusSeconds(1)).endOfLife());
        assertEquals(Optional.of(OF_1_33), status("v1.33.4", OF_1_33).endOfLife());
        assertEquals(Optional.of(OF_1_33), status("v1.33.4+vendor.1", OF_1_33).endOfLife());
    }

    @Test
    void nothingIsClaimedOfAnUnknownVersion() {
        var late = Instant.parse("2099-01-01T00:00:00Z");
        for (var version : List.of("v1.99.0", "v1.330.0", "v2.33.0", "v1.99999999999.0", "unknown")) {
            assertEquals(Optional.empty(), status(version, late).endOfLife(), version);
        }
        assertEquals(Optional.empty(), Statuses.of(CLUSTER, late, _ -> {}).endOfLife());
    }

    @Test
    void aStoredStatusSaysWhatItSaidThen() {
        var status = status("v1.33.4", OF_1_33);
        assertEquals(Optional.of(OF_1_33), ClusterStatus.read(status.toJson()).endOfLife());

        var earlier = new HashMap<>(status.toMap());
        earlier.remove("endOfLife");
        assertFalse(ClusterStatus.fromMap(earlier).toJson().contains("endOfLife"));
    }
}
