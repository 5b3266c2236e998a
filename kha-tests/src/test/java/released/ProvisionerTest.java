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
class ProvisionerTest {
    private static final Path LEFT = Path.of("src/test/resources/released/6edc1b59");

    private static Cluster read(Path file) {
        return Definition.read(file, name -> Provisioner.SECRET);
    }

    @Tag("slow")
    @Test
    void theProgramRuns(@TempDir Path folder) throws IOException {
        Provisioner.main(new String[] {folder.toString()});
        assertEquals(Provisioner.PROD, read(folder.resolve("prod.yaml")));
    }

    @Test
    void itsDefinitionsMeanTheSame() {
        assertEquals(Provisioner.PROD, read(LEFT.resolve("prod.yaml")));
        assertEquals(Provisioner.CLOUD, read(LEFT.resolve("cloud.json")));
    }

    @Test
    void itsEncryptedBackupIsRestored() {
        var fleet = SimulatedFleet.of(Provisioner.PROD);
        try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
            var backup = Backup.at(LEFT.resolve("prod.backup")).encrypted(Provisioner.SECRET);
            kha.apply(kha.restore(Provisioner.PROD, backup)).orThrow();
            assertTrue(fleet.ask("GET", Provisioner.MAPS + "/kept", "", "").found());
            var next = kha.plan(Provisioner.PROD);
            assertTrue(next.isUpToDate(), next::diff);
            kha.verify(Provisioner.PROD).orThrow();
        }
    }
}
