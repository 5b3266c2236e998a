package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Backup;
import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Definition;
import io.kha.Event;
import io.kha.InvalidClusterException;
import io.kha.Kha;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Manifests as add-ons, on simulated hosts. */
public class ManifestsTest {
    /** In an order that would not work. */
    public static final String SHOP = """
            {apiVersion: shop.example/v1, kind: Gadget, metadata: {name: one, namespace: shop}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: shop}
            spec:
              replicas: 1
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: "nginx:1.29", stdin: false, resources: {limits: {cpu: 0.5}}}]}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: seed, namespace: shop}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: seed, image: "nginx:1.29"}]}}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}, data: {color: red}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop}, stringData: {password: hunter2-of-the-shop}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: data, namespace: shop}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: gadgetry.shop.example}
            spec:
              group: shop.example
              scope: Namespaced
              names: {kind: Gadget, plural: gadgetry}
              versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
            """;

    private static final Cluster PLAIN = DnsTest.at("1.34.3");
    private static final String MAPS = "/api/v1/namespaces/default/configmaps/";
    private static final String WEB = "/apis/apps/v1/namespaces/shop/deployments/web";

    private SimulatedFleet fleet;
    private Kha kha;

    @BeforeEach
    void start() {
        fleet = Built.fleet(PLAIN);
        kha = Built.kha(fleet);
    }

    @AfterEach
    void close() {
        kha.close();
    }

    private static Cluster with(Addon... addons) {
        return PLAIN.with(c -> c.addons(Addons.of(addons)));
    }

    private static Manifests maps(String addon, String... names) {
        return Manifests.of(
                addon,
                List.of(names).stream()
                        .map(name -> "{apiVersion: v1, kind: ConfigMap, metadata: {name: '" + name + "'}}")
                        .collect(Collectors.joining("\n---\n")));
    }

