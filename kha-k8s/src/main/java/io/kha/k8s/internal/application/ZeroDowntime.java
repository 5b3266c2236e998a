package io.kha.k8s.internal.application;

import io.kha.Version;
import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.client.ApiRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A Deployment whose pods can be replaced without a failed request. A new pod must answer before an old one goes, and an old one must
 * answer until every node sends requests elsewhere, which takes a few seconds. Only what the manifest leaves open is set.
 *
 * @param deployment with the settings
 * @param notes what was set, and what is missing, in words
 */
record ZeroDowntime(Doc deployment, List<String> notes) {
    private static final int SECONDS = 5;
    private static final long GRACE = 30; // Kubernetes' own default

    static ZeroDowntime of(Doc given, Version version) {
        var deployment = given.copy();
        var spec = deployment.at("spec");
        var notes = new ArrayList<String>();
        if (!given.text("kind").equals(Workload.CONTROLLER)) {
            strategy(spec, notes);
        }
        var pod = spec.at("template", "spec");
        var grace = pod.text("terminationGracePeriodSeconds").isEmpty()
                ? GRACE
                : pod.number("terminationGracePeriodSeconds");
        for (var container : pod.at("containers").items()) {
            if (container.node().isObject()) {
                readiness(container, notes);
                preStop(container, version, grace, notes);
            }
        }
        return new ZeroDowntime(
                deployment,
                notes.stream().map(note -> given.name() + ": " + note).toList());
    }

    private static void strategy(Doc spec, List<String> notes) {
        if (!spec.has("strategy")) {
            spec.edit()
                    .set(
                            "strategy",
                            json(Map.of(
                                    "type",
                                    "RollingUpdate",
                                    "rollingUpdate",
                                    Map.of("maxSurge", "25%", "maxUnavailable", 0))));
            notes.add("strategy set: an old pod stops only when a new one is ready (maxUnavailable 0)");
        } else if (spec.text("strategy", "type").equals("Recreate")) {
            notes.add("the strategy Recreate stops all pods before new ones start, so requests fail during a rollout");
        }
    }

    private static void readiness(Doc container, List<String> notes) {
        if (container.has("readinessProbe")) {
            return;
        }
        var port = port(container);
        if (port.isEmpty()) {
            notes.add(
                    "the container " + container.text("name") + " has neither a readinessProbe nor ports, so a new pod"
                            + " counts as ready before it answers: add a readinessProbe");
            return;
        }
        container
                .edit()
                .set(
                        "readinessProbe",
                        json(Map.of("tcpSocket", Map.of("port", Integer.parseInt(port)), "periodSeconds", 2)));
        notes.add(
                "readinessProbe set: the container " + container.text("name") + " accepts connections on port " + port);
    }

    /** The first port of a container that takes connections. */
    private static String port(Doc container) {
        return container.at("ports").items().stream()
                .filter(port -> !port.text("protocol").equals("UDP"))
                .map(port -> port.text("containerPort"))
                .findFirst()
                .orElse("");
    }

    private static void preStop(Doc container, Version version, long grace, List<String> notes) {
        if (port(container).isEmpty() || !container.at("lifecycle", "preStop").equals(Doc.NOTHING)) {
            return;
        }
        if (grace <= SECONDS) {
            notes.add("terminationGracePeriodSeconds " + grace
                    + " is too short for a preStop, so requests may fail while a pod terminates: use more than "
                    + SECONDS);
            return;
        }
        var hook = new ApiRelease(version).hasSleepHook();
        var slept = hook
                ? Map.of("sleep", Map.of("seconds", SECONDS))
                : Map.of("exec", Map.of("command", List.of("sleep", String.valueOf(SECONDS))));
        container.edit("lifecycle").set("preStop", json(slept));
        notes.add("preStop set: the container " + container.text("name") + " answers for " + SECONDS
                + " more seconds when its pod terminates"
                + (hook ? "" : " (the image needs the sleep command)"));
    }

    private static JsonNode json(Object tree) {
        return Doc.of(tree).node();
    }
}
