package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program for a77b103 runs, and the files that it wrote with that release are taken. */
class OperatorTest {
    private static final Path LEFT = Path.of("src/test/resources/released/a77b103");

    private static Cluster read(Path file) {
        return Definition.read(file, name -> Operator.SECRET);
    }

    @Tag("slow")
    @Test
    void theProgramRuns(@TempDir Path folder) throws IOException {
        Operator.main(new String[] {folder.toString()});
        assertEquals(Operator.EXTERNAL, read(folder.resolve("prod.yaml")));
        assertTrue(Files.size(folder.resolve("stacked.backup")) > 0);
    }

    @Test
    void itsDefinitionsMeanTheSame() {
        for (var cluster : List.of(Operator.EXTERNAL, Operator.STACKED, Operator.BINARIES)) {
            assertEquals(cluster, read(LEFT.resolve(cluster.name() + ".yaml")));
        }
        assertEquals(Operator.EXTERNAL, read(LEFT.resolve("prod.json")));
    }

    @Test
    void itsEncryptedBackupIsRestored_andItsPlanIsApplied() {
        var fleet = SimulatedFleet.of(Operator.EXTERNAL);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            restore(
                    kha,
                    fleet,
                    Operator.EXTERNAL,
                    Backup.at(LEFT.resolve("prod.backup")).encrypted(Operator.SECRET));
            fleet.host("m1").delete("/etc/sysctl.d/90-kha.conf");
            var saved = Plan.read(Operator.EXTERNAL, LEFT.resolve("repair.json"));
            assertEquals(1, kha.apply(saved).orThrow().changes());
            assertTrue(kha.plan(Operator.EXTERNAL).isUpToDate());
        }
    }

    @Tag("slow")
    @Test
    void itsBackupOfAStackedEtcdIsRestored_andItsResetHasToBePlannedAgain() {
        var fleet = SimulatedFleet.of(Operator.STACKED);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            restore(kha, fleet, Operator.STACKED, Backup.at(LEFT.resolve("stacked.backup")));
            fleet.forget();
            var outcome = kha.apply(Plan.read(Operator.STACKED, LEFT.resolve("reset.json")));
            var failure = assertInstanceOf(Outcome.Failed.class, outcome).failure();
            assertTrue(failure.message().contains("the plan was not made for the cluster"), failure::message);
            assertEquals(List.of(), fleet.log(), "nothing was done");
        }
    }

    private static void restore(Kha kha, SimulatedFleet fleet, Cluster cluster, Backup backup) {
        kha.apply(kha.restore(cluster, backup)).orThrow();
        assertTrue(fleet.ask("GET", Operator.MAPS + "/kept", "", "").found());
        var next = kha.plan(cluster); // the DNS pods may all have come to the node that was ready first
        assertTrue(next.steps().stream().allMatch(step -> step.id().startsWith("dns/")), next::diff);
        kha.apply(next).orThrow();
        assertEquals(List.of(), kha.verify(cluster).findings());
    }
}
