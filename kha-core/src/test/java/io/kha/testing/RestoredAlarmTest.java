package io.kha.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Etcd;
import io.kha.Kha;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot has the alarms of its time, and a restore leaves them behind. */
class RestoredAlarmTest {
    private final Lab lab = new Lab();

    private EtcdCluster etcd() {
        return lab.fleet.world().etcd.running().get(0).cluster();
    }

    @Test
    void theAlarmOfABackupDoesNotComeBack(@TempDir Path folder) {
        lab.apply().orThrow();
        var backup = Backup.at(folder.resolve("backup"));
        try (var kha = Kha.over(lab.fleet, o -> o.api(Lab.API).executor(Runnable::run))) {
            etcd().alarms.put(1L, "NOSPACE");
            kha.backup(lab.cluster, backup);
            etcd().alarms.clear();
            var tight = lab.cluster.with(c -> c.etcd(Etcd.external().extraArgs(Map.of("quota-backend-bytes", "100"))));
            var said = kha.restore(tight, backup).problems().toString();
            assertTrue(said.contains("fills the definition's quota"), said);
            var plan = kha.restore(lab.cluster, backup);
            said = plan.problems().toString();
            assertTrue(said.contains("etcd had the alarm NOSPACE") && !said.contains("fills"), said);
            kha.apply(plan).orThrow();
            assertEquals(Map.of(), etcd().alarms);

            var outcome = kha.apply(kha.restore(lab.cluster, backup), event -> {
                if (event.step().equals("restore/serving")) {
                    etcd().alarms.put(1L, "NOSPACE");
                }
            });
            assertTrue(outcome.toString().contains("takes no write"), outcome::toString);
        }
    }
}
