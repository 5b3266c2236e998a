package io.kha.k8s.internal.application;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kha.Version;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.json.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
        var deployment = given.json().getAsJsonObject().deepCopy();
        var spec = deployment.getAsJsonObject("spec");
        var notes = new ArrayList<String>();
        if (!given.text("kind").equals(Workload.CONTROLLER)) {
            strategy(spec, notes);
        }
        var pod = new Doc(spec).at("template", "spec");
        var grace = pod.text("terminationGracePeriodSeconds").isEmpty()
                ? GRACE
                : pod.number("terminationGracePeriodSeconds");
        for (var container : pod.at("containers").items()) {
            if (container.json() instanceof JsonObject fields) {
                readiness(container, fields, notes);
                preStop(container, fields, version, grace, notes);
            }
        }
        return new ZeroDowntime(
                new Doc(deployment),
                notes.stream().map(note -> given.name() + ": " + note).toList());
    }

    private static void strategy(JsonObject spec, List<String> notes) {
        if (!new Doc(spec).has("strategy")) {
            spec.add(
                    "strategy",
                    json(Map.of(
                            "type", "RollingUpdate", "rollingUpdate", Map.of("maxSurge", "25%", "maxUnavailable", 0))));
            notes.add("strategy set: a pod goes when another one is ready (maxUnavailable 0)");
        } else if (new Doc(spec).text("strategy", "type").equals("Recreate")) {
            notes.add("the strategy Recreate stops all pods before new ones start, so requests fail during a rollout");
        }
    }

    private static void readiness(Doc container, JsonObject fields, List<String> notes) {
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
        fields.add(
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

    private static void preStop(Doc container, JsonObject fields, Version version, long grace, List<String> notes) {
        if (port(container).isEmpty() || !container.at("lifecycle", "preStop").equals(Doc.NOTHING)) {
            return;
        }
        if (grace <= SECONDS) {
            notes.add(
                    "terminationGracePeriodSeconds " + grace + " is too short for a preStop, so requests may fail while"
                            + " a pod ends: use more than " + SECONDS);
            return;
        }
        if (!container.has("lifecycle")) {
            fields.add("lifecycle", new JsonObject());
        }
        var hook = new ApiRelease(version).hasSleepHook();
        var slept = hook
                ? Map.of("sleep", Map.of("seconds", SECONDS))
                : Map.of("exec", Map.of("command", List.of("sleep", String.valueOf(SECONDS))));
        fields.getAsJsonObject("lifecycle").add("preStop", json(slept));
        notes.add("preStop set: the container " + container.text("name") + " answers for " + SECONDS
                + " more seconds when its pod ends"
                + (hook ? "" : " (the image needs the program sleep)"));
    }

    private static JsonElement json(Object tree) {
        return Doc.of(tree).json();
    }
}
