package io.kha.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kha.Addon;
import io.kha.Addons;
import io.kha.Chart;
import io.kha.Manifests;
import io.kha.Plan;
import io.kha.fixtures.TakesTurns;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What stays of a removed add-on. */
class AddonLeftoversTest extends WithSnapshots {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: note, namespace: notes}}\n";

    private Chart chart() throws IOException {
        Files.createDirectories(folder.resolve("note/templates"));
        Files.writeString(folder.resolve("note/Chart.yaml"), "{apiVersion: v2, name: note, version: 1.0.0}");
        Files.writeString(folder.resolve("note/templates/map.yaml"), MAP);
        return Chart.of("note", folder.resolve("note")).namespace("notes");
    }

    private Plan plan(Addon addon) {
        return kha.plan(cluster.with(c -> c.addons(Addons.of(addon))));
    }

    @Test
    @TakesTurns
    void aPlanNamesATerminatingNamespaceWithItsCause() throws IOException {
        build("init");
        var namespace = "{metadata: {name: notes}, status: {phase: Terminating, conditions:"
                + " [{status: 'False', message: All parsed}, {status: 'True', message: Discovery failed}]}}";
        assertEquals(
                201,
                fleet.ask("POST", "/api/v1/namespaces", "application/json", namespace)
                        .status());
        for (var addon : List.of(chart(), Manifests.of("note", MAP))) {
            says(
                    "notes is Terminating, and the apply fails unless it is gone before the add-on is installed. Discovery failed",
                    plan(addon).problems());
        }
        assertFalse(plan(chart().namespace("other")).problems().toString().contains("Terminating"));
    }

    @Test
    void aPlanSaysThatHelmMayLeaveAnObjectWithoutItsAnnotations() throws IOException {
        build("init");
        apply(plan(chart()));
        assertFalse(kha.plan(cluster).destroys().toString().contains("may leave"));
        fleet.ask(
                "PATCH",
                "/api/v1/namespaces/notes/configmaps/note",
                "application/merge-patch+json",
                "{metadata: {annotations: null}}");
        says("may leave it", kha.plan(cluster).destroys());
    }
}
