package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Hardening;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Secret;
import io.kha.fixtures.TakesTurns;
import io.kha.internal.objects.Doc;
import io.kha.internal.releases.Release;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Namespaces, pod security, logins and waits of add-ons, in simulated clusters. */
class AddonSettingsTest extends WithSnapshots {
    private static final String LABEL = "pod-security.kubernetes.io/enforce";
    private static final String NAMESPACES = "/api/v1/namespaces/";
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n";

    private static String workload(String name, String spec) {
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: NAME}
                spec:
                  selector: {matchLabels: {app: NAME}}
                  template:
                    metadata: {labels: {app: NAME}}
                    spec: {SPEC, containers: [{name: app, image: "registry.example.org/app:1"}]}
                """.replace("NAME", name).replace("SPEC", spec);
    }

    private Chart chart(String name, String template) throws IOException {
        Files.createDirectories(folder.resolve(name + "/templates"));
        Files.writeString(folder.resolve(name + "/Chart.yaml"), "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
        Files.writeString(folder.resolve(name + "/templates/all.yaml"), template);
        return Chart.of(name, folder.resolve(name)).namespace(name);
    }

    private Cluster with(Addon... addons) throws IOException {
        var all = Addons.of(addons).helm(Files.writeString(folder.resolve("helm"), "#!/bin/sh\n"));
        return cluster.with(c -> c.addons(all));
    }

    private boolean has(String path) {
        return fleet.ask("GET", path, "", "").found();
    }

    private String level(String namespace) {
        return Doc.parse(fleet.ask("GET", NAMESPACES + namespace, "", "").body())
                .text("metadata", "labels", LABEL);
    }

    private void label(String namespace, String level) {
        var patch = "{metadata: {labels: {" + LABEL + ": " + level + "}}}";
        assertTrue(fleet.ask("PATCH", NAMESPACES + namespace, "application/merge-patch+json", patch)
                .found());
    }

    private static List<String> lost(Plan plan) {
        return plan.destroys().stream().map(Loss::name).toList();
    }

    @Test
    @TakesTurns
    void manifestsGoIntoTheirNamespaceWhichOnlyAPurgeDeletes() throws IOException {
        build("units");
        var web = Manifests.of("web", MAP + """
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: default}}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: c}}
                """);
        var shop = chart("shop", MAP.replace("name: a", "name: d"));
        Converged.to(kha, with(web, shop));
        assertEquals(List.of("default/ConfigMap/a"), lost(Converged.to(kha, with(web.namespace("shop"), shop))));
        assertTrue(has(NAMESPACES + "shop/configmaps/a") && exists("b") && !exists("a"));

        var alone = with(web.namespace("shop"));
        apply(kha.plan(alone.with(c -> c.addons(alone.addons().purge("shop")))));
        assertTrue(has(NAMESPACES + "shop/configmaps/a"));

        Converged.to(kha, with(web.namespace("web")));
        assertTrue(has(NAMESPACES + "web/configmaps/a"));
        Converged.to(kha, cluster);
        assertTrue(has(NAMESPACES + "web"));
        apply(kha.plan(cluster.with(c -> c.addons(Addons.none().purge("web")))));
        assertFalse(has(NAMESPACES + "web"));
    }

    @Test
    @TakesTurns
    void podsThatAreNotAwaitedAreOnlyWarnedOf() throws IOException {
        build("units");
        var nowhere = "nodeSelector: {gpu: large}";
        var wanted = with(
                chart("shop", workload("shop", nowhere)).wait(false),
                Manifests.of("web", workload("web", nowhere)).wait(false));
        apply(kha.plan(wanted));
        assertTrue(kha.plan(wanted).isUpToDate());
        assertEquals(
                List.of("addons/charts WARNING", "addons/manifests WARNING"),
                kha.verify(wanted).findings().stream()
                        .map(it -> it.check() + " " + it.severity())
                        .sorted()
                        .toList());
    }

    @Test
    @TakesTurns
    void aNamespaceGetsItsStandardAndGetsTheEarlierOneBack() throws IOException {
        build("units");
        label("default", "baseline");
        var shop = chart("shop", MAP);
        var web = Manifests.of("web", MAP).namespace("web");
        var plain = Manifests.of("plain", MAP);
        var labelled =
                with(shop.podSecurity("privileged"), web.podSecurity("restricted"), plain.podSecurity("privileged"));
        assertEquals(List.of(), lost(Converged.to(kha, labelled)));
        assertEquals("privileged restricted privileged", level("shop") + " " + level("web") + " " + level("default"));

        label("shop", "baseline");
        assertEquals(List.of("Namespace/shop"), lost(Converged.to(kha, labelled)));
        assertTrue(kha.plan(labelled.with(c ->
                        c.addons(a -> a.without(List.of("shop", "web", "plain")).keep("shop", "web", "plain"))))
                .isUpToDate());

        assertEquals(List.of(), lost(Converged.to(kha, with(shop, web, plain))));
        assertEquals(List.of("", "", "baseline"), List.of(level("shop"), level("web"), level("default")));
    }

    @Test
    @Tag("slow")
    @TakesTurns
    void aKubernetesThatKhaDoesNotKnowJudgesAChartsPodsItself() throws IOException {
        cluster = cluster.with(c -> c.kubernetes("1." + (Release.NEWEST + 1) + ".0"));
        start(SimulatedFleet.of(hosts));
        var tuned = workload("tuned", "securityContext: {sysctls: [{name: net.ipv4.tcp_next, value: \"1\"}]}");
        Converged.to(kha, with(chart("tuned", tuned).podSecurity("baseline")));
    }

    @Test
    @Tag("slow")
    @TakesTurns
    void hardeningStopsAChartBeforeHelmUntilItHasPodSecurity() throws IOException {
        cluster = cluster.with(c -> c.hardening(Hardening.cis()));
        start(SimulatedFleet.of(hosts));
        var speaker = chart("speaker", workload("speaker", "hostNetwork: true"));
        var plan = kha.plan(
                with(chart("shop", workload("shop", "hostNetwork: false")).podSecurity("baseline"), speaker));
        says("is enforced in the namespace speaker", plan.problems());
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(plan));
        says("speaker/Deployment/speaker violates baseline (hostNetwork)", failed);
        says("podSecurity", failed);
        assertEquals("baseline", level("shop"));
        assertFalse(has(NAMESPACES + "speaker"));
        says("violates baseline", kha.plan(with(speaker)).problems());

        var agent = Manifests.of("agent", workload("agent", "hostPID: true")).namespace("agent");
        says("in the namespace agent will be rejected", kha.plan(with(agent)).problems());
        var allowed = Converged.to(kha, with(speaker.podSecurity("privileged"), agent.podSecurity("privileged")));
        assertFalse(allowed.problems().toString().contains("pod security"), allowed.problems()::toString);
        says(
                "Deployment/speaker (hostNetwork)",
                kha.plan(with(speaker.podSecurity("baseline"))).problems());
    }

    @Test
    void theNetworksNamespaceIsLabelledBeforeHelmRuns() throws IOException {
        var network = chart("net", MAP).podSecurity("privileged");
        var wanted = with().with(c -> c.network(Cni.chart("10.244.0.0/16", network)));
        start(SimulatedFleet.of(hosts));
        var ids = kha.plan(wanted).steps().stream().map(PlannedStep::id).toList();
        assertTrue(
                ids.contains("addons/pod-security") && ids.indexOf("addons/pod-security") < ids.indexOf("chart/net"),
                ids::toString);
    }

    @Test
    void loginsReachHelmInFilesThatNoPlanShows() throws IOException {
        build("units");
        var password = Secret.of("correct-horse-battery");
        var wanted = with(
                        Chart.of("a", "https://charts.example.org", "a", "1.0.0")
                                .login("me", password),
                        Chart.of("b", "oci://registry.example.org/charts/b", "1.0.0"))
                .with(c -> c.images(i -> i.login("registry.example.org", "me", password)));
        var plan = Converged.to(kha, wanted);
        says("--repository-config=/run/kha/charts/logins.json", plan.toJson());
        says("--registry-config=/run/kha/charts/logins.json", plan.toJson());
        assertFalse((plan.toJson() + plan.diff()).contains("correct-horse"));
        assertEquals(List.of(), host(0).below("/run/kha/charts"));
    }
}
