package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.CloudProvider;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kha;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Connection;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Where it is hard to tell how the objects of add-ons differ: after removals by hand, failed revisions, and errors of the API. */
class AddonComparisonTest extends WithSnapshots {
    private static final String SPACE = "/api/v1/namespaces/default/";
    private static final String MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: '%s'}, data: {level: info, a: '%s'}}";

    private Chart shop;

    @BeforeEach
    void writeTheChart() throws IOException {
        write("shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
        write("shop/templates/map.yaml", MAP.formatted("{{ .Release.Name }}", "{{ .Values.a }}"));
        write("shop/templates/agent.yaml", """
                {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: '{{ .Release.Name }}'},
                 spec: {selector: {matchLabels: {app: '{{ .Release.Name }}'}},
                        template: {metadata: {labels: {app: '{{ .Release.Name }}'}},
                                   spec: {tolerations: [{operator: Exists}],
                                          containers: [{name: app, image: 'app:{{ .Values.a }}'}, {name: side, image: side}]}}}}
                """);
        write("helm", "#!/bin/sh\n");
        shop = Chart.of("shop", folder.resolve("shop")).values("a: x");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Cluster with(Addon... addons) {
        return cluster.with(c -> c.addons(Addons.of(addons).helm(folder.resolve("helm"))));
    }

    private void patch(String path, String body) {
        assertTrue(fleet.ask("PATCH", path + "?fieldManager=kubectl", "application/merge-patch+json", body)
                .found());
    }

    private void failSecondRevision(String release) {
        var record = SPACE + "secrets/sh.helm.release.v1." + release + ".v";
        patch(record + 1, "{metadata: {labels: {status: deployed}}}");
        patch(record + 2, "{metadata: {labels: {status: failed}}}");
    }

    @Test
    void aRemovalByHandIsALoss_alsoIfTheAddonChanges() {
        build("units");
        var wanted = with(shop, Manifests.of("map", MAP.formatted("map", "x")));
        apply(kha.plan(wanted));
        patch(SPACE + "configmaps/shop", "{data: {level: null}}");
        patch(SPACE + "configmaps/map", "{data: {level: null}}");
        assertEquals(2, kha.plan(wanted).destroys().size());

        var changed = with(shop.values("a: z"), Manifests.of("map", MAP.formatted("map", "z")));
        var plan = Converged.to(kha, changed);
        assertEquals(2, plan.destroys().size(), plan::diff);
        plan.destroys().forEach(loss -> says("the manual change of data.level is reverted", loss));
    }

    @Test
    void aRemovalIsStillKnownAfterAChangeOfValuesAlone_andTheMarksGoWithTheManifests() {
        build("units");
        Converged.to(kha, with(Manifests.of("map", MAP.formatted("map", "x"))));
        assertEquals(
                1,
                Converged.to(kha, with(Manifests.of("map", MAP.formatted("map", "y"))))
                        .changes());
        patch(SPACE + "configmaps/map", "{data: {level: null}}");
        var wider = with(Manifests.of("map", MAP.formatted("map", "y', b: 'new")));
        says(
                "the manual change of data.level is reverted",
                Converged.to(kha, wider).destroys());

        Converged.to(kha, cluster);
        assertEquals(
                404,
                fleet.ask("GET", "/api/v1/namespaces/kube-system/secrets/kha-fields", "", "")
                        .status());
    }

    @Test
    void aNewFieldIsNoLoss_whileAnotherNamespaceKeepsTheSameManifest() {
        build("units");
        var live = Manifests.of("live", MAP.formatted("map", "x"));
        apply(kha.plan(with(live, live.name("trial").namespace("trial"))));
        var wider = Manifests.of("trial", MAP.formatted("map", "x', b: 'new")).namespace("trial");
        assertEquals(List.of(), Converged.to(kha, with(live, wider)).destroys());
    }

    @Test
    void aPlanOfFormat2WithoutTheMarksIsRefused() throws IOException {
        build("units");
        var wanted = with(Manifests.of("map", MAP.formatted("map", "x")));
        var tree = (ObjectNode) new ObjectMapper().readTree(kha.plan(wanted).toJson());
        tree.put("format", 2).remove(List.of("revision", "updatesHistory", "highlights", "origin"));
        assertEquals(
                "addons/fields-noted",
                tree.withArray("steps").remove(1).path("id").asString());

        fleet.forget();
        var outcome = kha.apply(Plan.read(wanted, tree.toString()));
        assertTrue(outcome.toString().contains("does not show this step"), outcome::toString);
        assertEquals(List.of(), fleet.log());
    }

    @Test
    void anItemThatWasRemovedByHandIsALoss_andOneThatTheManifestAddsIsNone() {
        var web = """
                {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
                  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: app, image: 'app:1', env: [%s]}]}}}}
                """;
        var variables = "{name: A, value: a}, {name: B, value: b}";
        build("units");
        apply(kha.plan(with(Manifests.of("web", web.formatted("{name: A, value: a}")))));
        assertEquals(
                List.of(),
                Converged.to(kha, with(Manifests.of("web", web.formatted(variables))))
                        .destroys());

        patch(
                "/apis/apps/v1/namespaces/default/daemonsets/web",
                "{spec: {template: {spec: {containers: [{name: app, image: 'app:1', env: [{name: A, value: a}]}]}}}}");
        var next = web.formatted(variables).replace("app:1", "app:2");
        says(
                "manual change of spec.template.spec.containers[app].env[B] is",
                Converged.to(kha, with(Manifests.of("web", next))).destroys());
    }

    @Test
    void aRemovedFalseIsALossToo() {
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: map}, data: {debug: 'false', a: %s}}";
        build("units");
        apply(kha.plan(with(Manifests.of("map", map.formatted("x")))));
        patch(SPACE + "configmaps/map", "{data: {debug: null}}");
        says(
                "manual change of data.debug is",
                Converged.to(kha, with(Manifests.of("map", map.formatted("z")))).destroys());
    }

    @Test
    void aRemovalByHandAfterAFailedRevisionIsALoss() {
        build("units");
        apply(kha.plan(with(shop)));
        apply(kha.plan(with(shop.values("a: z"))));
        failSecondRevision("shop");
        patch(SPACE + "configmaps/shop", "{data: {level: null}}");
        patch(
                "/apis/apps/v1/namespaces/default/daemonsets/shop",
                "{spec: {template: {spec: {containers: [{name: app, image: 'app:z'}]}}}}");
        var losses = Converged.to(kha, with(shop)).destroys();
        says("manual change of data.level is", losses);
        says("containers[side]", losses);
    }

    @Tag("slow")
    @Test
    void aRestoreLeavesAFailedRevisionToTheNextPlan_whichRemovesWhatItHasMade() throws IOException {
        var cloud = CloudProvider.external()
                .controller(shop.name("cloud-controller-manager"))
                .providerId(hosts.get(0).name(), "sim://1")
                .providerId(hosts.get(5).name(), "sim://6");
        cluster = with(shop).with(c -> c.cloudProvider(cloud).network(Cni.chart("10.244.0.0/16", shop.name("cilium"))));
        start(SimulatedFleet.of(hosts));
        apply(kha.plan(cluster));
        var extra = write("shop/templates/extra.yaml", MAP.formatted("{{ .Release.Name }}-extra", "x"));
        apply(kha.plan(cluster));
        var releases = List.of("cloud-controller-manager", "cilium", "shop");
        releases.forEach(this::failSecondRevision);
        Files.delete(extra);
        var backup = newFile();
        kha.backup(cluster, backup);

        apply(kha.planRestore(cluster, backup));
        var losses = Converged.to(kha, cluster).destroys();
        for (var release : releases) {
            says("default/ConfigMap/" + release + "-extra", losses);
            assertFalse(exists(release + "-extra"), release);
        }
    }

    @Test
    @TakesTurns
    void aDryRunThatTheApiRefusesIsWarnedOf_andTheObjectStays() {
        build("units");
        var wanted = with(shop, Manifests.of("map", MAP.formatted("map", "x")));
        apply(kha.plan(wanted));
        patch(SPACE + "configmaps/shop", "{data: {level: debug}}");
        patch(SPACE + "configmaps/map", "{data: {level: debug}}");
        refuse("dryRun=All");
        var plan = kha.plan(wanted);
        var report = kha.verify(wanted);
        assertTrue(plan.isEmpty() && plan.errors().isEmpty() && report.healthy(), () -> plan.diff() + report);
        for (var object : List.of("default/ConfigMap/shop", "ConfigMap map")) {
            says(object + " may differ, but the API answers a dry run with HTTP 403", plan.problems());
            says(object + " may differ, but the API answers a dry run with HTTP 403", report.findings());
        }
    }

    @Test
    void objectsThatCannotBeReadAreWarnedOf_andHideNoOtherFinding() {
        build("units");
        apply(kha.plan(with(shop)));
        refuse("/configmaps/shop");
        var plan = kha.plan(with(shop));
        assertTrue(plan.isEmpty() && plan.errors().isEmpty(), plan::diff);
        says("its objects are not compared", plan.problems());
        var findings = kha.verify(with(shop, shop.name("next"))).findings();
        says("the chart shop: its objects are not compared", findings);
        says("the chart next: the release is not installed", findings);
    }

    @Test
    void aPlanWithNothingToDoParsesARecordOnce_andNoSchema() throws IOException {
        var field = "\n          field%d:\n            type: string";
        var fields = IntStream.range(0, 10_000).mapToObj(field::formatted).collect(Collectors.joining());
        build("units");
        apply(kha.plan(with(shop)));
        long without = bytesOfAnEmptyPlan();
        var file = write("shop/templates/crd.yaml", """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: things.example.org}
                spec:
                  group: example.org
                  scope: Namespaced
                  names: {kind: Thing, plural: things}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema:
                      openAPIV3Schema:
                        type: object
                        properties:""" + fields);
        apply(kha.plan(with(shop)));
        var crd = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.example.org";
        // The simulated Helm leaves no managedFields.
        assertTrue(
                fleet.ask("PATCH", crd + "?fieldManager=helm", "application/apply-patch+yaml", Files.readString(file))
                        .found());
        long copies = (bytesOfAnEmptyPlan() - without) / fields.length();
        assertTrue(copies < 50, "the plan allocates " + copies + " times the size of the schema");

        patch(
                crd,
                "{spec: {versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}");
        says(
                "the manual change of spec.versions is reverted",
                kha.plan(with(shop)).destroys());
    }

    private long bytesOfAnEmptyPlan() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (var apart = Kha.over(fleet)) { // the simulated API works on other threads
            long before = threads.getCurrentThreadAllocatedBytes();
            assertTrue(apart.plan(with(shop)).isEmpty());
            return threads.getCurrentThreadAllocatedBytes() - before;
        }
    }

    /** From now on the API forbids the reads whose paths have these words. */
    private void refuse(String words) {
        kha.close();
        kha = Kha.over(refusing(Transport.class, fleet, words), o -> o.executor(Runnable::run));
    }

    private static <T> T refusing(Class<T> type, T real, String words) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, call, with) -> {
            var result = call.invoke(real, with);
            if (result instanceof Reply reply) {
                var answers = new HashMap<>(reply.answers());
                answers.replaceAll((read, answer) ->
                        read instanceof Read.Api api && api.path().contains(words) ? new ApiAnswer(403, "{}") : answer);
                return new Reply(reply.results(), answers);
            }
            return result instanceof Optional<?> some && some.orElse(null) instanceof Connection api
                    ? Optional.of(refusing(Connection.class, api, words))
                    : result;
        }));
    }
}
