package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program for 6edc1b59 runs, and the files that it wrote with that release are taken. */
class PlatformTest {
    private static final Path LEFT = Path.of("src/test/resources/released/6edc1b59");

    private static Cluster read(Path file) {
        return Definition.read(file, name -> Platform.SECRET);
    }

    @Tag("slow")
    @Test
    void theProgramRuns(@TempDir Path folder) throws IOException {
        Platform.main(new String[] {folder.toString()});
        assertEquals(Platform.PROD, read(folder.resolve("prod.yaml")));
    }

    @Test
    void itsDefinitionsMeanTheSame() {
        assertEquals(Platform.PROD, read(LEFT.resolve("prod.yaml")));
        assertEquals(Platform.CLOUD, read(LEFT.resolve("cloud.json")));
    }

    @Test
    void itsEncryptedBackupIsRestored() {
        var fleet = SimulatedFleet.of(Platform.PROD);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            var backup = Backup.at(LEFT.resolve("prod.backup")).encrypted(Platform.SECRET);
            kha.apply(kha.restore(Platform.PROD, backup)).orThrow();
            assertTrue(fleet.ask("GET", Platform.MAPS + "/kept", "", "").found());
            var next = kha.plan(Platform.PROD);
            assertTrue(next.isUpToDate(), next::diff);
            kha.verify(Platform.PROD).orThrow();
        }
    }
}
