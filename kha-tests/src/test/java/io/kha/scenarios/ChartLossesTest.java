package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** What Helm and Kubernetes delete when charts change, and objects that move between add-ons. */
class ChartLossesTest extends WithSnapshots {
    private static final String WEB = "/apis/apps/v1/namespaces/shop/deployments/web";
    private static final String DB = "/apis/apps/v1/namespaces/shop/statefulsets/db";
    private static final String KEY = "/api/v1/namespaces/shop/secrets/key";
    private static final String CLAIMS = "/api/v1/namespaces/shop/persistentvolumeclaims";
    private static final String SPACE = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n";
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: shop}, data: {key: c3dvcmRmaXNo}}\n";

    /** Helm keeps the tab. */
    private static final String CLAIM =
            "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\t\n  name: data\n  namespace: shop\n";

    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: app, image: "registry.example.org/app:1"}]}
            """;

    private int charts;

    @BeforeEach
    void buildTheCluster() {
        build("units");
    }

    private static String database(int replicas, String policy) {
        return DEPLOYMENT.replace("Deployment", "StatefulSet").replace("web", "db") + "  replicas: " + replicas
                + "\n  persistentVolumeClaimRetentionPolicy: {" + policy
                + "}\n  volumeClaimTemplates: [{metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce]}}]\n";
    }

    private Path write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Chart chart(String version, String... objects) {
        var own = "chart-" + ++charts;
        write(own + "/Chart.yaml", "{apiVersion: v2, name: shop, version: " + version + "}");
        write(own + "/templates/all.yaml", String.join("---\n", objects));
        return Chart.of("shop", folder.resolve(own)).namespace("shop");
    }

    private Cluster with(Addon... addons) {
        return cluster.with(c -> c.addons(Addons.of(addons).helm(write("helm", "#!/bin/sh\n"))));
    }

    /** Empty for an object that is gone, and another for one that was made anew. */
    private List<String> uids(String... paths) {
        return Stream.of(paths)
                .map(path -> Doc.parse(fleet.ask("GET", path, "", "").body()).text("metadata", "uid"))
                .filter(uid -> !uid.isEmpty())
                .toList();
    }

    private static List<String> lost(Plan plan) {
        return plan.destroys().stream().map(Loss::name).toList();
    }

    private void post(String path, String object) {
        assertEquals(201, fleet.ask("POST", path, "application/json", object).status());
    }

    @Test
    void anUpgradeStopsAtADeletionThatItsPlanDidNotName_andTheNextPlanNamesIt() {
        apply(kha.plan(with(chart("1.0.0", DEPLOYMENT, database(1, "whenDeleted: Delete"), SECRET, CLAIM))));
        var half = with(chart("1.0.1", DEPLOYMENT));
        var first = kha.plan(half);
        assertEquals(List.of(), lost(first));
        says("to shop 1.0.1 (sha256", first.diff());
        says(
                "did not list: shop/StatefulSet/db, shop/Secret/key",
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(first))));
        assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(first)));
        assertEquals(3, uids(DB, KEY, CLAIMS + "/disk-db-0").size());

        var second = Converged.to(kha, half);
        assertEquals(
                List.of("shop/StatefulSet/db", "shop/Secret/key", "shop/PersistentVolumeClaim/disk-db-0"),
                lost(second));
        assertEquals(List.of(), uids(DB, KEY, CLAIMS + "/disk-db-0"));
        assertEquals(2, uids(WEB, CLAIMS + "/data").size());
        assertEquals(List.of(), host(0).below("/run/kha/rendered"));
    }

    @Test
    @TakesTurns
    void aSecretThatIsEmptiedIsALoss_butNotOneThatChanges() {
        apply(kha.plan(with(chart("1.0.0", SECRET))));
        var moved = SECRET.replace("data: {key: c3dvcmRmaXNo}", "stringData: {key: other}");
        assertEquals(List.of(), lost(Converged.to(kha, with(chart("1.0.1", moved)))));

        var empty = with(chart("1.0.2", moved.replace("other", "\"{{ .Values.password }}\"")));
        says(
                "did not list: shop/Secret/key (the chart shop removes or empties these keys: key)",
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(empty)))));
        assertEquals(List.of("shop/Secret/key"), lost(Converged.to(kha, empty)));
    }

    @Test
    void anOrdinaryUpgradeDestroysNothing_andAnOlderChartIsWarnedOf() {
        var job = "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate-9}, spec: {template: {spec: {}}}}\n";
        apply(kha.plan(with(chart("9.0.0", DEPLOYMENT, SECRET, job))));
        var newer = kha.plan(with(chart("10.0.0", DEPLOYMENT, SECRET, CLAIM)));
        assertEquals(List.of(), lost(newer));
        assertEquals(cluster.warnings(), newer.problems());
        apply(newer);
        assertFalse((newer.toJson() + fleet.log()).contains("c3dvcmRmaXNo"));
        says(
                "is downgraded from shop 10.0.0 to shop 9.1.0",
                kha.plan(with(chart("9.1.0", DEPLOYMENT))).problems());
    }

    @Test
    void theClaimsOfReplicasThatGoAreNamed() {
        apply(kha.plan(with(chart("1.0.0", database(3, "whenScaled: Delete")))));
        var fewer = with(chart("1.0.0", database(2, "whenScaled: Delete")));
        says("did not list: shop/PersistentVolumeClaim/disk-db-2", kha.apply(confirmed(kha.plan(fewer))));
        assertEquals(List.of("shop/PersistentVolumeClaim/disk-db-2"), lost(Converged.to(kha, fewer)));
        assertEquals(List.of(), uids(CLAIMS + "/disk-db-2"));
        apply(kha.plan(with(chart("1.0.0", database(1, "whenScaled: Retain")))));
        assertEquals(2, uids(CLAIMS + "/disk-db-0", CLAIMS + "/disk-db-1").size());
    }

    @Test
    void aDroppedChartNamesTheClaimsThatGoWithTheirOwners() {
        var kind = """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.example.org},
                 spec: {group: example.org, scope: Namespaced, names: {kind: Queue, plural: queues}}}
                """;
        var queue = "{apiVersion: example.org/v1, kind: Queue, metadata: {name: mail}}\n";
        apply(kha.plan(with(chart("1.0.0", kind, queue, database(1, "whenDeleted: Delete"), CLAIM))));
        var owned = "{kind: %s, metadata: {name: %s, ownerReferences: [%s]}}";
        var mail = "{apiVersion: example.org/v1, kind: Queue, name: mail}";
        var maps = "/api/v1/namespaces/shop/configmaps";
        post(maps, owned.formatted("ConfigMap", "between", mail));
        post(maps, owned.formatted("ConfigMap", "staying", ""));
        post(
                CLAIMS,
                owned.formatted("PersistentVolumeClaim", "spool", "{apiVersion: v1, kind: ConfigMap, name: between}"));
        post(
                CLAIMS,
                owned.formatted(
                        "PersistentVolumeClaim",
                        "shared",
                        mail + ", {apiVersion: v1, kind: ConfigMap, name: staying}"));

        assertEquals(
                List.of(
                        "shop",
                        "shop/Queue/mail",
                        "shop/StatefulSet/db",
                        "shop/PersistentVolumeClaim/disk-db-0",
                        "shop/PersistentVolumeClaim/spool"),
                lost(Converged.to(kha, with())));
        assertEquals(List.of(), uids(CLAIMS + "/disk-db-0", CLAIMS + "/spool"));
        assertEquals(2, uids(CLAIMS + "/data", CLAIMS + "/shared").size());
    }

    @Test
    void objectsMoveFromAChartToManifests() {
        apply(kha.plan(with(chart("1.0.0", DEPLOYMENT, SECRET))));
        var before = uids(WEB, KEY);
        var key = Manifests.of("key", SECRET);
        var rest = chart("1.1.0", DEPLOYMENT);
        assertEquals(List.of(), lost(Converged.to(kha, with(key, rest))));
        var web = Manifests.of("web", DEPLOYMENT);
        apply(kha.plan(with(key, web, rest)));
        Converged.to(kha, with(key, web));
        assertEquals(before, uids(WEB, KEY));
    }

    @Test
    void aWorkloadThatCannotBeChangedIntoItsSuccessorIsMadeAnew() {
        apply(kha.plan(with(chart("1.0.0", DEPLOYMENT))));
        var first = uids(WEB);
        var other = DEPLOYMENT.replace("app: web", "app: other");
        Converged.to(kha, with(Manifests.of("web", other)));
        var second = uids(WEB);
        assertNotEquals(first, second, "a selector cannot be changed");
        Converged.to(kha, with(chart("2.0.0", other.replace("name: app", "name: server"))));
        assertNotEquals(second, uids(WEB), "Helm would leave the old container beside the new one");
    }

    @Test
    @TakesTurns
    void objectsMoveFromManifestsToAChart_andOnToARenamedOne() {
        apply(kha.plan(with(Manifests.of("shop", String.join("---\n", SPACE, DEPLOYMENT, SECRET, CLAIM)))));
        var before = uids(WEB, CLAIMS + "/data");
        Converged.to(kha, with(chart("1.0.0", DEPLOYMENT, CLAIM)));
        assertEquals(List.of(), uids(KEY));
        Converged.to(kha, with(chart("2.0.0", DEPLOYMENT, CLAIM).name("store")));
        assertEquals(before, uids(WEB, CLAIMS + "/data"));

        Converged.to(kha, with(chart("3.0.0", DEPLOYMENT.replace("app: web", "app: other"), CLAIM)));
        assertNotEquals(before.subList(0, 1), uids(WEB), "a selector cannot be changed");
        assertEquals(before.subList(1, 2), uids(CLAIMS + "/data"));
    }

    @Test
    void anObjectMovesBetweenChartsThatBothStay() {
        apply(kha.plan(with(chart("1.0.0", CLAIM).name("base"), chart("1.0.0", DEPLOYMENT, SECRET))));
        var before = uids(KEY);
        var moved = with(chart("1.1.0", CLAIM, SECRET).name("base"), chart("1.1.0", DEPLOYMENT));
        assertEquals(List.of(), lost(Converged.to(kha, moved)));
        assertEquals(before, uids(KEY));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aSavedMoveGoesOnAfterAFailureAtAnyOperation() {
        apply(kha.plan(with(Manifests.of("key", SPACE + "---\n" + SECRET), chart("1.0.0", DEPLOYMENT, CLAIM))));
        var before = uids(WEB, KEY, CLAIMS + "/data");
        var moved = with(chart("2.0.0", DEPLOYMENT, SECRET, CLAIM).name("store"));
        Converged.stumblingEverywhere(kha, fleet, kha.plan(moved), _ -> true);
        Converged.check(kha, moved);
        assertEquals(before, uids(WEB, KEY, CLAIMS + "/data"));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @TakesTurns
    void aRestoreGoesOnWithAChartThatGivesLessThanTheBackupHas(boolean withHistory) {
        var earlier = with(chart("1.0.0", DEPLOYMENT, SECRET));
        apply(kha.plan(earlier));
        var backup = newFile();
        kha.backup(earlier, backup);
        var later = with(chart("2.0.0", DEPLOYMENT));
        var secret = uids(KEY);
        if (withHistory) {
            var restore = kha.planRestore(later, backup);
            says("work for the next apply", restore.problems());
            apply(restore);
            says("did not list: shop/Secret/key", kha.apply(confirmed(kha.plan(later))));
        } else {
            Built.withoutHistory(fleet);
            says("did not list: shop/Secret/key", kha.apply(kha.planRestore(later, backup)));
            apply(kha.plan(later)); // only ends the restore
        }
        assertEquals(secret, uids(KEY));
        assertEquals(List.of("shop/Secret/key"), lost(Converged.to(kha, later)));
    }

    @Test
    void whatAReleaseHadBeforeItWasTakenOverIsNotDeleted() {
        apply(kha.plan(with(chart("1.0.0", DEPLOYMENT, SECRET))));
        var record = "/api/v1/namespaces/shop/secrets/sh.helm.release.v1.shop.v1";
        fleet.ask("PATCH", record, "application/merge-patch+json", "{metadata: {labels: {io.kha/chart: null}}}");
        var before = uids(WEB, KEY);
        Converged.to(kha, with(chart("1.1.0", DEPLOYMENT, database(1, "")).takeOver(true)));
        fleet.ask("DELETE", record, "", ""); // as after ten more revisions
        Converged.to(kha, with());
        assertEquals(before, uids(WEB, KEY, DB));
    }

    @Test
    void whatManifestsTookOverIsNotDeletedByTheChartThatItMovesTo() {
        create("own");
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: own, namespace: default}}\n";
        apply(kha.plan(with(Manifests.of("map", map))));
        apply(kha.plan(with(chart("1.0.0", map))));
        apply(kha.plan(with()));
        assertTrue(exists("own"));
    }

    @Test
    void aFileWithoutValuesIsALoss_onlyIfTheReleaseHasSome() {
        var shop = chart("1.0.0", SECRET).secretValue("login", Secret.of("swordfish"));
        apply(kha.plan(with(shop.values(write("values.yaml", "tag: 2\nreplicas: 3\n")))));
        assertEquals(List.of(), lost(kha.plan(with(shop.values(write("values.yaml", "tag: 2\n"))))));
        assertEquals(List.of("shop/Release/shop"), lost(kha.plan(with(shop.values(write("values.yaml", ""))))));

        var cut = Converged.to(kha, with(shop.values(write("values.yaml", "# the shop\n"))));
        says("the release loses replicas, tag;", cut.destroys());
        says("chart shop values replicas: 3 -> (not set)", cut.summary());
        assertTrue(kha.plan(with(shop.values(write("values.yaml", "\n")))).isUpToDate());
        var newer = chart("1.0.1", SECRET).secretValue("login", Secret.of("swordfish"));
        assertEquals(List.of(), lost(kha.plan(with(newer.values(folder.resolve("values.yaml"))))));
    }

    @Test
    void aDroppedSecretValueIsALoss_unlessItMovesToThePlainOnes() {
        var shop = chart("1.0.0", SECRET);
        apply(kha.plan(with(shop.values("password: hunter2").secretValue("db.a\\.b", Secret.of("swordfish")))));
        assertEquals(List.of(), lost(kha.plan(with(shop.values("{password: other, db: {a.b: plain}}")))));

        var dropped = Converged.to(kha, with(shop));
        assertEquals(List.of("shop/Release/shop"), lost(dropped));
        says("drops the secret value of db.a\\.b, password;", dropped.summary());
        assertFalse(dropped.toJson().matches("(?s).*(swordfish|hunter2).*"));
    }

    @Test
    void aSavedPlanOfAnyFormatHasToNameTheObjectsOfADroppedChart() throws IOException {
        apply(kha.plan(with(chart("1.0.0", SECRET))));
        var tree = (ObjectNode) new ObjectMapper().readTree(kha.plan(with()).toJson());
        tree.withArray("destroys").removeIf(loss -> loss.path("kind").asString().equals(Loss.OBJECT));
        tree.path("steps")
                .forEach(step -> step.withArrayProperty("ops")
                        .removeIf(op -> op.at("/with/kind").asString().equals(Loss.OBJECT)));
        says("does not name: shop/Secret/key", kha.apply(confirmed(Plan.read(with(), tree.toString()))));

        tree.put("format", 2).remove(List.of("revision", "updatesHistory", "highlights", "origin"));
        Built.withoutHistory(fleet);
        says("does not name: shop/Secret/key", kha.apply(confirmed(Plan.read(with(), tree.toString()))));
        assertEquals(1, uids(KEY).size());
    }

    @Test
    void aChartThatChangesItsNamespaceNamesItsObjects() {
        var shop = chart("1.0.0", SECRET.replace(", namespace: shop", ""));
        apply(kha.plan(with(shop)));
        assertEquals(List.of("shop", "shop/Secret/key"), lost(Converged.to(kha, with(shop.namespace("default")))));
        assertEquals(List.of(), uids(KEY));
    }

    @Tag("slow")
    @Test
    void whatManifestsTookOverWithoutACopyStaysThroughAllMoves() {
        var path = "/api/v1/namespaces/kube-system/configmaps/coredns";
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: coredns, namespace: kube-system}}\n";
        var before = uids(path);
        apply(kha.plan(with(Manifests.of("map", map))));
        var copies = "/api/v1/namespaces/kube-system/secrets/kha-found";
        assertEquals(200, fleet.ask("DELETE", copies, "", "").status()); // release 6edc1b59 kept none
        apply(kha.plan(with(chart("1.0.0", map))));
        apply(kha.plan(with(Manifests.of("map", map))));
        apply(kha.plan(with(chart("1.0.0", map))));
        Converged.to(kha, with());
        assertEquals(1, before.size());
        assertEquals(before, uids(path));
    }

    @Test
    void whatAChartTookOverIsNotDeletedByTheManifestsThatItMovesTo() {
        apply(kha.plan(with(chart("1.0.0", SECRET))));
        var record = "/api/v1/namespaces/shop/secrets/sh.helm.release.v1.shop.v1";
        fleet.ask("PATCH", record, "application/merge-patch+json", "{metadata: {labels: {io.kha/chart: null}}}");
        var before = uids(KEY);
        apply(kha.plan(with(chart("1.1.0", SECRET, DEPLOYMENT).takeOver(true))));
        fleet.ask("DELETE", record, "", ""); // as after ten more revisions
        var moving = kha.plan(with(Manifests.of("all", SECRET + "---\n" + DEPLOYMENT)));
        says("keeps the fields that only Helm has set (if the API refuses that, remove them", moving.diff());
        apply(moving);
        Converged.to(kha, with());
        assertEquals(before, uids(KEY, WEB));
    }

    @Tag("slow")
    @Test
    void whatAChartOfAnEarlierReleaseTookOverIsKnownByItsAge() {
        apply(kha.plan(with(chart("1.0.0", SECRET))));
        apply(kha.plan(with(chart("1.1.0", SECRET, DEPLOYMENT))));
        var records = "/api/v1/namespaces/shop/secrets/sh.helm.release.v1.shop.v";
        var merge = "application/merge-patch+json";
        var made = "{metadata: {creationTimestamp: '%d-01-01T00:00:00Z'}}";
        fleet.ask("PATCH", records + 1, merge, "{metadata: {labels: {io.kha/chart: null}}}");
        fleet.ask("PATCH", KEY, merge, made.formatted(2020));
        fleet.ask("PATCH", records + 2, merge, made.formatted(2021));
        fleet.ask("PATCH", WEB, merge, made.formatted(2021));
        var before = uids(KEY);
        apply(kha.plan(with(Manifests.of("all", SECRET + "---\n" + DEPLOYMENT))));
        apply(kha.plan(with()));
        assertEquals(before, uids(KEY, WEB));
    }

    @Test
    void aCustomResourceMovesIntoAChartOnlyWithItsPresentValues() {
        var kind = Manifests.of("kind", """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.example.org},
                 spec: {group: example.org, scope: Namespaced, names: {kind: Queue, plural: queues}}}
                """);
        var queue =
                "{apiVersion: example.org/v1, kind: Queue, metadata: {name: mail, namespace: default}, spec: {%s}}\n";
        var path = "/apis/example.org/v1/namespaces/default/queues/mail";
        apply(kha.plan(with(kind, Manifests.of("mail", queue.formatted("disks: [{size: 1, fast: true}]")))));
        var before = uids(path);
        var changed = with(kind, chart("1.0.0", queue.formatted("disks: [{size: 2}]")));
        says("[default/Queue/mail] get other values", kha.apply(confirmed(kha.plan(changed))));
        Converged.to(kha, with(kind, chart("1.0.0", queue.formatted("disks: [{size: 1}], limits: {}"))));
        assertEquals(1, before.size());
        assertEquals(before, uids(path));
    }

    @Test
    void theNextApplyRemovesTheRenderingOfAnAbandonedUpgrade() {
        var whole = with(chart("1.0.0", DEPLOYMENT, SECRET));
        apply(kha.plan(whole));
        for (var next : List.of(whole, with())) {
            assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(with(chart("1.0.1", SECRET))))));
            assertEquals(1, host(0).below("/run/kha/rendered").size());
            Converged.to(kha, next);
            assertEquals(List.of(), host(0).below("/run/kha/rendered"));
        }
    }
}
