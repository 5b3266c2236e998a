package io.kha.scenarios;

import static io.kha.fixtures.Plans.confirmed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Event;
import io.kha.Manifests;
import io.kha.Outcome;
import io.kha.internal.simulation.kubernetes.Controllers;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Add-ons whose pods do not start. */
class FailingAddonsTest extends WithSnapshots {
    private static final String CRASH = "CrashLoopBackOff: the container app ended with exit status 1";
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: shop}
            spec:
              selector: {matchLabels: {app: shop}}
              template:
                metadata: {labels: {app: shop}}
                spec: {containers: [{name: app, image: "registry.example.org/shop:TAG"}]}
            """;

    private final List<Event> events = new ArrayList<>();
    private Duration waited = Duration.ZERO;

    private Chart chart(String tag) throws IOException {
        var templates = Files.createDirectories(folder.resolve("shop/templates"));
        Files.writeString(templates.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(templates.resolve("app.yaml"), WORKLOAD.replace("TAG", "{{ .Values.image.tag }}"));
        return Chart.of("shop", templates.getParent()).values(Map.of("image", Map.of("tag", tag)));
    }

    private Cluster with(Addon addon) throws IOException {
        var helm = Files.writeString(folder.resolve("helm"), "#!/bin/sh\n");
        return cluster.with(c -> c.addons(Addons.none().helm(helm).add(List.of(addon))));
    }

    private Outcome.Failed fails(Cluster defined) {
        var failed = assertInstanceOf(Outcome.Failed.class, kha.apply(confirmed(kha.plan(defined)), events::add));
        events.forEach(event -> {
            if (event instanceof Event.Ended ended && ended.exit() != 0) {
                waited = ended.took();
            }
        });
        return failed;
    }

    private void failsSoon(Cluster defined, String reason) {
        says(reason, fails(defined));
        assertTrue(waited.toSeconds() >= 50 && waited.toSeconds() <= 60, waited::toString);
        says(reason, events.stream().filter(Event.Waiting.class::isInstance).toList());
    }

    @Test
    void aChartThatCrashesFailsWithinAMinute_andAnotherImageMendsIt() throws IOException {
        build("units");
        fleet.crashing(image -> image.endsWith(":1.0.0"));
        failsSoon(with(chart("1.0.0")), CRASH);
        says(CRASH, kha.verify(with(chart("1.0.0"))).findings());
        Converged.to(kha, with(chart("1.0.1")));
    }

    @Test
    void thePlanAfterAnUnfinishedInstallationNamesTheChangedValue() throws IOException {
        build("units");
        fleet.crashing(image -> image.endsWith(":1.0.0"));
        fails(with(chart("1.0.0")));
        var plan = kha.plan(with(chart("1.0.1")));
        says("chart shop values image.tag: 1.0.0 -> 1.0.1", plan.summary());
        var edit = plan.highlights().stream()
                .filter(it -> it.subject().equals("addons.install.shop.values.image.tag"))
                .map(it -> List.of(it.before(), it.after()));
        assertEquals(List.of(List.of("1.0.0", "1.0.1")), edit.toList());
    }

    @Test
    void soDoesAManifestWhoseImageIsMissing() throws IOException {
        build("units");
        fleet.registry(image -> !image.endsWith(":TAG"));
        var defined = with(Manifests.of("shop", WORKLOAD));
        failsSoon(defined, "ImagePullBackOff: Back-off pulling image \"registry.example.org/shop:TAG\"");
        says("ImagePullBackOff", kha.verify(defined).findings());
        fleet.registry(_ -> true);
        assertTrue(
                kha.plan(defined).steps().stream().noneMatch(step -> step.id().contains("shop")));
    }

    @Test
    void soDoesANetworkThatKeepsTheNodesFromBeingReady() {
        cluster =
                cluster.with(c -> c.network(Cni.manifest("10.244.0.0/16", Controllers.agent("kube-system", "cilium"))));
        start(SimulatedFleet.of(hosts));
        fleet.crashing("cilium"::equals);
        var reason = "CrashLoopBackOff: the container agent ended with exit status 1";
        says("the container agent failed with exit status 1", fails(cluster));
        assertTrue(waited.toSeconds() <= 60, waited::toString);
        says(reason, events);
        says(reason, kha.verify(cluster).findings());
    }

    @Test
    void aLongerTimeoutIsWaitedInFull() throws IOException {
        build("units");
        fleet.crashing(image -> image.endsWith(":1.0.0"));
        says(CRASH, fails(with(chart("1.0.0").timeout(Duration.ofMinutes(11)))));
        assertEquals(Duration.ofMinutes(11), waited);
    }
}
