package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades of several charts, of CRDs and with hooks, and repairs that need no upgrade. */
class ChartUpgradesTest extends WithSnapshots {
    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/queues.example.org";
    private static final String QUEUES = "/apis/example.org/v1/namespaces/default/queues";
    private static final String WEB = "/apis/apps/v1/namespaces/default/deployments/web";
    private static final String SUBCHART = "charts/kinds/crds/queues.yaml";
    private static final String QUEUE =
            "{apiVersion: example.org/v1, kind: Queue, metadata: {name: mail}, spec: {size: a}}";
    private static final String DEPLOYMENT = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: one}},
             template: {metadata: {labels: {app: one}}, spec: {containers: [{name: app, image: app}]}}}}
            """;

    @BeforeEach
    void buildTheCluster() {
        build("units");
    }

    private static String crd(String note, String field) {
        return """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
                 metadata: {name: queues.example.org, annotations: {note: %s}},
                 spec: {group: example.org, scope: Namespaced, names: {kind: Queue, plural: queues},
                  versions: [{name: v1, served: true, storage: true,
                   schema: {openAPIV3Schema: {properties: {spec: {properties: {%s: {type: string}}}}}}}]}}
                """.formatted(note, field);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    /** Adds a file to the chart of this name, or replaces it. */
    private Chart chart(String name, String file, String text) throws IOException {
        write(name + "/Chart.yaml", "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
        write(name + "/" + file, text);
        return Chart.of(name, folder.resolve(name)).namespace("default");
    }

    private Cluster with(Addon... addons) throws IOException {
        var helm = write("helm", "#!/bin/sh\n");
        return cluster.with(c -> c.addons(Addons.of(addons).helm(helm)));
    }

    private boolean has(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private boolean isUpgraded(String release) {
        return has("/api/v1/namespaces/default/secrets/sh.helm.release.v1." + release + ".v2");
    }

    @Test
    @TakesTurns
    void oneStopNamesTheLossesOfAllCharts_andTheNextPlanHasALineForEachObject() throws IOException {
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: '{{ .Release.Name }}-{{ .Values.end }}'}}";
        var maps = chart("maps", "templates/map.yaml", map);
        var web = chart("web", "templates/web.yaml", DEPLOYMENT);
        var before = maps.values("end: old");
        apply(kha.plan(with(web, before.name("a"), before.name("b"))));

        chart("web", "templates/web.yaml", DEPLOYMENT.replace("image: app", "image: swordfish"));
        var after = maps.values("end: new");
        var wanted = with(web, after.name("a"), after.name("b"));
        says(
                "did not list: default/ConfigMap/a-old (deleted, because the chart a no longer contains it); default/ConfigMap/b-old",
                kha.apply(confirmed(kha.plan(wanted))));
        assertFalse(isUpgraded("web"));

        var plan = Converged.to(kha, wanted);
        assertEquals(2, plan.destroys().size());
        says("  default/ConfigMap/b-new is new", plan.diff());
        says("  default/Deployment/web changes spec.template.spec.containers[0].image", plan.diff());
        assertFalse(plan.toJson().contains("swordfish"));
    }

    @ParameterizedTest
    @ValueSource(strings = {SUBCHART, "crds/queues.yaml", "templates/crd.yaml"})
    @TakesTurns
    void aDeletedCrdAndWorkloadComeBackWithoutAnUpgrade(String file) throws IOException {
        chart("shop", file, crd("first", "size"));
        var user = chart("user", "templates/queue.yaml", QUEUE.replace("mail", "other"));
        var wanted = with(chart("shop", "templates/rest.yaml", DEPLOYMENT + "---\n" + QUEUE), user);
        apply(kha.plan(wanted));
        fleet.ask("DELETE", CRD, "", "");
        fleet.ask("DELETE", WEB, "", "");

        var report = kha.verify(wanted);
        assertFalse(report.healthy());
        says("default/Queue/mail is missing", report.findings());
        Converged.to(kha, wanted);
        assertTrue(has(CRD) && has(WEB) && has(QUEUES + "/mail") && has(QUEUES + "/other"));
        assertFalse(isUpgraded("shop"), "Helm would draw random values anew");
    }

    @ParameterizedTest
    @ValueSource(strings = {SUBCHART, "templates/crd.yaml"})
    @TakesTurns
    void anUpgradeWritesTheAnnotationsOfACrd_andNamesAFieldThatItDrops(String file) throws IOException {
        apply(kha.plan(with(chart("shop", file, crd("first", "size")))));
        fleet.ask("POST", QUEUES, "application/json", QUEUE);
        apply(kha.plan(with(chart("shop", file, crd("second", "size")))));
        says("second", fleet.ask("GET", CRD, "", "").body());

        var wanted = with(chart("shop", file, crd("second", "length")));
        says(
                "did not list: CustomResourceDefinition/queues.example.org (the chart shop no longer defines spec.size",
                kha.apply(confirmed(kha.plan(wanted))));
        says("no longer defines spec.size", Converged.to(kha, wanted).destroys());
    }

    @Test
    void aCrdThatIsGoneHoldsUpNoLaterAddon() throws IOException {
        var kinds = chart("kinds", "templates/crd.yaml", crd("first", "size"));
        var shop = chart("shop", "templates/rest.yaml", QUEUE + "\n---\n" + DEPLOYMENT);
        apply(kha.plan(with(kinds, shop)));
        fleet.ask("DELETE", CRD, "", "");
        fleet.ask("DELETE", WEB, "", "");
        var wanted = with(shop, kinds);
        says("Queue/mail is missing, and so is its CRD", kha.verify(wanted).findings());
        apply(kha.plan(wanted));
        assertTrue(has(WEB) && has(CRD) && !has(QUEUES + "/mail"));
        Converged.to(kha, wanted);
        assertTrue(has(QUEUES + "/mail"));
    }

    @Test
    void aSavedPlanStillCoversItsLossesWhenTheRenderingIsGone() throws IOException {
        var secret = "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {%s: x}}";
        var file = "templates/secret.yaml";
        apply(kha.plan(
                with(chart("a", file, secret.formatted("a", "old")), chart("b", file, secret.formatted("b", "old")))));
        var wanted =
                with(chart("a", file, secret.formatted("a", "new")), chart("b", file, secret.formatted("c", "old")));
        says("did not list", kha.apply(confirmed(kha.plan(wanted))));
        var plan = kha.plan(wanted);
        says("destroys 1 object, values in 1 object", plan.summary());
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("upgrade of the release b"),
                Fault.exit(1, "killed"));
        says("killed", kha.apply(confirmed(plan)));
        host(0).delete("/run/kha/rendered/b.gz");
        kha.apply(confirmed(Plan.read(wanted, plan.toJson()))).orThrow();
        assertTrue(isUpgraded("b"));
    }

    @Test
    void aSecretValueThatFallsBackToItsPlaceholderIsALoss() throws IOException {
        var shop = chart("shop", "templates/web.yaml", DEPLOYMENT).values("to: [{key: ''}]");
        var secret = Secret.of("swordfish");
        apply(kha.plan(with(shop.secretValue("to[0].key", secret))));
        for (var wrong : List.of(shop, shop.secretValue("to[0].kye", secret))) {
            says("drops the secret value of to[0].key", kha.plan(with(wrong)).destroys());
        }
    }

    @Test
    void aPurgeSaysEachThingOnce_andVerifyNamesAMissingCrd() throws IOException {
        var wanted = with(
                chart("kinds", "crds/queues.yaml", crd("first", "size")),
                Manifests.of("mail", QUEUE).namespace("kube-mail"));
        apply(kha.plan(wanted));
        var purge = kha.plan(cluster.with(
                c -> c.addons(Addons.of().helm(folder.resolve("helm")).purge("kinds", "mail", "gone"))));
        for (var once : List.of("kube-mail/Queue/mail", "helm uninstall", "delete the record", "has left its PVCs")) {
            assertEquals(
                    1, purge.diff().lines().filter(line -> line.contains(once)).count(), purge.diff());
        }
        assertFalse(purge.diff().contains("Namespace/kube-mail"));

        fleet.ask("DELETE", CRD, "", "");
        var findings = kha.verify(wanted).findings();
        says("kinds: CustomResourceDefinition/queues.example.org is missing", findings);
        says("there is no CRD for Queue of example.org/v1", findings);
    }

    @Test
    void aManifestMayOnlyLabelACrd() throws IOException {
        var kinds = chart("kinds", "crds/queues.yaml", crd("first", "size"));
        apply(kha.plan(with(kinds)));
        fleet.ask("PATCH", CRD + "/status", "application/merge-patch+json", "{status: {storedVersions: [v1]}}");
        var label = crd("first", "size").replaceFirst("(?s)annotations.*", "labels: {backup: daily}}}");
        assertEquals(
                List.of(), kha.plan(with(kinds, Manifests.of("label", label))).errors());
    }

    @Test
    void theCrdOfAManifestHasTheSameRules() throws IOException {
        apply(kha.plan(with(Manifests.of("kinds", crd("first", "size")))));
        var wanted = with(Manifests.of("kinds", crd("first", "length")));
        assertEquals(List.of(), kha.plan(wanted).destroys());
        fleet.ask("POST", QUEUES, "application/json", QUEUE);
        says("no longer defines spec.size", Converged.to(kha, wanted).destroys());

        fleet.ask("PATCH", CRD + "/status", "application/merge-patch+json", "{status: {storedVersions: [v1]}}");
        var newer = Manifests.of("kinds", crd("first", "length").replace("name: v1", "name: v2"));
        says("the new CRD lacks the version v1", kha.plan(with(newer)).errors());
    }

    @Test
    void anImmutableFieldMayChangeIfAHookRunsFirst() throws IOException {
        apply(kha.plan(with(chart("shop", "templates/web.yaml", DEPLOYMENT))));
        var wanted = with(chart("shop", "templates/web.yaml", DEPLOYMENT.replace("one", "two")));
        says("these fields are immutable", kha.apply(confirmed(kha.plan(wanted))));

        var hook = DEPLOYMENT.replace("name: web", "name: web, annotations: {helm.sh/hook: pre-upgrade}");
        var shop = chart("shop", "templates/hook.yaml", hook);
        Converged.to(kha, wanted);
        says(
                "upgrade hooks do; the last revision has Deployment/web",
                kha.plan(with(shop.values("a: b"))).diff());
    }
}
