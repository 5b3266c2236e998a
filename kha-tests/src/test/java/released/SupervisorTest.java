package released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static released.Supervisor.PROD;

import io.kha.Backup;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Definition;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Health;
import io.kha.Kha;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A program for bd489b69 runs, and the files that it wrote with that release are taken. Its plans meet the simulated hosts that they were
 * made for, whose clock stands where the program left it. No release promises to open such a directory: if its format has to change,
 * apply the plans to restored hosts, as {@link MaintainerTest} does.
 */
class SupervisorTest {
    private static final Path LEFT = Path.of("src/test/resources/released/bd489b69");
    private static final Backup BACKUP = Backup.at(LEFT.resolve("prod.backup")).encrypted(Supervisor.SECRET);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path folder;

    @Tag("slow")
    @Test
    void theProgramRuns_andItsDocumentsKeepTheirKeys() throws IOException {
        Supervisor.main(new String[] {folder.toString()});
        for (var name : List.of("status.json", "report.json", "outcome.json")) {
            hasKeysOf(
                    JSON.readTree(LEFT.resolve(name).toFile()),
                    JSON.readTree(folder.resolve(name).toFile()),
                    name);
        }
    }

    @Test
    void itsDefinitionsMeanTheSame() {
        assertEquals(PROD, Definition.read(LEFT.resolve("prod.yaml")));
        assertEquals(Supervisor.SHOP, Definition.read(LEFT.resolve("shop.json"), name -> Supervisor.SECRET));
    }

    @Test
    void itsStoredStatusAndDiagnosticAreRead() throws IOException {
        var status = ClusterStatus.read(Files.readString(LEFT.resolve("status.json")));
        assertTrue(status.toString().contains("2 of 2 nodes Ready"), status::toString);
        assertEquals(Health.State.HEALTHY, status.health().state());

        var outcome = JSON.readTree(LEFT.resolve("outcome.json").toFile());
        var diagnostic = Diagnostic.read(outcome.at("/diagnostics/0").toString());
        assertEquals(ErrorCode.OPERATION_FAILED, diagnostic.code());
        assertEquals("w1", diagnostic.where());
    }

    @Test
    void itsBackupIsRestoredOnBareHosts() {
        assertEquals("nightly", Kha.history(BACKUP).get(0).author());
        var fleet = SimulatedFleet.of(PROD);
        try (var kha = over(fleet)) {
            kha.apply(kha.restore(PROD, BACKUP)).orThrow();
            assertTrue(fleet.ask("GET", Supervisor.MAPS + "/kept", "", "").found());
            var next = kha.plan(PROD);
            assertTrue(next.isUpToDate(), next::diff);
            kha.verify(PROD).orThrow();
        }
    }

    @Test
    void itsHostsKeepTheirHistory_andItsRepairIsApplied() throws IOException {
        try (var kha = over(hosts())) {
            var history = kha.history(PROD);
            var first = history.get(history.size() - 1);
            assertEquals("nightly", first.author());
            assertTrue(first.khaBuild().contains("bd489b6"), first::khaBuild);
            assertEquals(PROD, Definition.parse(first.definition()));

            assertEquals(1, kha.apply(saved("repair")).orThrow().changes());
            var next = kha.plan(PROD);
            assertTrue(next.isUpToDate(), next::diff);
            assertEquals(List.of(), kha.verify(PROD).findings());
        }
    }

    /** Either is right, by docs/decisions/005-compatibility.md. After a refusal, a new plan does the job. */
    @ParameterizedTest
    @ValueSource(strings = {"upgrade", "restore", "reset", "rotate", "renew"})
    void itsPlansAreAppliedOrRefusedBeforeAnyChange(String job) throws IOException {
        var fleet = hosts();
        try (var kha = over(fleet)) {
            var fresh = fresh(kha, job); // a saved restore also needs a Kha that has read its backup
            fleet.forget();
            var outcome = kha.apply(saved(job));
            if (outcome instanceof Outcome.Failed failed) {
                assertEquals(ErrorCode.STALE_PLAN, failed.code(), failed::toString);
                assertEquals(List.of(), fleet.log(), "nothing was done");
                outcome = kha.apply(fresh);
            }
            assertTrue(outcome.orThrow().changes() > 0);
        }
    }

    @Test
    void itsUpgradeIsRefusedWithAnotherDefinition() throws IOException {
        var fleet = hosts();
        try (var kha = over(fleet)) {
            fleet.forget();
            var outcome = kha.apply(Plan.read(PROD, LEFT.resolve("upgrade.json")));
            assertEquals(
                    ErrorCode.OTHER_DEFINITION,
                    assertInstanceOf(Outcome.Failed.class, outcome).code());
            assertEquals(List.of(), fleet.log(), "nothing was done");
        }
    }

    private static Cluster cluster(String job) {
        return switch (job) {
            case "upgrade" -> Supervisor.UPGRADED;
            case "renew" -> Supervisor.EAGER;
            default -> PROD;
        };
    }

    private static Plan saved(String job) {
        var plan = Plan.read(cluster(job), LEFT.resolve(job + ".json"));
        assertFalse(plan.isForAnotherDefinition(), "the definition has the digest that it had");
        return plan;
    }

    private static Plan fresh(Kha kha, String job) {
        return switch (job) {
            case "restore" -> kha.restore(PROD, BACKUP);
            case "reset" -> kha.resetHosts(PROD, "w1");
            case "rotate" -> kha.rotate(PROD, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA);
            case "renew" -> kha.renew(cluster(job));
            default -> kha.plan(cluster(job));
        };
    }

    private SimulatedFleet hosts() throws IOException {
        var name = "simulated-hosts.json.gz";
        Files.copy(LEFT.resolve("hosts").resolve(name), folder.resolve(name));
        return SimulatedFleet.keptIn(folder, PROD);
    }

    private static Kha over(SimulatedFleet fleet) {
        return Kha.over(fleet, o -> o.executor(Runnable::run));
    }

    /** Of a list, the first items are compared. */
    private static void hasKeysOf(JsonNode earlier, JsonNode now, String place) {
        assertEquals(earlier.getNodeType(), now.getNodeType(), place);
        earlier.properties().forEach(it -> hasKeysOf(it.getValue(), now.path(it.getKey()), place + "/" + it.getKey()));
        if (earlier.has(0)) {
            hasKeysOf(earlier.get(0), now.path(0), place + "/0");
        }
    }
}
