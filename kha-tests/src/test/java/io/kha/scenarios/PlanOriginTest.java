package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Definition;
import io.kha.DualStack;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Rotation;
import io.kha.Secret;
import io.kha.fixtures.Plans;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.document.PlanOrigin;
import io.kha.internal.recipe.base.Notes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A saved plan names its definition and its job. */
class PlanOriginTest extends WithSeededHosts {
    private void refused(String json, String why) {
        fleet.forget();
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(Plan.read(cluster, json))));
        assertTrue(failed.failure().output().contains(why), failed::toString);
        assertEquals(List.of(), fleet.log());
    }

    private static PlanOrigin origin(Plan plan) {
        return PlanInternals.origin(Plan.read(plan.cluster(), plan.toJson()));
    }

    private static String digest(Cluster cluster) {
        return origin(Plans.of(cluster, List.of(), List.of(), 0, List.of())).definition();
    }

    @Test
    void anApprovedChangeIsRefusedWithTheDefinitionFromBeforeIt() {
        running(_ -> {});
        for (var plan : List.of(
                planWith(c -> c.kubernetes("1.36.2")),
                planWith(c -> c.system(s -> s.sysctl(Map.of("vm.max_map_count", "262144")))),
                planWith(c -> c.workers(List.of()).leaving(List.of(w1))))) {
            refused(plan.toJson(), "saved for another definition");
            var earlier = plan.toJson()
                    .replace("\"format\" : 5", "\"format\" : 3")
                    .replaceFirst("(?s)\"origin\" : \\{.*?\n  },", "");
            refused(earlier, "may be for another definition");
        }
    }

    @Test
    void aBuildThatEndedUnrecordedIsNotTakenForAnotherDefinition() {
        var plan = planWith(c -> c.system(s -> s.file("/etc/password", ConfigFile.secret(Secret.of("first")))));
        kha.apply(plan).orThrow();
        fleet.host("m1").delete(Notes.HISTORY);

        var again = kha.apply(Plan.read(plan.cluster(), plan.toJson())).orThrow();

        assertEquals(0, again.changes());
        assertEquals(1, kha.history(plan.cluster()).size());
    }

    @Test
    void theRefusalNamesTheEditsThatDiffer() {
        running(_ -> {});
        var plan = planWith(c -> c.kubernetes("1.36.2"));
        cluster = cluster.with(c -> c.mastersRunPods(true));
        refused(
                plan.toJson(),
                "only the plan has \"kubernetes 1.35.6 -> 1.36.2\", and only this definition has \"+ mastersRunPods=true\"");
    }

    @Test
    void theRefusalOmitsSharedEditsOfAPlanWithoutActions() {
        running(_ -> {});
        var plan = planWith(c -> c.kubernetes("1.36.2"));
        cluster = plan.cluster().with(c -> c.mastersRunPods(true));
        var earlier = plan.toJson().replace("\"action\" : \"change\",", "");
        assertEquals("", Plan.read(cluster, earlier).highlights().getFirst().action());
        refused(earlier, "another definition: only this definition has \"+ mastersRunPods=true\"");
    }

    @Test
    void theSummaryNamesAChangedSecretBesideAnotherEdit() {
        running(_ -> {});
        given(c -> c.system(s -> s.file("/etc/password", ConfigFile.secret(Secret.of("first")))));
        var plan = planWith(c ->
                c.mastersRunPods(true).system(s -> s.file("/etc/password", ConfigFile.secret(Secret.of("second")))));
        assertTrue(plan.summary().contains("2 hosts: the secret in /etc/password differs"), plan::summary);
    }

    @Test
    void aNewSecretIsNotInTheDigest_butItsPlanDoesNotSucceedWithTheOldOne() {
        running(_ -> {});
        given(c -> c.system(s -> s.file("/etc/password", ConfigFile.secret(Secret.of("first")))));
        fleet.host("w1").delete("/etc/sysctl.d/90-kha.conf"); // other work must not hide it
        var plan = planWith(c -> c.system(s -> s.file("/etc/password", ConfigFile.secret(Secret.of("second")))));
        assertEquals(digest(cluster), origin(plan).definition());
        refused(plan.toJson(), "other secrets or files");

        given(_ -> {});
        fleet.host("w1").sysctl("net.ipv4.ip_forward", "0");
        var repair = Plan.read(cluster, kha.plan(cluster).toJson());
        fleet.host("w1").sysctl("net.ipv4.ip_forward", "1");
        assertEquals(0, kha.apply(repair).orThrow().changes(), "no secret has a part in that");
    }

    @Test
    void anOldPasswordIsNoticedBesideAnotherChangeOfItsManifest() {
        var text = """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: map}, data: {a: %s}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: %s}}
                """;
        running(_ -> {});
        given(c -> c.addons(Addons.of(Manifests.of("web", text.formatted("old", "swordfish")))));
        var plan = planWith(c -> c.addons(Addons.of(Manifests.of("web", text.formatted("new", "opensesame")))));
        cluster = cluster.with(c -> c.addons(Addons.of(Manifests.of("web", text.formatted("new", "swordfish")))));
        refused(plan.toJson(), "other secrets or files");
    }

    private Cluster withPassword(String password) {
        return cluster.with(c -> c.downloads(d -> d)
                .addons(Addons.of(
                        Chart.of("db", "https://charts.example.org", "db", "1.0.0")
                                .values(Map.of("adminPassword", password)),
                        Manifests.of(
                                "key",
                                "{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: " + password
                                        + "}}"))));
    }

    @Test
    void theDigestTellsNothingOfPasswordsInValuesAndManifests() {
        assertEquals(digest(withPassword("swordfish")), digest(withPassword("opensesame")));
    }

    @Test
    void theDigestIgnoresTheOrderOfAMap() {
        var dual = DualStack.of("fd00:244::/56", "fd00:96::/112");
        assertEquals(
                digest(cluster.with(
                        c -> c.dualStack(dual.address("m1", "fd00::1").address("w1", "fd00::2")))),
                digest(cluster.with(
                        c -> c.dualStack(dual.address("w1", "fd00::2").address("m1", "fd00::1")))));
    }

    private Cluster readIn(String folder, String name) {
        write(folder + "/map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}");
        write(folder + "/values.yaml", "{b: 1, a: 2}");
        write(folder + "/motd", "hello\n");
        write(folder + "/token", "opensesame");
        return Definition.read(write(folder + "/cluster.yaml", Definition.toYaml(cluster) + """
                ssh: {user: %s}
                addons:
                  install:
                    - {name: map, manifests: map.yaml}
                    - {name: db, repository: "https://charts.example.org", chart: db, version: 1.0.0, values: values.yaml}
                downloads: {}
                system: {files: {/etc/motd: {file: motd}, /etc/token: {secret: {file: token}}}}
                """.formatted(folder)));
    }

    @Test
    void theDigestFollowsTheContent_notTheFolderOrTheLogin() {
        var first = readIn("ada", "map");
        assertEquals(digest(first), digest(readIn("ci", "map")));
        var stored = Definition.toJson(first, key -> Map.of("secret", key));
        assertEquals(digest(first), digest(Definition.parse(stored, _ -> Secret.of("opensesame"))));
        assertNotEquals(digest(first), digest(readIn("ada", "other")));
    }

    /** Applies a copy without the origin, as plans before format 4 are. */
    private void applyUnnamed(Plan plan, String job) {
        var named = String.join(" ", origin(plan).job());
        assertTrue(named.matches(job), named);
        var copy = PlanInternals.changed(plan, parts -> parts.origin = PlanOrigin.UNKNOWN);
        assertTrue(kha.apply(copy).orThrow().changes() > 0);
    }

    @Test
    void eachJobIsNamed_andIsKnownByItsStepsWithoutTheName() {
        running(_ -> {});
        applyUnnamed(restore(), "restore [0-9a-f-]+ swaps with-backup");
        applyUnnamed(kha.planUndoRestore(cluster), "restore [0-9-]+ swaps without-backup");
        applyUnnamed(
                kha.planRotation(cluster, Rotation.TRUST_BOTH, Rotation.Key.CLUSTER_CA),
                "rotate TRUST_BOTH CLUSTER_CA");
        applyUnnamed(kha.planHostReset(cluster, "w1"), "reset-hosts w1");
        assertFalse(fleet.host("w1").file("/etc/kubernetes/kubelet.conf").exists());
        assertEquals(List.of("reset-cluster"), origin(kha.planReset(cluster)).job());
    }
}
