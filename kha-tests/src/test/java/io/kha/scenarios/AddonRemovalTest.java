package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dropping add-ons: many at once, in which order, with hooks, and after a failure. */
class AddonRemovalTest extends WithSnapshots {
    private static final String CORE = "/api/v1/namespaces/shop/";
    private static final String QUEUES = "/apis/example.org/v1/namespaces/shop/queues";
    private static final String CRD = """
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.example.org},
             spec: {group: example.org, scope: Namespaced, names: {kind: Queue, plural: queues},
                    versions: [{name: v1, served: true, storage: true}]}}""";
    private static final String QUEUE =
            "{apiVersion: example.org/v1, kind: Queue, metadata: {name: mail, finalizers: [example.org/drain]}}";
    private static final String WEBHOOK =
            "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard}}";
    private static final String HOOK =
            "{apiVersion: batch/v1, kind: Job, metadata: {name: wipe, annotations: {helm.sh/hook: pre-delete}}}";

    @BeforeEach
    void buildTheCluster() {
        build("units");
    }

    private static String object(String kind, String name) {
        return "{apiVersion: v1, kind: " + kind + ", metadata: {name: " + name + "}}";
    }

    private Chart chart(String name, String... objects) throws IOException {
        var own = Files.createTempDirectory(folder, name);
        Files.writeString(own.resolve("Chart.yaml"), "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
        var templates = Files.createDirectory(own.resolve("templates"));
        Files.writeString(templates.resolve("all.yaml"), String.join("\n---\n", objects));
        return Chart.of(name, own).namespace("shop");
    }

    private Cluster with(Addon... addons) throws IOException {
        var helm = Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        return cluster.with(c -> c.addons(Addons.of(addons).helm(helm)));
    }

    private Cluster purging(String... names) {
        return cluster.with(c -> c.addons(Addons.none().purge(names)));
    }

    private boolean has(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private void patch(String path, String metadata) {
        assertTrue(fleet.ask("PATCH", path, "application/merge-patch+json", "{metadata: " + metadata + "}")
                .found());
    }

    private static List<String> lost(Plan plan) {
        return plan.destroys().stream().map(Loss::name).toList();
    }

    private static void inOrder(Plan plan, String... parts) {
        var ops = plan.steps().stream()
                .flatMap(step -> step.ops().stream())
                .map(op -> op.what())
                .toList()
                .toString();
        assertTrue(ops.matches("(?s).*" + String.join(".*", parts) + ".*"), ops);
    }

    @Test
    @TakesTurns
    void moreUpgradedChartsThanThePlannerHasRoundsGoAtOnce() throws IOException {
        var names = IntStream.range(0, 12).mapToObj(i -> "app" + i).toList();
        var addons = new ArrayList<Addon>(List.of(chart("operator", CRD)));
        for (var name : names) {
            addons.add(chart(name, QUEUE, object("Secret", name)).namespace(name));
        }
        apply(kha.plan(with(addons.toArray(Addon[]::new))));
        for (var name : names) {
            patch(
                    "/api/v1/namespaces/" + name + "/secrets/sh.helm.release.v1." + name + ".v1",
                    "{labels: {version: '2'}}");
        }
        assertEquals(49, lost(kha.plan(purging(names.toArray(String[]::new)))).size());
        assertEquals(37, lost(Converged.to(kha, cluster)).size());
        assertFalse(has("/api/v1/namespaces/app9/secrets/app9"));
    }

    @Test
    void webhooksAndCustomResourcesOfChartsGoBeforeAnyOperator() throws IOException {
        var operator = Manifests.of("operator", CRD + "\n---\n" + object("ServiceAccount", "operator"));
        apply(kha.plan(with(operator, chart("mail", QUEUE), chart("policy", WEBHOOK))));
        inOrder(
                Converged.to(kha, purging("operator")),
                "delete ValidatingWebhookConfiguration guard",
                "delete Queue shop/mail",
                "Queue shop/mail is gone",
                "delete ServiceAccount default/operator",
                "delete CustomResourceDefinition",
                "uninstall");
    }

    @Test
    void aCustomResourceStaysIfItMovesOrIsKept_andInARestore() throws IOException {
        var kept = QUEUE.replace("mail", "kept, annotations: {helm.sh/resource-policy: keep}");
        apply(kha.plan(with(chart("mail", CRD, QUEUE, kept))));
        var backup = newFile();
        kha.backup(cluster, backup);
        assertFalse(kha.planRestore(with(), backup).diff().contains("delete Queue"));
        var uid = Doc.parse(fleet.ask("GET", QUEUES + "/mail", "", "").body()).text("metadata", "uid");
        apply(kha.plan(with(chart("post", CRD, QUEUE))));
        says(uid, fleet.ask("GET", QUEUES + "/mail", "", "").body());
        assertTrue(has(QUEUES + "/kept"));
    }

    @Test
    void aDeleteHookIsNamed_andStillFindsItsCustomResourceAndOperator() throws IOException {
        apply(kha.plan(with(chart("operator", CRD), chart("queue", QUEUE, HOOK))));
        var plan = kha.plan(cluster);
        var loss = plan.destroys().getFirst().toString();
        says("kha cannot tell what its delete hooks do: Job/wipe", loss);
        assertFalse(loss.contains("stay") || plan.diff().contains("delete Queue"), plan::diff);
        inOrder(plan, "release queue", "release operator");
        says("'--ignore-not-found' '--wait'", plan.toJson());
    }

    @Test
    void theOperatorOfAChartWithADeleteHookGoesInALaterApply() throws IOException {
        var operator = Manifests.of("operator", CRD + "\n---\n" + object("ServiceAccount", "operator"));
        apply(kha.plan(with(operator, chart("queue", QUEUE, HOOK))));
        says("leave operator as it was for this apply", kha.plan(cluster).errors());
        Converged.to(kha, with(operator));
    }

    @Test
    void aPurgedCrdSparesNoObjectOfASimilarGroup() throws IOException {
        var gateways = Manifests.of("gateways", CRD.replace("example.org", "gateway.networking.k8s.io"));
        var policy = object("NetworkPolicy", "deny").replace("v1", "networking.k8s.io/v1");
        apply(kha.plan(with(gateways, chart("mail", policy))));
        assertFalse(Converged.to(kha, purging("gateways")).diff().contains("as kept"));
    }

    @Test
    void aReleaseGoesAlthoughTheCrdOfItsObjectsIsGone() throws IOException {
        apply(kha.plan(with(chart("mail", CRD, QUEUE, object("Secret", "key")))));
        fleet.ask("DELETE", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/queues.example.org", "", "");
        assertEquals(List.of("mail", "shop/Secret/key"), lost(Converged.to(kha, cluster)));
        assertFalse(has(CORE + "secrets/key"));
    }

    @Test
    void aChartThatIsPutBackAfterAFailedRemovalIsUpgraded() throws IOException {
        var claim = object("PersistentVolumeClaim", "data");
        apply(kha.plan(with(chart("mail", claim, object("Secret", "key"), HOOK))));
        var once = new AtomicBoolean(true);
        fleet.failAlways(
                point ->
                        point.op() != null && point.op().describe().contains("helm uninstall") && once.getAndSet(false),
                Fault.exit(1, "the hook refuses"));
        says("the hook refuses", kha.apply(confirmed(kha.plan(cluster))));
        var record = CORE + "secrets/sh.helm.release.v1.mail.v";
        patch(record + 1, "{labels: {status: uninstalling}}");

        var back = with(chart("mail", claim));
        says("did not list: shop/Secret/key", kha.apply(confirmed(kha.plan(back))));
        assertTrue(has(CORE + "secrets/key"));
        assertEquals(List.of("shop/Secret/key"), lost(Converged.to(kha, back)));
        assertTrue(has(record + 1) && has(record + 2) && !has(CORE + "secrets/key"));
    }

    @Test
    void aPurgedChartNamesWhatOthersHaveInItsNamespaceAndOfItsCrd() throws IOException {
        apply(kha.plan(with(chart("mail", CRD))));
        for (var list : List.of(QUEUES, CORE + "secrets", CORE + "persistentvolumeclaims")) {
            fleet.ask("POST", list, "application/json", "{metadata: {name: mine}}");
        }
        assertEquals(
                List.of(
                        "mail",
                        "CustomResourceDefinition/queues.example.org",
                        "Namespace/shop",
                        "shop/Queue/mine",
                        "shop/PersistentVolumeClaim/mine",
                        "shop/Secret/mine"),
                lost(kha.plan(purging("mail"))));
    }
}
