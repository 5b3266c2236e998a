package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.DefinitionReader;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Event;
import io.kha.Kha;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Revision;
import io.kha.Secret;
import io.kha.fixtures.HistoryWrites;
import io.kha.internal.recipe.identity.History;
import io.kha.testing.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The masters remember each apply, and a saved plan knows when it is old. */
class HistoryTest extends WithSeededHosts {
    private static final String SETTING = "vm.max_map_count";

    private Cluster with(int count) {
        return cluster.with(c -> c.system(s -> s.modules("dm_crypt").sysctl(Map.of(SETTING, String.valueOf(count)))));
    }

    private Plan saved(Cluster wanted) {
        return Plan.read(wanted, kha.plan(wanted).toJson());
    }

    private void apply(Cluster wanted, String... absent) {
        kha.apply(confirmed(kha.plan(wanted, Absent.hosts(absent)))).orThrow();
    }

    private static List<String> told(List<Revision> history) {
        return history.stream()
                .map(it -> it.number() + " " + it.operation() + (it.ended() ? "" : "?"))
                .toList();
    }

    private void refused(Plan plan, String words) {
        fleet.forget();
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(plan)));
        assertTrue(failed.failure().output().contains(words), failed::toString);
        assertEquals(List.of(), fleet.log());
    }

    @Test
    void aPlanWarnsIfANewerKhaAppliedLast() throws IOException {
        running(_ -> {});
        assertEquals(Kha.version(), kha.history(m1).getFirst().khaBuild());
        assertFalse(kha.plan(cluster).problems().toString().contains("newer than this kha"));
        var json = """
                {"number": 2, "began": "2026-01-01T00:00:00Z", "author": "ada", "kha": "99.0.0", "commit": "5d1c09ae",
                 "committed": "2099-12-24T10:00:00Z", "operation": "apply", "ended": false, "definition": "{}", "contents": {}, "needs": {}}""";
        var newer = new History(List.of(new ObjectMapper().readValue(json, History.Entry.class)));
        var file = newer.packed().reveal();
        fleet.host("m1").write(HistoryWrites.FILE, "0600", "root:root", file);

        assertEquals("99.0.0", kha.history(m1).getFirst().khaVersion());
        for (var plan : List.of(kha.plan(cluster), kha.planReset(cluster))) {
            assertEquals(List.of(), plan.errors());
            assertTrue(plan.summary().contains("kha 99.0.0 (5d1c09ae, 2099-12-24), which is newer"), plan::summary);
        }
    }

    @Test
    void anOldPlanDoesNotUndoANewerApply() throws IOException {
        running(_ -> {});
        var reset = Plan.read(cluster, kha.planReset(cluster).toJson());
        var inMemory = kha.plan(with(100_000));
        var old = saved(with(100_000));
        kha.apply(confirmed(old)).orThrow();
        fleet.forget();
        assertEquals(0, kha.apply(confirmed(old)).orThrow().changes());
        assertEquals(List.of(), fleet.log(), "a job that runs twice finds nothing to do");

        kha = Kha.over(fleet, o -> o.executor(Runnable::run).author("ada"));
        apply(with(262_144));
        var newer =
                "revision 3 was applied by ada at " + kha.history(m1).getFirst().time();
        var earlierFormat = ((ObjectNode) new ObjectMapper().readTree(old.toJson())).put("format", 2);
        earlierFormat.retain("format cluster identity destroys executions absent problems steps".split(" "));
        for (var plan : List.of(old, inMemory, reset, Plan.read(old.cluster(), earlierFormat.toString()))) {
            refused(plan, newer);
        }
    }

    @Test
    void anOldPlanIsRefusedWithTodaysDefinitionToo() {
        running(_ -> {});
        var neverRun = kha.plan(with(50_000)).toJson();
        var first = kha.plan(with(100_000)).toJson();
        kha.apply(Plan.read(with(100_000), first)).orThrow();
        refused(Plan.read(with(100_000), neverRun), "revision 2 was applied");
        fleet.host("w1").sysctl(SETTING, "1");
        refused(Plan.read(with(100_000), first), "revision 2, the plan's own run, was applied");
        apply(with(100_000));
        assertEquals(0, kha.apply(Plan.read(with(100_000), first)).orThrow().changes(), "its result holds");
        apply(with(200_000));
        refused(Plan.read(with(200_000), first), "revision 4 was applied");
    }

    @Test
    void anOldPlanDoesNotClaimToHoldOnceASecretMayHaveChanged() {
        running(_ -> {});
        Function<String, Cluster> with = password ->
                cluster.with(c -> c.system(s -> s.file("/etc/own/password", ConfigFile.secret(Secret.of(password)))));
        var old = kha.plan(with.apply("first")).toJson();
        kha.apply(Plan.read(with.apply("first"), old)).orThrow();
        assertEquals(0, kha.apply(Plan.read(with.apply("first"), old)).orThrow().changes());
        apply(with.apply("second"));
        refused(Plan.read(with.apply("second"), old), "was applied");
    }

    @Test
    void anApprovedPlanOutlastsAppliesWithoutChanges() {
        running(_ -> {});
        Built.withoutHistory(fleet);
        var approved = saved(with(100_000));
        apply(cluster);
        apply(cluster);
        interrupt(approved, SETTING);
        kha.apply(approved).orThrow();
        assertEquals(List.of("3 apply", "2 apply?", "1 record"), told(kha.history(cluster)));
    }

    @Test
    void aPlanFinishesItsOwnRunUnlessAnotherHasBegun() {
        running(_ -> {});
        var first = saved(with(100_000));
        interrupt(first, SETTING);
        kha.apply(first).orThrow();
        var second = saved(with(200_000));
        interrupt(second, SETTING);
        interrupt(saved(with(300_000)), SETTING);
        refused(second, "revision 5 was begun");
        kha.apply(saved(with(200_000))).orThrow();
        assertEquals(
                List.of("6 apply", "5 apply?", "4 apply?", "3 apply", "2 apply?", "1 build"),
                told(kha.history(cluster)));
    }

    @Test
    void aSavedBringUpGoesOnAfterKubeadmHasFailed() {
        var plan = saved(cluster);
        for (var place : List.of("m1 init/mark-control-plane", "w1 join/kubelet-bootstrap")) {
            fleet.failAt(point -> place.equals(point.host() + " " + point.phase()), Fault.exit(1, "no room"));
            var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
            assertTrue(failed.failure().output().contains("no room"), failed::toString);
        }
        kha.apply(plan).orThrow();
        assertEquals(List.of("3 build", "2 build?", "1 build?"), told(kha.history(cluster)));
    }

    @Test
    void aDamagedHistoryBlocksNothing_andAnEmptyPlanBeginsANewOne() {
        running(_ -> {});
        fleet.host("m1").write(HistoryWrites.FILE, "damaged");
        var plan = kha.plan(cluster);
        assertTrue(plan.isUpToDate() && plan.updatesHistory());
        kha.apply(kha.planUndoRestore(cluster)).orThrow();
        assertEquals(List.of(), kha.history(cluster), "that plan applies no definition");

        fleet.failAlways(point -> HistoryWrites.is(point.op()), Fault.exit(1, "no room"));
        var events = new ArrayList<Event>();
        kha.apply(plan, events::add).orThrow();
        assertTrue(events.toString().contains("could not be fully written"), events::toString);
        fleet.clearFailures();
        fleet.forget();
        kha.apply(plan).orThrow();
        assertEquals(1, fleet.log().size(), fleet.log()::toString);
        assertEquals(List.of("1 record"), told(kha.history(m1)));
        assertEquals(new Outcome.Applied(0, 0), kha.apply(kha.plan(cluster)));
    }

    /** Another run may have found all done meanwhile, and so have locked nothing. */
    @Test
    void aLostWriteIsRepeatedOnlyIfItDidNotArrive() {
        running(_ -> {});
        for (var lost : List.of(Fault.lostBefore(), Fault.lostAfter())) {
            fleet.host("m1").write(HistoryWrites.FILE, "damaged");
            fleet.forget();
            fleet.failAt(point -> HistoryWrites.is(point.op()), lost);
            apply(cluster);
            assertFalse(fleet.failuresPending());
            assertEquals(1, fleet.log().stream().filter(it -> it.exit() == 0).count(), fleet.log()::toString);
            assertEquals(List.of("1 record"), told(kha.history(m1)));
        }
    }

    @Test
    void aMasterThatWasAbsentCatchesUp() {
        running(c -> c.masters(m1, m2, m3));
        fleet.cut(fleet.host("m3"));
        var patient = cluster.with(c -> c.maintenance(m -> m.maxUnavailable(2)));
        apply(patient, "m3");
        assertThrows(KhaException.class, () -> kha.history(m3));
        fleet.heal(fleet.host("m3"));
        assertEquals(List.of("2 apply", "1 build"), told(kha.history(m3)), "the others know more");
        assertEquals(patient, kha.adopt(m3));
        apply(patient);
        fleet.crash(fleet.host("m3"));
        fleet.boot(fleet.host("m3"));
        fleet.crash(fleet.host("m1"));
        fleet.crash(fleet.host("m2"));
        var events = new ArrayList<Event>();
        kha = Kha.over(fleet, o -> o.executor(Runnable::run).listener(it -> events.add(it.event())));
        assertEquals(List.of("2 apply", "1 build"), told(kha.history(m3)));
        assertEquals(
                List.of("m1", "m2"),
                events.stream()
                        .filter(Event.Warned.class::isInstance)
                        .map(Event::host)
                        .toList());
        assertTrue(events.toString().contains("may have newer history entries"), events::toString);
    }

    @Test
    void theHistoryGoesWithAReset_andComesBackFromABackup() {
        running(_ -> {});
        var backup = backup();
        assertEquals(kha.history(cluster), Kha.history(backup));
        kha.apply(kha.planReset(cluster)).orThrow();
        assertFalse(fleet.host("m1").file(HistoryWrites.FILE).exists());
        var restore = kha.planRestore(cluster, backup);
        assertFalse(restore.summary().contains("stops the API"), restore::summary);
        interrupt(restore, "kubeadm init");
        assertEquals(1, restore.revision(), "or the backup's own revisions would make a saved plan old");
        kha.apply(restore).orThrow();
        assertEquals(List.of("3 restore", "2 restore?", "1 build"), told(kha.history(cluster)));
        assertEquals(cluster, kha.adopt(m1));
    }

    @Test
    void anUndoneRestoreIsListedAsSuch() {
        running(_ -> {});
        interrupt(restore(), "restore-swap");
        kha.apply(kha.planUndoRestore(cluster)).orThrow();
        assertEquals(List.of("3 undo-restore", "2 restore?", "1 build"), told(kha.history(cluster)));
    }

    @Test
    void aLostDefinitionComesBackAsItWasWritten() {
        running(_ -> {});
        write("map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}");
        write("motd", "hello\n");
        write("token", "opensesame");
        var text = Definition.toYaml(cluster) + """
                addons: {install: [{name: map, manifests: map.yaml}]}
                system: {files: {/etc/motd: {file: motd}, /etc/token: {secret: {file: token}}}}
                """;
        var given = Definition.read(write("cluster.yaml", text));
        apply(given);
        var revision = kha.history(m1).getFirst();
        assertEquals(
                Map.of(
                        "addons.install[0].manifests", "the file or directory map.yaml",
                        "system.files./etc/motd", "the file motd",
                        "system.files./etc/token.secret", "the file token"),
                revision.needs());
        var fetched = Definition.read(write("cluster.yaml", revision.definition()));
        assertEquals(given, fetched);
        assertFalse(kha.plan(fetched).updatesHistory());
        assertTrue(kha.adopt(m1).warnings().toString().contains("the file token"));
    }

    @Tag("slow")
    @Test
    void aClusterFromBinariesWithNodeProxiesAndFlannelComesBack() {
        given(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units()).endpoint(Endpoint.nodeProxy()));
        var found = Definition.parse(kha.history(m1).getFirst().definition());
        assertEquals(cluster, found);
        var plan = kha.plan(found);
        assertTrue(plan.isUpToDate() && !plan.updatesHistory(), plan::diff);

        // The history names the directory of the binaries, and the hosts alone give no such definition.
        var refused = assertThrows(KhaException.class, () -> kha.adopt(m1));
        assertTrue(
                refused.getMessage().contains("get that definition from the cluster's history"), refused::getMessage);
    }

    @Test
    void adoptionReadsNoFileThatAHistoryNames() {
        running(_ -> {});
        var text = Definition.toYaml(cluster) + "system: {files: {/etc/motd: %s}}";
        var file = "{file: " + write("motd", "hello\n") + "}";
        var plain = Definition.parse(text.formatted(file));
        apply(plain);
        write("motd", "of the machine that adopts\n");
        var found = kha.adopt(m1);
        assertEquals(plain.system().files(), found.system().files());
        assertTrue(found.warnings().toString().contains("read from the hosts"), found.warnings()::toString);
        var reader = DefinitionReader.confined()
                .networks("10.0.0.0/24")
                .text("history", kha.history(m1).getFirst().definition());
        var refused = assertThrows(KhaException.class, reader::read);
        assertTrue(refused.getMessage().contains("system.files./etc/motd.file"), refused::getMessage);

        apply(Definition.parse(text.formatted("{secret: " + file + "}")));
        var warnings = kha.adopt(m1).warnings().toString();
        assertTrue(
                warnings.contains("this definition was read from the hosts instead of the cluster's history"),
                warnings);
    }

    @Test
    void withoutAHistoryAdoptionReadsWhatKhaHasMade() {
        running(c -> c.endpoint(Endpoint.vip("10.0.0.80/24").routerId(7))
                .network(Cni.bridge(PODS).mtu(1400))
                .etcd(Etcd.external().members(m2).dataDir("/data/etcd").extraArgs(Map.of("snapshot-count", "5000")))
                .kubeadm(k -> k.encryptionKeys(KEY)));
        Built.withoutHistory(fleet);
        var found = kha.adopt(m1);
        var plan = kha.plan(found);
        assertTrue(plan.isUpToDate(), plan::diff);
        assertEquals(
                List.of(cluster.etcd(), cluster.endpoint(), cluster.network()),
                List.of(found.etcd(), found.endpoint(), found.network()));
    }
}
