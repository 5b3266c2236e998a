package io.kha.scenarios.mistakes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kha.Host;
import io.kha.Kha;
import io.kha.testing.SimulatedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A cluster where walks begin, and the jobs that have made it: a build, and three releases of the user's applications. */
record Start(SimulatedFleet fleet, List<Job> jobs) {
    /** A checkout with the plan that was saved for it. */
    record Job(Checkout checkout, String plan) {}

    static List<Start> ofEachLayout(Path folder) throws IOException {
        var all = new ArrayList<Start>();
        for (var layout : resource("layouts.yaml")) {
            all.add(of((ObjectNode) layout, folder.resolve("layout-" + all.size())));
        }
        return all;
    }

    private static Start of(ObjectNode layout, Path folder) throws IOException {
        var fleet = SimulatedFleet.of(Stream.of(11, 12, 21, 22, 23)
                .map(last -> Host.of("10.0.0." + last))
                .toList());
        var jobs = new ArrayList<Job>();
        for (int release = 0; release <= 3; release++) {
            var files = Checkout.ofRelease(release);
            ObjectNode definition = ((ObjectNode) files.definition()).setAll(layout);
            // The second release brings the timer: its old plan has one step that is done, and others that would go
            // back.
            definition.removeNulls().remove(List.of("maintenance", "addons").subList(0, Math.max(0, 2 - release)));
            // From binaries, the ConfigMap of the DNS is kha's own.
            var checkout = (layout.has("binaries") ? files.without("tools/dns.yaml") : files).with(definition);
            if (release == 0) {
                fleet.hosts()
                        .forEach(host ->
                                host.write(Belongings.TAKEN_OVER, files.files().get("files/sshd_config")));
                fleet.hosts().forEach(host -> host.write(Belongings.DATA, "orders\n"));
            } else if (release == 1) {
                resource("by-hand.yaml").forEach(object -> create(fleet, object));
            }
            try (var kha = Kha.over(fleet, o -> o.executor(Runnable::run))) {
                var plan = kha.plan(checkout.read(folder.resolve("release-" + release), new Checkout(Map.of())));
                jobs.add(new Job(checkout, plan.toJson()));
                kha.apply(plan).orThrow();
            }
        }
        for (int hour = 0; hour < 7; hour++) {
            fleet.advance(Duration.ofHours(1));
        }
        fleet.forget();
        return new Start(fleet, jobs);
    }

    private static JsonNode resource(String name) throws IOException {
        return Checkout.tree(Files.readString(Checkout.RESOURCES.resolve(name)));
    }

    private static void create(SimulatedFleet fleet, JsonNode object) {
        var path = Belongings.path(
                object.path("kind").asString(), object.at("/metadata/namespace").asString());
        var answer = fleet.ask("POST", path, "application/json", object.toString());
        assertEquals(201, answer.status(), answer::body);
    }
}