    private boolean exists(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private static List<String> lost(Plan plan) {
        return plan.destroys().stream().map(Loss::name).sorted().toList();
    }

    private static void says(Object text, String words) {
        assertTrue(text.toString().contains(words), text::toString);
    }

    @Test
    void aFolderIsInstalledChangedRemovedAndPurged(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("shop.yaml"), SHOP);
        Files.writeString(folder.resolve("README.md"), "no manifest");
        var first = Converged.to(kha, with(Manifests.of("shop", folder)));
        assertTrue(
                first.diff()
                        .matches(
                                "(?s).*apply Namespace.*apply CustomR.*knows the new kinds.*apply Gadget.*web has rolled out.*"),
                first::diff);

        Files.writeString(
                folder.resolve("shop.yaml"), SHOP.replace("red", "blue").replace("hunter2", "hunter3"));
        var changed = with(Manifests.of("shop", folder));
        says(
                kha.verify(changed).findings(),
                "the add-on shop is not as defined: ConfigMap shop/web was made from another");
        var second = Converged.to(kha, changed);
        says(second.diff(), "ConfigMap shop/web changes data.color (\"red\" -> \"blue\")");
        assertEquals(2, second.steps().getFirst().ops().size(), second::diff);
        assertFalse((first.toJson() + second.toJson() + second.diff() + fleet.log()).contains("hunter"));

        assertEquals(
                List.of(
                        "shop",
                        "shop/ConfigMap/web",
                        "shop/Deployment/web",
                        "shop/Gadget/one",
                        "shop/Job/seed",
                        "shop/Secret/login"),
                lost(Converged.to(kha, PLAIN)));
        assertFalse(exists(WEB));
        assertTrue(exists("/api/v1/namespaces/shop/persistentvolumeclaims/data"));

        var purging = Addons.none().purge("shop");
        var inside = Manifests.of("inside", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}}");
        says(
                kha.plan(PLAIN.with(c -> c.addons(purging.add(List.of(inside)))))
                        .errors(),
                "Namespace shop of the add-on shop holds objects");
        assertEquals(
                List.of(
                        "CustomResourceDefinition/gadgetry.shop.example",
                        "Namespace/shop",
                        "shop",
                        "shop/PersistentVolumeClaim/data"),
                lost(Converged.to(kha, PLAIN.with(c -> c.addons(purging)))));
        assertFalse(
                exists("/api/v1/namespaces/shop") || exists("/api/v1/namespaces/kube-system/configmaps/kha-manifests"));
    }

    @Test
    void aDefinitionKeepsItsTimeout_andIsRefusedWithoutServerSideApply() {
        var cluster = with(maps("a", "one").timeout(Duration.ofMinutes(20)));
        assertEquals(cluster, Definition.parse(Definition.toYaml(cluster)));
        says(
                assertThrows(InvalidClusterException.class, () -> cluster.with(c -> c.kubernetes("1.15.12"))),
                "from 1.16 on");
    }

    @Test
    void aDiagnosisLeavesOutATextWithSecrets(@TempDir Path folder) throws IOException {
        var file = kha.diagnose(with(Manifests.of("shop", SHOP)), folder.resolve("diagnosis.zip"))
                .file();
        try (var in = new ZipInputStream(Files.newInputStream(file))) {
            var all = "";
            while (in.getNextEntry() != null) {
                all += new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
            assertTrue(all.contains("The manifest has Secrets") && !all.contains("hunter"));
        }
    }

    @Tag("slow")
    @Test
    void aRestoreEndsWithWhatTheDefinitionHas_andTheNextPlanRemovesTheRest(@TempDir Path folder) {
        var backup = Backup.at(folder.resolve("backup"));
        var then = with(maps("a", "one")).with(c -> c.dns(d -> d.zone("corp.example", "10.1.0.2")));
        Converged.to(kha, then);
        kha.backup(then, backup);
        var now = with(maps("b", "two")).with(c -> c.dns(d -> d.replicas(3)));
        Converged.to(kha, now);

        kha.apply(kha.planRestore(now, backup)).orThrow();
        assertTrue(exists(MAPS + "one") && exists(MAPS + "two"));
        assertEquals(List.of("a", "default/ConfigMap/one"), lost(Converged.to(kha, now)));
        assertFalse(fleet.ask("GET", "/api/v1/namespaces/kube-system/configmaps/coredns", "", "")
                .body()
                .contains("corp"));
    }

    @Test
    void anObjectThatMovesStays_andDroppedOnesGoHoweverManyTheyAre() {
        var many = IntStream.range(0, 30).mapToObj(i -> "map-" + i).toArray(String[]::new);
        Converged.to(kha, with(maps("a", many), maps("b", "own")));
        var uid = Doc.parse(fleet.ask("GET", MAPS + "map-0", "", "").body()).text("metadata", "uid");
        fleet.ask("PATCH", MAPS + "map-1", "application/merge-patch+json", "{metadata: {annotations: null}}");

        assertEquals(
                30, lost(Converged.to(kha, with(maps("b", "map-0")))).size(), "a, 28 of its objects, and one of b");
        assertEquals(
                uid, Doc.parse(fleet.ask("GET", MAPS + "map-0", "", "").body()).text("metadata", "uid"));
        assertTrue(exists(MAPS + "map-1"), "it is no longer kha's");
        assertFalse(exists(MAPS + "own") || exists(MAPS + "map-29"));
        assertEquals(List.of("b", "default/ConfigMap/map-0"), lost(Converged.to(kha, PLAIN)));
    }

    @Test
    void aKindThatAnEarlierAddonIsToBringIsWaitedFor() {
        var cluster = with(
                maps("operator", "one"),
                Manifests.of("issuers", "{apiVersion: certs.example/v1, kind: ClusterIssuer, metadata: {name: own}}"));
        says(
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(cluster)))),
                "the API serves the kind ClusterIssuer of certs.example/v1");
        fleet.ask("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", "application/json", """
                {metadata: {name: clusterissuers.certs.example},
                 spec: {group: certs.example, scope: Cluster, names: {kind: ClusterIssuer, plural: clusterissuers}}}""");
        Converged.to(kha, cluster);
        assertTrue(exists("/apis/certs.example/v1/clusterissuers/own"));
    }

    @ParameterizedTest
    @CsvSource({"default, Namespaced, namespaces/default/issuers/own", "certs, Cluster, issuers/own"})
    void theScopeOfAKindIsLearnedDuringTheApply(String namespace, String scope, String path) {
        var cluster = with(
                maps("operator", "one"),
                Manifests.of("issuers", "{apiVersion: certs.example/v1, kind: Issuer, metadata: {name: own}}")
                        .namespace(namespace));
        var crd = """
                {metadata: {name: issuers.certs.example},
                 spec: {group: certs.example, scope: %s, names: {kind: Issuer, plural: issuers}}}""".formatted(scope);
        kha.apply(confirmed(kha.plan(cluster)), event -> {
                    if (event instanceof Event.Proven && event.step().equals("manifests/operator")) {
                        fleet.ask(
                                "POST",
                                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                                "application/json",
                                crd);
                    }
                })
                .orThrow();
        assertTrue(exists("/apis/certs.example/v1/" + path));
        Converged.check(kha, cluster);
        Converged.to(kha, PLAIN);
        assertFalse(exists("/apis/certs.example/v1/" + path));
    }

    @Test
    void whatAFailedApplyHasMadeIsRemovedToo() {
        fleet.failAt(
                point -> point.op() != null && point.op().describe().equals("apply ConfigMap two"),
                Fault.exit(1, "not taken"));
        says(
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(with(maps("a", "one", "two")))))),
                "not taken");
        assertEquals(List.of("a", "default/ConfigMap/one"), lost(Converged.to(kha, PLAIN)));
    }

    @Test
    void anAddonThatDoesNotServeHoldsUpTheNext_andVerifyNamesIt() {
        var nowhere = SHOP.replace(
                "spec: {containers: [{name: web", "spec: {nodeSelector: {no: node}, containers: [{name: web");
        var cluster = with(Manifests.of("shop", nowhere).timeout(Duration.ofSeconds(2)), maps("later", "later"));
        says(
                assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(cluster)))),
                "shop/Deployment/web: availableReplicas is 0 of 1; the pod web-");
        var findings = kha.verify(cluster).findings();
        says(findings, "the add-on shop is not ready: Deployment shop/web: availableReplicas is 0 of 1");
        says(findings, "ConfigMap later is absent");
        Converged.to(kha, with(Manifests.of("shop", SHOP), maps("later", "later")));
    }

    @Test
    void whatCannotBeInstalledIsRefused_andRemovesNothing() {
        Converged.to(kha, with(maps("a", "one")));
        var plan = kha.plan(with(
                Manifests.of("kinds", "{apiVersion: shop.example/v1, kind: Gadget, metadata: {name: one}}"),
                Manifests.of("a", "{apiVersion: v1, metadata: {name: one}}"),
                maps("paths", "../secrets/x"),
                Manifests.of("twice", "{apiVersion: v1, kind: Namespace, metadata: {name: kube-flannel}}")));
        says(plan.errors(), "the cluster has no kind Gadget of shop.example/v1");
        says(plan.errors(), "object 1 of the manifest has no kind");
        says(plan.errors(), "has a form that kha cannot use");
        says(plan.errors(), "the pod network already defines Namespace kube-flannel");
        assertEquals(List.of(), plan.destroys());
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aNewClusterFromBinariesGetsThemLast_andAnUpgradeDoesOnlyWhatTheDefinitionAsks() {
        var shop = with(Manifests.of("shop", SHOP));
        Converged.to(kha, with(Manifests.of("shop", SHOP), maps("dropped", "one")));
        fleet.forget();
        var upgrade = Converged.to(kha, shop.with(c -> c.kubernetes("1.35.2")));
        assertEquals(List.of("default/ConfigMap/one", "dropped"), lost(upgrade));
        assertFalse(fleet.log().toString().contains("apply Deployment shop/web"));

        var binaries = shop.with(c -> c.programs(Built.PROGRAMS).binaries(Binaries.units()));
        try (var other = Built.kha(SimulatedFleet.of(binaries))) {
            var ids = ids(Converged.to(other, binaries));
            assertEquals(
                    List.of("dns/spread", "manifests/shop", "manifests-ready/shop"),
                    ids.subList(ids.size() - 3, ids.size()));
        }
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlannedStep::id).toList();
    }
}
