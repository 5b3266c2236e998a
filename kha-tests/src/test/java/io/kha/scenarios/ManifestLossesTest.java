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
import io.kha.Cni;
import io.kha.Kha;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedOp;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Manifests destroy only what their plan names, and give back what they found. */
class ManifestLossesTest {
    private static final Cluster PLAIN = DnsTest.at("1.34.3");
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String SYSTEM = "/api/v1/namespaces/kube-system/";
    private static final String COREFILE = SYSTEM + "configmaps/coredns";
    private static final String JOBS = "/apis/batch/v1/namespaces/default/jobs/";
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {%s}}";
    private static final String SECRET = "{apiVersion: v1, kind: Secret, metadata: {name: app}, stringData: {%s}}";
    private static final String OF_RELEASE =
            "annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: default}";
    private static final String JOB = """
            {apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {ttlSecondsAfterFinished: 5,
              template: {spec: {restartPolicy: Never, containers: [{name: a, image: "migrate:%d"}]}}}}""";
    private static final String SET = """
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {%s
              persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete},
              volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}],
              template: {spec: {containers: [{name: db, image: db, env: [%s]}]}}}}""";

    private final SimulatedFleet fleet = Built.fleet(PLAIN);
    private final Kha kha = Built.kha(fleet);

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster with(String... objects) {
        return PLAIN.with(c -> c.addons(Addons.of(Manifests.of("app", String.join("\n---\n", objects)))));
    }

    private Plan apply(String... objects) {
        return Converged.to(kha, with(objects));
    }

    private void send(String method, String path, String body) {
        var type = method.equals("POST") ? "application/json" : "application/merge-patch+json";
        var answer =
                fleet.ask(method, path, path.contains("fieldManager") ? "application/apply-patch+yaml" : type, body);
        assertEquals(2, answer.status() / 100, answer::body);
    }

    private boolean exists(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private Map<String, String> data(String path) {
        return Doc.parse(fleet.ask("GET", path, "", "").body()).at("data").texts();
    }

    private static List<String> lost(Plan plan) {
        return plan.destroys().stream()
                .map(loss -> loss.kind() + " " + loss.name())
                .sorted()
                .toList();
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    @Test
    void aPvcThatAppearsDuringTheApplyStopsARemoval() {
        apply(SET.formatted("replicas: 1,", ""));
        var plan = kha.plan(PLAIN.with(c -> c.maintenance(m -> m.hostUpdate("may"))));
        var set = "/apis/apps/v1/namespaces/default/statefulsets/db";
        var uid = Doc.parse(fleet.ask("GET", set, "", "").body()).text("metadata", "uid");
        var late = Meanwhile.afterTheFirstChange(() -> send(
                "POST",
                CORE + "persistentvolumeclaims",
                "{metadata: {name: data-db-7, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: "
                        + uid + "}]}}"));

        says(kha.apply(confirmed(plan), late), "the plan does not name: default/PersistentVolumeClaim/data-db-7");
        assertTrue(exists(set) && exists(CORE + "persistentvolumeclaims/data-db-7"));
    }

    @Test
    void removedFieldsAreNamed_andOnlyASecretsAreALoss() {
        apply(MAP.formatted("a: x, b: x, c: x"), SECRET.formatted("first: one, spare-key: two"));
        send("PATCH", CORE + "configmaps/app", "{data: {c: mine}}");

        var routine = apply(MAP.formatted("a: z"), SECRET.formatted("first: other, spare-key: two"));
        says(routine.diff(), "ConfigMap app changes data.a (\"x\" -> \"z\"), and removes data.b;");
        assertEquals(List.of(), lost(routine));
        assertEquals(Map.of("a", "z", "c", "mine"), data(CORE + "configmaps/app"));

        var fewer = apply(MAP.formatted("a: z"), SECRET.formatted("first: other"));
        says(fewer.diff(), "Secret app removes 1 key");
        assertFalse(fewer.toJson().contains("spare-key"));
        assertEquals(List.of("object-data default/Secret/app"), lost(fewer));
        assertEquals(Map.of("first", "b3RoZXI="), data(CORE + "secrets/app"));
    }

    @Test
    void theSummaryNamesWhatAManifestThatIsCutShortRemoves() {
        apply(MAP.formatted("a: x, b: x"));
        assertEquals(
                PLAIN.warnings(), kha.plan(with(MAP.formatted("a: z, b: x"))).problems());
        var cut = kha.plan(with(MAP.replace(", data: {%s}", "")));
        says(cut.summary(), "ConfigMap app loses data.a, data.b");
        assertEquals(List.of(), lost(cut));
    }

    @Test
    void theSameHoldsForTheManifestOfANetwork() {
        Function<String, Cluster> with = map ->
                PLAIN.with(c -> c.network(Cni.manifest("10.244.0.0/16", WithSeededHosts.NETWORK + "\n---\n" + map)));
        var built = SimulatedFleet.of(PLAIN.hosts());
        try (var own = Built.kha(built)) {
            var whole = own.plan(with.apply(MAP.formatted("a: x, b: x")));
            own.apply(confirmed(whole)).orThrow();
            says(own.plan(with.apply(MAP.formatted("a: x"))).summary(), "ConfigMap app loses data.b");
        }
    }

    @Test
    void overwritingSomebodysSecretIsALoss_andItIsGivenBack() {
        send("POST", CORE + "secrets", "{kind: Secret, metadata: {name: app}, data: {password: cmVhbA==}}");
        var taking = apply(SECRET.formatted("password: changeme, extra: more"));
        says(
                taking.diff(),
                "Secret app was not managed by kha and is taken over, and overwrites 1 key that somebody else");
        assertEquals(List.of("object-data default/Secret/app"), lost(taking));

        assertEquals(List.of("object-data default/Secret/app"), lost(Converged.to(kha, PLAIN)));
        assertEquals(Map.of("password", "cmVhbA=="), data(CORE + "secrets/app"));
        assertFalse(exists(SYSTEM + "secrets/kha-found"));
    }

    @Test
    void aPlaceholderDoesNotComeBackUnnamed() {
        apply(SECRET.formatted("password: changeme"));
        send("PATCH", CORE + "secrets/app", "{data: {password: cmVhbA==}}");
        assertEquals(
                List.of("object-data default/Secret/app"),
                lost(kha.plan(with(SECRET.formatted("password: changeme, user: ada")))));
    }

    @Test
    void theCorefileComesBack_whenItsFieldOrItsAddonIsDropped() {
        var before = data(COREFILE);
        var own = "{apiVersion: v1, kind: ConfigMap, metadata: {name: coredns, namespace: kube-system}, data: {%s}}";
        assertEquals(List.of(), lost(apply(own.formatted("Corefile: mine"))));
        says(apply(own.formatted("hosts: some")).diff(), "gives back data.Corefile");
        assertEquals(Map.of("Corefile", before.get("Corefile"), "hosts", "some"), data(COREFILE));

        apply(own.formatted("Corefile: mine, hosts: some"));
        assertEquals(List.of("object-data kube-system/ConfigMap/coredns"), lost(Converged.to(kha, PLAIN)));
        assertEquals(before, data(COREFILE));
    }

    @Test
    void whatAnEarlierReleaseTookOverStays() {
        send(
                "PATCH",
                COREFILE + "?fieldManager=kha&force=true",
                "{kind: ConfigMap, metadata: {annotations: {io.kha/digest: d}}, data: {hosts: some}}");
        noted("app ConfigMap " + COREFILE);
        var before = data(COREFILE);
        var plan = Converged.to(kha, PLAIN);
        says(
                plan.diff(),
                "because they existed before kha managed them or belong to Helm: ConfigMap kube-system/coredns");
        assertEquals(List.of(), lost(plan));
        assertEquals(before, data(COREFILE));
    }

    private void noted(String line) {
        send(
                "POST",
                SYSTEM + "configmaps",
                "{metadata: {name: kha-manifests, labels: {io.kha/record: 'true'}}, data: {lines: '" + line + "'}}");
    }

    @Test
    void whatHelmHasAdoptedStays() {
        apply(MAP.formatted("a: x"));
        send("POST", CORE + "secrets", "{metadata: {name: release, labels: {owner: helm, name: shop}}}");
        send("PATCH", CORE + "configmaps/app", "{metadata: {" + OF_RELEASE + "}}");
        assertEquals(List.of(), lost(Converged.to(kha, PLAIN)));
        assertEquals(Map.of("a", "x"), data(CORE + "configmaps/app"));
    }

    @Test
    void whatComesFromADroppedChartOfKhasIsItsOwn(@TempDir Path folder) throws IOException {
        var kept =
                MAP.formatted("a: x").replace("name: app", "name: app, annotations: {helm.sh/resource-policy: keep}");
        Converged.to(kha, withChart(folder, kept, List.of()));
        apply(MAP.formatted("a: z"));
        assertEquals(List.of("add-on app", "object default/ConfigMap/app"), lost(Converged.to(kha, PLAIN)));
    }

    @Test
    void anApplyStopsAtASecretThatItsPlanCouldNotSee(@TempDir Path folder) throws IOException {
        var cluster = withChart(
                folder,
                "{apiVersion: v1, kind: Secret, metadata: {name: app}, data: {password: cmVhbA==}}",
                List.of(Manifests.of("app", SECRET.formatted("password: changeme"))));
        var blind = kha.plan(cluster);
        assertEquals(List.of(), lost(blind));
        says(
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(blind))),
                "overwrites 1 key that somebody else has set");
        assertEquals(Map.of("password", "cmVhbA=="), data(CORE + "secrets/app"));
        assertEquals(List.of("object-data default/Secret/app"), lost(Converged.to(kha, cluster)));
    }

    private static Cluster withChart(Path folder, String template, List<Addon> later) throws IOException {
        Files.createDirectories(folder.resolve("shop/templates"));
        Files.writeString(folder.resolve("shop/Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(folder.resolve("shop/templates/object.yaml"), template);
        var helm = Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        var all = new ArrayList<>(later);
        all.addFirst(Chart.of("shop", folder.resolve("shop")));
        return PLAIN.with(c -> c.addons(Addons.none().add(all).helm(helm)));
    }

    @Test
    void aMissingCorefileIsReported_andMadeAgain() {
        send(
                "PATCH",
                "/apis/apps/v1/namespaces/kube-system/deployments/coredns", // the simulated one mounts nothing
                "{spec: {template: {spec: {volumes: [{name: config-volume, configMap: {name: coredns}}]}}}}");
        for (var cluster : List.of(PLAIN, PLAIN.with(c -> c.dns(d -> d.upstream("10.1.0.2"))))) {
            send("DELETE", COREFILE, "");
            says(kha.verify(cluster).findings(), "the ConfigMap kube-system/coredns is missing");
            Converged.to(kha, cluster);
            says(data(COREFILE), "kubernetes cluster.local");
            says(data(COREFILE), cluster.equals(PLAIN) ? "forward . /etc/resolv.conf" : "forward . 10.1.0.2");
        }
    }

    @Test
    void theClaimsThatAStatefulSetTakesWithItAreNamed() {
        apply(SET.formatted("replicas: 3,", ""));
        assertEquals(
                List.of(
                        "object default/PersistentVolumeClaim/data-db-1",
                        "object default/PersistentVolumeClaim/data-db-2"),
                lost(kha.plan(with(SET.formatted("", "")))));
        assertEquals(
                List.of("object default/PersistentVolumeClaim/data-db-2"),
                lost(apply(SET.formatted("replicas: 2,", ""))));
        assertFalse(exists(CORE + "persistentvolumeclaims/data-db-2"));
        assertEquals(
                List.of(
                        "add-on app",
                        "object default/PersistentVolumeClaim/data-db-0",
                        "object default/PersistentVolumeClaim/data-db-1",
                        "object default/StatefulSet/db"),
                lost(kha.plan(PLAIN)));
    }

    @Test
    void aPurgeNamesTheUsersObjects_andTheClaimsThatTheyOwn() {
        apply(ManifestsTest.SHOP);
        var gadgets = "/apis/shop.example/v1/namespaces/default/gadgetry";
        send("POST", gadgets, "{kind: Gadget, metadata: {name: mine}}");
        var uid = Doc.parse(fleet.ask("GET", gadgets + "/mine", "", "").body()).text("metadata", "uid");
        send(
                "POST",
                CORE + "persistentvolumeclaims",
                "{metadata: {name: owned, ownerReferences: [{apiVersion: shop.example/v1, kind: Gadget, name: mine, uid: "
                        + uid + "}]}}");
        send("POST", "/api/v1/namespaces/shop/secrets", "{metadata: {name: mine}}");
        var users = List.of(
                "object default/Gadget/mine", "object default/PersistentVolumeClaim/owned", "object shop/Secret/mine");
        assertTrue(lost(kha.plan(PLAIN)).stream().noneMatch(users::contains));
        var lost = lost(Converged.to(kha, PLAIN.with(c -> c.addons(Addons.none().purge("app")))));
        assertTrue(lost.containsAll(users), lost::toString);
    }

    @Test
    @TakesTurns
    void aJobThatDeletesItselfRunsOnceForEachContent() {
        apply(MAP.formatted("a: x"));
        apply(MAP.formatted("a: x"), JOB.formatted(1));
        send("DELETE", JOBS + "migrate", "");
        apply(MAP.formatted("a: z"), JOB.formatted(1));
        assertFalse(exists(JOBS + "migrate"));
        apply(MAP.formatted("a: z"), JOB.formatted(2));
        says(apply(MAP.formatted("a: z"), JOB.formatted(3)).diff(), "delete the finished Job migrate");
        send("DELETE", JOBS + "migrate", "");
        assertTrue(kha.plan(with(MAP.formatted("a: z"), JOB.formatted(1))).isUpToDate());

        Converged.to(kha, PLAIN);
        assertFalse(fleet.ask("GET", SYSTEM + "configmaps", "", "").body().contains("kha-job"));
    }

    @Test
    void aJobOfAnEarlierReleaseIsNotRunAgain() {
        noted("app Job " + JOBS + "migrate");
        says(apply(MAP.formatted("a: x"), JOB.formatted(1)).diff(), "counts as having run");
        assertFalse(exists(JOBS + "migrate"));
        apply(MAP.formatted("a: x"), JOB.formatted(2));
        assertTrue(exists(JOBS + "migrate"));
    }

    @Test
    void eachChangedObjectHasALine_andASchemaIsOneField() {
        var crd = """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: carts.example.org},
                 spec: {group: example.org, scope: Cluster, names: {kind: Cart, plural: carts}, versions: [{name: v1, served: true,
                   storage: true, schema: {openAPIV3Schema: {type: object, title: %1$s, description: %1$s}}}]}}
                """;
        apply(crd.formatted("old"), MAP.formatted("a: x"));
        says(
                kha.plan(with(crd.formatted("new"), MAP.formatted("a: z"))).diff(),
                "carts.example.org changes spec.versions[0].schema;\n      ConfigMap app changes data.a");
    }

    @Test
    void aPlanShowsNoPasswordAmongTheFields() {
        apply(SET.formatted("", "{name: DB_PASSWORD, value: old-one}, {name: LEVEL, value: info}"));
        var plan =
                kha.plan(with(SET.formatted("", "{name: DB_PASSWORD, value: new-one}, {name: LEVEL, value: debug}")));
        says(
                plan.diff(),
                "env[0].value (hidden), spec.template.spec.containers[0].env[1].value (\"info\" -> \"debug\")");
        var swapped =
                kha.plan(with(SET.formatted("", "{name: LEVEL, value: info}, {name: DB_PASSWORD, value: new-one}")));
        assertFalse((plan.toJson() + swapped.toJson()).matches("(?s).*(old|new)-one.*"));
    }

    @Test
    void aSavedPlanTellsNeitherTheLengthOfAPasswordNorWhetherAGuessIsRight() {
        var here = request("password: short");
        assertEquals(here.size(), request("password: considerably-longer").size());
        assertNotEquals(here.sha256(), request("password: other").sha256());
        fleet.host(PLAIN.masters().getFirst().name()).write("/etc/machine-id", "0123456789abcdef0123456789abcdef\n");
        assertNotEquals(here.sha256(), request("password: short").sha256());
    }

    private PlannedOp request(String keys) {
        return kha.plan(with(SECRET.formatted(keys))).steps().stream()
                .flatMap(step -> step.ops().stream())
                .filter(op -> op.what().equals("apply Secret app"))
                .findFirst()
                .orElseThrow();
    }
}
