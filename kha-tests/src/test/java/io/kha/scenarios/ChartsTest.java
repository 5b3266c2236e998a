package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Absent;
import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Definition;
import io.kha.KhaException;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Secret;
import io.kha.fixtures.SlowAfterFirstCase;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.testing.Fault;
import io.kha.testing.SimulatedFleet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Helm charts in simulated clusters. */
class ChartsTest extends WithSnapshots {
    private static final String PASSWORD = "correct-horse-battery";
    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/shop/deployments/shop";
    private static final String RECORD = "/api/v1/namespaces/shop/secrets/sh.helm.release.v1.shop.v";
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";
    private static final String CLAIM = "/api/v1/namespaces/shop/persistentvolumeclaims/data";
    private static final String HELM = "/usr/local/lib/kha/helm";
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: KIND
            metadata: {name: "{{ .Release.Name }}"}
            spec:
              replicas: {{ .Values.replicas }}
              selector: {matchLabels: {app: "{{ .Release.Name }}"}}
              template:
                metadata: {labels: {app: "{{ .Release.Name }}"}}
                spec:
                  nodeSelector: { {{ .Values.nodes }} }
                  tolerations: [{operator: Exists}]
                  containers: [{name: app, image: "registry.example.org/app:1", args: ["{{ .Values.argument }}"]}]
            """;

    private Chart shop;
    private Addons helm;

    @BeforeEach
    void writeTheChart() throws IOException {
        write("shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
        write("shop/values.yaml", "replicas: 1");
        write("shop/crds/carts.yaml", definition("carts"));
        write("shop/templates/orders.yaml", definition("orders"));
        write("shop/templates/app.yaml", WORKLOAD.replace("KIND", "Deployment"));
        write("shop/templates/data.yaml", "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}}");
        write("shop/templates/hook.yaml", """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: hook, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}
                """);
        helm = Addons.none().helm(write("helm", "#!/bin/sh\n"));
        shop = Chart.of("shop", folder.resolve("shop"))
                .namespace("shop")
                .values(Map.of("replicas", 2))
                .secretValue("db.login", Secret.of(PASSWORD));
    }

    private static String definition(String plural) {
        return "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: " + plural
                + ".example.org}}";
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Cluster with(Addon... addons) {
        return cluster.with(c -> c.addons(helm.add(List.of(addons))));
    }

    private boolean has(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private void label(int revision, String labels) {
        assertTrue(fleet.ask(
                        "PATCH",
                        RECORD + revision,
                        "application/merge-patch+json",
                        "{metadata: {labels: " + labels + "}}")
                .found());
    }

    /** Adds a text to the objects in Helm's record of the first revision. */
    private void addToRecord(String text) throws IOException {
        var stored = Doc.parse(fleet.ask("GET", RECORD + 1, "", "").body()).text("data", "release");
        var packed = Base64.getDecoder().decode(Base64.getDecoder().decode(stored));
        var json = new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes();
        var release = Doc.parse(new String(json, StandardCharsets.UTF_8));
        release.edit().put("manifest", release.text("manifest") + text);
        var changed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(changed)) {
            out.write(release.node().toString().getBytes(StandardCharsets.UTF_8));
        }
        var encoded = Base64.getEncoder().encodeToString(Base64.getEncoder().encode(changed.toByteArray()));
        fleet.ask("PATCH", RECORD + 1, "application/merge-patch+json", "{data: {release: '" + encoded + "'}}");
    }

    private void showsNoSecret(Plan plan) {
        var shown = plan.diff() + plan.toJson() + fleet.log();
        assertFalse(shown.contains(PASSWORD), shown);
    }

    @Test
    void aDocumentThatCannotBeReadIsNamedWhereDataCouldBeDeleted() throws IOException {
        build("units");
        apply(kha.plan(with(shop)));
        addToRecord("---\n# Source: shop/templates/odd.yaml\nkind: [\n");
        var named = "shop/templates/odd.yaml of the release shop is not YAML: line ";

        assertTrue(kha.plan(with(shop)).isUpToDate());
        says(named, kha.plan(with(shop.values("replicas: 3"))).diff());
        says(named, kha.plan(with(shop.values("replicas: 3"))).destroys());
        var dropped = kha.plan(with());
        says(named, dropped.problems().toString());
        assertThrows(KhaException.class, () -> apply(dropped));
        assertTrue(has(CLAIM) && has(DEPLOYMENT));
    }

    @SlowAfterFirstCase
    @ParameterizedTest
    @ValueSource(strings = {"init", "units", "binaries"})
    @TakesTurns
    void aChartIsInstalledChangedAndUninstalledWithoutItsData(String layout) {
        build(layout);
        int executions = kha.plan(cluster).executions();
        showsNoSecret(Converged.to(kha, with(shop)));
        says("\"readyReplicas\":2", fleet.ask("GET", DEPLOYMENT, "", "").body());
        assertEquals(executions, kha.plan(with(shop)).executions());
        assertFalse(host(0).file("/run/kha/charts").exists());
        assertFalse(host(5).file("/usr/bin/helm").exists());

        var changed = with(Chart.of("shop", folder.resolve("shop"))
                .namespace("shop")
                .values("replicas: 3\ndb: {login: none}")
                .secretValue("token", Secret.of(PASSWORD)));
        says("the chart shop: values change", kha.verify(changed).findings());
        var plan = Converged.to(kha, changed);
        says("db.login: (hidden) -> (hidden);  replicas: 2 -> 3;  token: (not set) -> (hidden)", plan.steps());
        showsNoSecret(plan);

        plan = Converged.to(kha, cluster);
        assertEquals(
                List.of("shop", "shop/Deployment/shop"),
                plan.destroys().stream().map(Loss::name).toList());
        showsNoSecret(plan);
        assertFalse(has(DEPLOYMENT) || has(RECORD + 2) || host(0).file(HELM).exists());
        assertTrue(has(CLAIM) && has(DEFINITIONS + "carts.example.org") && has(DEFINITIONS + "orders.example.org"));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void anInstallationAndAPurgeGoOnAfterFailures() {
        build("units");
        Converged.stumbling(kha, fleet, kha.plan(with(shop)), () -> {});
        Converged.check(kha, with(shop));
        var purged = cluster.with(c -> c.addons(Addons.none().purge("shop")));
        var plan = kha.plan(purged);
        assertEquals(
                List.of(
                        "shop",
                        "shop/Deployment/shop",
                        "shop/PersistentVolumeClaim/data",
                        "CustomResourceDefinition/orders.example.org",
                        "CustomResourceDefinition/carts.example.org",
                        "Namespace/shop"),
                plan.destroys().stream().map(Loss::name).toList());
        Converged.stumbling(kha, fleet, plan, () -> {});
        Converged.check(kha, purged);
        assertFalse(has(CLAIM) || has(DEFINITIONS + "carts.example.org") || has("/api/v1/namespaces/shop"));
    }

    @Tag("slow")
    @Test
    void anApplyMendsWhatAKilledHelmOrAUserHasLeft() throws IOException {
        build("units");
        apply(kha.plan(with(shop)));
        label(1, "{status: pending-install}");
        fleet.ask("POST", "/api/v1/namespaces/shop/configmaps", "application/json", "{metadata: {name: hook}}");
        assertFalse(kha.verify(with(shop)).healthy());
        says(
                "revision 1 has the status pending-install",
                Converged.to(kha, with(shop)).diff());
        assertFalse(has(RECORD + 2) || has("/api/v1/namespaces/shop/configmaps/hook"));

        fleet.ask("DELETE", DEPLOYMENT, "", "");
        says("shop/Deployment/shop is missing", kha.verify(with(shop)).findings());
        Files.delete(folder.resolve("shop/templates/data.yaml"));
        says("the chart changes from shop 1.0.0", Converged.to(kha, with(shop)).diff());
        assertTrue(has(DEPLOYMENT) && has(CLAIM));
    }

    private void patch(String manager, String path, String body) {
        assertTrue(fleet.ask("PATCH", path + "?fieldManager=" + manager, "application/merge-patch+json", body)
                .found());
    }

    @Test
    @TakesTurns
    void changesByHandAreTakenBackAsALoss_andThoseOfControllersAreNone() throws IOException {
        build("units");
        var map = "/api/v1/namespaces/default/configmaps/map";
        var manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}, data: {level: info, a: %s}}";
        var wanted = with(shop, Manifests.of("map", manifest.formatted("x")));
        apply(kha.plan(wanted));
        patch("autoscaler", DEPLOYMENT, "{spec: {replicas: 3}}");
        patch("operator", map, "{data: {level: warn}}");
        assertTrue(kha.plan(wanted).isUpToDate());

        patch("kubectl", DEPLOYMENT, "{spec: {replicas: 1}}");
        patch("kubectl-edit", map, "{data: {level: debug}}");
        fleet.ask("DELETE", CLAIM, "", "");
        var findings = kha.verify(wanted).findings();
        says("shop/Deployment/shop was changed by hand in spec.replicas", findings);
        says("shop/PersistentVolumeClaim/data is missing", findings);
        says("ConfigMap map was changed by hand in data.level", findings);
        var changed = with(shop.values("{replicas: 2, argument: a}"), Manifests.of("map", manifest.formatted("z")));
        for (var each : List.of(changed, wanted)) {
            assertEquals(
                    List.of("shop/Deployment/shop", "default/ConfigMap/map"),
                    kha.plan(each).destroys().stream().map(Loss::name).toList());
        }
        var template = folder.resolve("shop/templates/app.yaml");
        Files.move(template, folder.resolve("app.yaml"));
        says("did not list: shop/Deployment/shop", kha.apply(confirmed(kha.plan(wanted))));
        Files.move(folder.resolve("app.yaml"), template);
        showsNoSecret(Converged.to(kha, wanted));
        says("\"level\":\"info\"", fleet.ask("GET", map, "", "").body());
        assertTrue(has(CLAIM) && !has(RECORD + 2), "Helm has not run");
    }

    @Test
    void aRevertRemovesWhatTheFailedRevisionHasMade() throws IOException {
        build("units");
        apply(kha.plan(with(shop)));
        var extra = write("shop/templates/extra.yaml", "{apiVersion: v1, kind: Service, metadata: {name: extra}}");
        apply(kha.plan(with(shop)));
        label(1, "{status: deployed}");
        label(2, "{status: failed}");
        Files.delete(extra);
        says("shop/Service/extra", Converged.to(kha, with(shop)).destroys());
        assertFalse(has("/api/v1/namespaces/shop/services/extra"));
    }

    @Tag("slow")
    @Test
    void chartsAndManifestsComeInTheDefinitionsOrderAndGoTogether() {
        build("units");
        var before = Manifests.of("space", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        var after = Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map, namespace: shop}}");
        Converged.to(kha, with(before, shop, after));
        var log = fleet.log().toString();
        assertTrue(log.matches("(?s).*Namespace shop.*helm upgrade.*ConfigMap shop/map.*"), log);
        Converged.to(kha, cluster);
        assertFalse(has(DEPLOYMENT) || has("/api/v1/namespaces/shop/configmaps/map"));
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aRenamedChartGetsTheDataOfItsFormerRelease_andAnUpgradeUninstallsADroppedOne() throws IOException {
        var volume = "/api/v1/persistentvolumes/disk";
        write("shop/templates/disk.yaml", "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}}");
        build("units");
        apply(kha.plan(with(shop.values("db: {password: former-one}"))));
        var changed = with(shop.values("db: {password: latter-one}"));
        says("values change: db.password", kha.verify(changed).findings());
        says("db.password: (hidden) -> (hidden)", kha.plan(changed).diff());
        assertFalse(kha.plan(changed).toJson().matches("(?s).*(former|latter)-one.*"));

        Converged.to(kha, with(shop.name("store")));
        assertFalse(has(DEPLOYMENT));

        var upgrade = Converged.to(kha, cluster.with(c -> c.kubernetes("1.36.2")));
        assertEquals(
                List.of("store", "shop/Deployment/store"),
                upgrade.destroys().stream().map(Loss::name).toList());
        assertTrue(has(CLAIM) && has(volume) && has(DEFINITIONS + "orders.example.org"));
    }

    @Tag("slow")
    @Test
    void aPurgedNamespaceTakesNoOtherReleaseWithIt() throws IOException {
        write("db/Chart.yaml", "{apiVersion: v2, name: db, version: 1.0.0}");
        write(
                "db/templates/role.yaml",
                "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: db}}");
        build("units");
        apply(kha.plan(with(
                Manifests.of("spaces", "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}"),
                shop,
                Chart.of("store-db", folder.resolve("db")).namespace("shop"))));
        says(
                "Namespace shop of the add-on spaces contains the Helm release shop",
                kha.plan(cluster.with(c -> c.addons(helm.purge("spaces")))).errors());
        var one = kha.plan(cluster.with(c -> c.addons(helm.purge("shop"))));
        assertFalse(one.destroys().toString().contains("Namespace/shop"), one::diff);

        Converged.to(kha, cluster.with(c -> c.addons(helm.purge("shop", "store-db"))));
        assertFalse(has("/api/v1/namespaces/shop") || has("/apis/rbac.authorization.k8s.io/v1/clusterroles/db"));
    }

    @Test
    void anAdoptedDefinitionKeepsTheAddonsAndHasTheSettingsOfTheDns() {
        build("stacked");
        var map = Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}");
        var given = with(shop, map)
                .with(c -> c.dns(d -> d.replicas(3)
                        .limits(Map.of("memory", "300Mi"))
                        .upstream("10.0.0.2", "10.0.0.3:5353")
                        .zone("corp.example", "10.1.0.2")));
        apply(kha.plan(given));
        Built.withoutHistory(fleet);
        var found = kha.adopt(hosts.getFirst());
        var plan = kha.plan(Definition.parse(Definition.toYaml(found)));
        // The timer labels snapshots with the network, which adoption cannot read back.
        assertEquals(
                List.of("timer/set"),
                plan.steps().stream().map(step -> step.id()).toList(),
                plan::diff);
        assertEquals(given.dns(), found.dns());
        says("neither changes nor removes them: map, shop", found.warnings());

        var dropping = found.with(c -> c.addons(Addons.none().keep("map", "shpo")));
        says("no add-on shpo; it has map, shop", kha.plan(dropping).problems());
        assertEquals(
                List.of("shop", "shop/Deployment/shop"),
                kha.plan(dropping).destroys().stream().map(Loss::name).toList());
        plan = kha.plan(found.with(c -> c.addons(helm.add(List.of(shop)).keep("map"))));
        assertTrue(plan.steps().stream().allMatch(step -> step.id().equals("timer/set")), plan::diff);
        assertEquals(List.of(), plan.errors());
    }

    @Tag("slow")
    @Test
    void aNameThatPurgesNothingIsWarnedOf() {
        build("units");
        apply(kha.plan(with(shop, Manifests.of("map", "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}}"))));
        says(
                "the cluster has no add-on shpo; it has map, shop",
                kha.plan(cluster.with(c -> c.addons(helm.purge("shpo")))).problems());
        assertEquals(
                cluster.warnings(),
                kha.plan(cluster.with(c -> c.addons(helm.purge("shop", "map")))).problems());
    }

    @Tag("slow")
    @Test
    void aDefinitionOfAKindThatAnotherAddonUsesIsNotPurged() throws IOException {
        var kind = """
                {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %2$s.example.org},
                 spec: {group: example.org, scope: Namespaced, names: {kind: %1$s, plural: %2$s}, versions: [{name: v1, served: true}]}}
                """;
        var object = "{apiVersion: example.org/v1, kind: %s, metadata: {name: one, namespace: default}}";
        write("shop/crds/carts.yaml", kind.formatted("Cart", "carts"));
        write("user/Chart.yaml", "{apiVersion: v2, name: user, version: 1.0.0}");
        write("user/templates/cart.yaml", object.formatted("Cart").replace("one", "two"));
        write("user/templates/gadget.yaml", object.formatted("Gadget"));
        var kinds = Manifests.of("kinds", kind.formatted("Gadget", "gadgets"));
        var cart = Manifests.of("cart", object.formatted("Cart"));
        var user = Chart.of("user", folder.resolve("user"));
        build("units");
        apply(kha.plan(with(shop, kinds)));
        apply(kha.plan(with(shop, kinds, cart, user)));
        var purging = cluster.with(c -> c.addons(helm.add(List.of(cart, user)).purge("shop", "kinds")));
        var errors = kha.plan(purging).errors();
        says("carts.example.org of shop is used by cart, user", errors);
        says("gadgets.example.org of kinds is used by user", errors);
        assertFalse(errors.toString().contains("orders"), errors::toString);
        says(
                "carts.example.org of shop is used by cart, user",
                kha.plan(cluster.with(
                                c -> c.addons(helm.keep("cart", "user", "kinds").purge("shop"))))
                        .errors());
        assertEquals(
                List.of(),
                kha.plan(cluster.with(c -> c.addons(helm.purge("shop", "kinds"))))
                        .errors());
    }

    @Test
    void noPodIsWaitedForWhileAHostIsAcceptedAsAbsent() {
        build("units");
        fleet.crash(host(5));
        var stuck = with(shop.values(Map.of("nodes", "kubernetes.io/hostname: " + hosts.get(5)))
                .timeout(Duration.ofSeconds(3)));
        fleet.advance(Duration.ofMinutes(2));
        apply(kha.plan(stuck, Absent.hosts(hosts.get(5).name())));
        assertTrue(has(DEPLOYMENT));
        var again = kha.plan(stuck, Absent.hosts(hosts.get(5).name()));
        assertTrue(again.isUpToDate(), again::diff);
    }

    @Test
    void aPasswordAmongThePlainValuesReachesHelmAndIsShownNowhere() {
        build("units");
        var values =
                "{db: {password: %1$s-1, port: 1}, env: [{name: API_TOKEN, value: %1$s-2}], users: [{apiKey: %1$s-3}]}";
        var first = with(shop.values(values.formatted(PASSWORD)));
        fleet.failAt(
                point -> point.op() != null && point.op().describe().contains("helm upgrade"),
                Fault.exit(1, "invalid value " + PASSWORD + "-2"));
        var events = new ArrayList<Object>();
        events.add(assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(first), events::add)));
        assertFalse(events.toString().contains(PASSWORD), events::toString);
        says("invalid value", events);
        var plan = Converged.to(kha, first);
        showsNoSecret(plan);
        says("db.port: 1", plan.diff());

        var changed = with(shop.values(values.formatted("other-" + PASSWORD)));
        plan = kha.plan(changed);
        showsNoSecret(plan);
        says(
                "db.password: (hidden) -> (hidden);  env[0].value: (hidden) -> (hidden);  users[0].apiKey: (hidden)",
                plan.steps());
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void aSavedPurgeGoesOnAfterAFailureAtAnyOperation() throws IOException {
        write("db/Chart.yaml", "{apiVersion: v2, name: db, version: 1.0.0}");
        write(
                "db/templates/set.yaml",
                WORKLOAD.replace("KIND", "StatefulSet")
                        + "  volumeClaimTemplates: [{metadata: {name: disk}, spec: {}}]\n");
        build("units");
        var db = Chart.of("store-db", folder.resolve("db")).namespace("shop").values("replicas: 1");
        var maps =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}";
        apply(kha.plan(with(shop, Manifests.of("maps", maps), db)));
        var claims = "/api/v1/namespaces/shop/persistentvolumeclaims";
        assertTrue(has(claims + "/disk-store-db-0"));
        var purged = cluster.with(c -> c.addons(Addons.none().purge("store-db")));
        Converged.stumblingEverywhere(kha, fleet, kha.plan(purged), _ -> true);
        Converged.check(kha, purged);
        assertTrue(has(CLAIM));
        assertFalse(has(claims + "/disk-store-db-0") || has(RECORD + 1) || exists("b"));
    }

    @Tag("slow")
    @Test
    void aReleaseThatIsNotKhasIsLeftAloneUnlessAsked() {
        build("units");
        apply(kha.plan(with(shop)));
        label(1, "{io.kha/chart: null}");
        assertTrue(kha.plan(with()).isUpToDate());
        says("(shop 1.0.0) was not installed by kha", kha.plan(with(shop)).errors());
        says(
                "the release is taken over",
                Converged.to(kha, with(shop.takeOver(true))).diff());
    }

    @Test
    void aChartThatDoesNotServeSaysWhyAndHoldsUpTheNext() {
        build("units");
        var stuck = shop.values(Map.of("nodes", "disk: none")).timeout(Duration.ofSeconds(3));
        var both = with(stuck, Chart.of("next", "https://charts.example.org", "next", "1.2.3"));
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(kha.plan(both)));
        says("shop/Deployment/shop: availableReplicas is 0 of 2; the pod", failed);
        says("is not scheduled", failed);
        var findings = kha.verify(both).findings();
        says("the chart shop: shop/Deployment/shop", findings);
        says("the chart next: the release is not installed", findings);
    }

    @Tag("slow")
    @Test
    @TakesTurns
    void theNetworkAndACloudsControllerAreChartsAlsoInARestore() throws IOException {
        write("agent/Chart.yaml", "{apiVersion: v2, name: agent, version: 1.0.0}");
        write("agent/templates/app.yaml", WORKLOAD.replace("KIND", "DaemonSet"));
        var agent = Chart.of("cilium", folder.resolve("agent")).namespace("kube-system");
        var cloud = CloudProvider.external()
                .controller(agent.name("cloud-controller-manager"))
                .providerId(hosts.get(0).name(), "sim://1")
                .providerId(hosts.get(5).name(), "sim://6");
        cluster = cluster.with(c -> c.cloudProvider(cloud)
                .addons(helm)
                .network(Cni.chart(
                        "10.244.0.0/16",
                        agent.values(Map.of("argument", "{endpointHost}:{endpointPort} {podSubnet}")))));
        start(SimulatedFleet.of(hosts));
        var steps = Converged.to(kha, with(shop)).steps().stream()
                .map(PlannedStep::id)
                .filter(id -> id.matches("chart.*|nodes/ready|dns/ready"))
                .collect(Collectors.joining(" "));
        assertEquals(
                "charts/helm chart/cloud-controller-manager chart/cilium nodes/ready dns/ready"
                        + " chart-ready/cloud-controller-manager chart-ready/cilium chart/shop chart-ready/shop",
                steps);
        says(
                "10.0.0.80:8443 10.244.0.0/16",
                fleet.ask("GET", "/apis/apps/v1/namespaces/kube-system/daemonsets/cilium", "", "")
                        .body());
        var resized = with(shop)
                .with(c -> c.network(Cni.chart("10.244.0.0/16", agent.values("size: 2Gi")))
                        .cloudProvider(cloud.controller(
                                agent.name("cloud-controller-manager").values("size: 3Gi"))));
        var summary = kha.plan(resized).summary();
        says("chart cilium values size: (not set) -> 2Gi", summary);
        says("chart cloud-controller-manager values size: (not set) -> 3Gi", summary);

        Built.withoutHistory(fleet);
        assertEquals(
                List.of("cilium", "cloud-controller-manager", "shop"),
                kha.adopt(hosts.get(0)).addons().kept());

        var backup = newFile();
        kha.backup(with(shop), backup);
        var later = with(shop.values(Map.of("replicas", 3)));
        apply(kha.plan(later));
        apply(kha.planRestore(later, backup));
        Converged.check(kha, later);
    }
}
