package io.kha;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.testing.SimulatedFleet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A saved plan that went through editors and shells. */
class PlanFileTest {
    @Test
    void aPlanIsReadHoweverItsFileWasSaved(@TempDir Path folder) throws Exception {
        var cluster = Cluster.of(
                "one",
                c -> c.kubernetes("1.36.2")
                        .masters("10.0.0.11")
                        .network(Cni.bridge("10.244.0.0/16"))
                        .programs(Programs.present()));
        String json;
        try (var kha = Kha.over(SimulatedFleet.of(cluster), o -> o.executor(Runnable::run))) {
            json = kha.plan(cluster).toJson();
        }
        var file = folder.resolve("plan.json");
        for (var saved : List.of(
                json.getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + json).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + json.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE),
                json.getBytes(StandardCharsets.UTF_16))) {
            Files.write(file, saved);
            assertEquals(json, Plan.read(cluster, file).toJson());
        }
        assertEquals(json, Plan.read(cluster, "\ufeff" + json).toJson());
        var thrown = assertThrows(KhaException.class, () -> Plan.read(cluster, folder.resolve("none")));
        assertTrue(thrown.getMessage().contains("none"), thrown.getMessage());
    }
}
