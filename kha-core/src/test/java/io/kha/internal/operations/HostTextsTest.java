package io.kha.internal.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Programs;
import io.kha.fixtures.Archives;
import io.kha.internal.engine.CallLog;
import io.kha.internal.engine.Connections;
import io.kha.internal.engine.Engine;
import io.kha.internal.engine.SystemSource;
import io.kha.testing.SimulatedFleet;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How much a diagnosis takes from hosts. */
class HostTextsTest {
    private static final Cluster CLUSTER = Cluster.of(
            "prod",
            c -> c.kubernetes("1.36.2")
                    .masters("10.0.0.1")
                    .workers("10.0.0.2", "10.0.0.3")
                    .network(Cni.bridge("10.244.0.0/16"))
                    .programs(Programs.present()));

    private static final String LOG = "/pods/kube-system_a_1/a/0.log";

    private final SimulatedFleet fleet = SimulatedFleet.of(CLUSTER);
    private final List<String> missing = new ArrayList<>();

    @TempDir
    Path folder;

    private Map<String, String> archive(long bytes) throws Exception {
        var filter = new SecretFilter(CLUSTER);
        var file = folder.resolve(bytes + ".zip");
        try (var engine = new Engine(
                        new Connections(fleet, Runnable::run, 4, "test", new CallLog(List.of())),
                        new SystemSource(fleet),
                        null,
                        "test");
                var archive = new DiagnosisFile(file, filter, Instant.EPOCH)) {
            var texts = new HostTexts(engine, CLUSTER, filter, missing::add);
            for (var text : texts.read(CLUSTER.hosts(), CLUSTER.masters()::contains, bytes)) {
                text.addTo(archive);
            }
        }
        return Archives.read(file);
    }

    @Test
    void theHostsShareTheRoomAlsoWhenMaskingMakesATextLonger() throws Exception {
        for (var host : fleet.hosts()) {
            for (int pod = 0; pod < 30; pod++) {
                host.write("/var/log/pods/kube-system_a_" + pod + "/a/0.log", "ü token=1\n".repeat(2000) + "end\n");
            }
        }

        var archive = archive(120_000);

        int size = archive.values().stream()
                .mapToInt(text -> text.getBytes(UTF_8).length)
                .sum();
        assertTrue(size > 60_000 && size <= 120_000, () -> size + " bytes");
        var ofMaster = archive.get("hosts/ip-10-0-0-1" + LOG);
        var ofWorker = archive.get("hosts/ip-10-0-0-2" + LOG);
        assertTrue(ofWorker.matches("\\[kha left out what came before]\n(ü token=\\*{6}\n)+end\n"), ofWorker);
        assertTrue(ofMaster.length() > 8 * ofWorker.length());
    }

    @Test
    void noCutSeparatesASecretFromItsName() throws Exception {
        fleet.host("ip-10-0-0-2").write("/var/log" + LOG, "password=canary-canary-canary\n".repeat(200));
        for (int bytes = 24_000; bytes < 28_000; bytes += 500) {
            var log = archive(bytes).get("hosts/ip-10-0-0-2" + LOG);
            assertTrue(log.contains("password=******"), log);
            assertFalse(log.contains("ry"), log);
        }
    }

    @Test
    void aHostThatStopsAnsweringIsLeftOut() throws Exception {
        fleet.crash(fleet.host("ip-10-0-0-2"));
        var archive = archive(100_000);
        assertEquals(1, missing.size(), missing::toString);
        assertTrue(missing.getFirst().startsWith("ip-10-0-0-2 is left out: "), missing::toString);
        assertTrue(archive.containsKey("hosts/ip-10-0-0-3/disks.txt"));
    }
}
