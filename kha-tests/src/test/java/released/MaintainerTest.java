package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static released.Maintainer.PROD;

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
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program for 80b5873d runs, and the files that it wrote with that release are taken. */
class MaintainerTest {
    private static final Path LEFT = Path.of("src/test/resources/released/80b5873d");
    private static final Backup BACKUP = Backup.at(LEFT.resolve("prod.backup")).encrypted(Maintainer.SECRET);

    @Tag("slow")
    @Test
    void theProgramRuns(@TempDir Path folder) throws IOException {
        Maintainer.main(new String[] {folder.toString()});
        var metrics = Files.readAllLines(folder.resolve("kha.prom"));
        for (var line : Files.readAllLines(LEFT.resolve("kha.prom"))) {
            assertTrue(!line.startsWith("# TYPE") || metrics.contains(line), line);
        }
    }

    @Test
    @Tag("slow")
    void itsDefinitionsPlansAndHistoryOpenWhole() throws IOException {
        assertEquals(PROD, Definition.read(LEFT.resolve("prod.yaml")));
        assertEquals(Maintainer.STORAGE, Definition.read(LEFT.resolve("storage.json")));
        for (var name : List.of("upgrade", "restore", "reset", "rotate", "repair")) {
            var json = Files.readString(LEFT.resolve(name + ".json"));
            var plan = Plan.read(PROD, json);
            assertEquals(json, plan.toJson());
            assertTrue(plan.diff().contains(plan.steps().get(0).id()), plan::diff);
        }
        assertEquals("nightly", Kha.history(BACKUP).get(0).author());
    }

    @Test
    void itsBackupIsRestored_andItsPlansAreAppliedOrRefusedBeforeAnyChange() {
        var fleet = SimulatedFleet.of(PROD);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            kha.apply(kha.restore(PROD, BACKUP)).orThrow();
            assertTrue(fleet.ask("GET", Maintainer.MAPS + "/kept", "", "").found());
            fleet.advance(Duration.ofHours(1));

            kha.restore(PROD, BACKUP); // a saved restore needs a Kha that has read its backup
            fleet.forget();
            var earlier = "comes from an earlier version of kha"; // whose scripts were others
            List.of("restore", "reset", "rotate").forEach(name -> refused(kha, PROD, name, earlier));
            refused(kha, Maintainer.UPGRADED, "upgrade", earlier);
            refused(kha, PROD, "upgrade", "may be for another definition");
            assertEquals(List.of(), fleet.log(), "nothing was done");

            fleet.host("m1").delete("/etc/sysctl.d/90-kha.conf");
            assertEquals(1, kha.apply(saved(kha, PROD, "repair")).orThrow().changes());
            assertTrue(kha.plan(PROD).isUpToDate());
        }
    }

    /** A restore onto bare hosts gives a new identity, for which alone each plan would be refused. */
    private static Plan saved(Kha kha, Cluster cluster, String name) {
        var plan = Plan.read(cluster, LEFT.resolve(name + ".json"));
        var identity = kha.plan(PROD).identity().orElseThrow();
        return Plan.read(cluster, plan.toJson().replace(plan.identity().orElseThrow(), identity));
    }

    private static void refused(Kha kha, Cluster cluster, String name, String why) {
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(saved(kha, cluster, name)));
        assertTrue(failed.failure().said().contains(why), failed::toString);
    }
}
