package io.kha.k8s.internal.application;

import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.json.Warnings;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Why a pod is not ready: from its state, the events about it, and its log. */
final class PodTrouble {
    private static final Set<String> IMAGE =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError");
    private static final Set<String> CONTAINER =
            Set.of("CreateContainerConfigError", "CreateContainerError", "RunContainerError");
    private static final int LINES = 10;

    private final Api api;
    private final Doc pod;
    private final String path;
    private final String where;
    private final List<Doc> events;

    private PodTrouble(Api api, Doc pod) {
        this.api = api;
        this.pod = pod;
        var namespace = "/api/v1/namespaces/" + pod.text("metadata", "namespace");
        var node = pod.text("spec", "nodeName");
        path = namespace + "/pods/" + pod.name();
        where = "pod " + pod.name() + (node.isEmpty() ? "" : " on " + node);
        events = api.list(namespace + "/events?fieldSelector=involvedObject.name%3D" + pod.name()).stream()
                .filter(event -> event.text("type").equals("Warning"))
                .sorted(Comparator.comparing(Warnings::when).reversed())
                .toList();
    }

    /** A name for trouble that seldom passes by itself; empty while the pod may only need time. */
    static String lasting(Doc pod) {
        if (pod.condition("PodScheduled").text("reason").equals("Unschedulable")) {
            return "unschedulable";
        }
        for (var container : containers(pod).toList()) {
            var reason = container.text("state", "waiting", "reason");
            if (IMAGE.contains(reason)) {
                return "image";
            }
            if (CONTAINER.contains(reason)) {
                return "container";
            }
            if (crashing(container)) {
                return "crash";
            }
        }
        return "";
    }

    private static boolean crashing(Doc container) {
        return container.number("restartCount") >= 2 && !container.text("ready").equals("true");
    }

    private static Stream<Doc> containers(Doc pod) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> pod.at("status", list).items().stream());
    }

    static Trouble of(Api api, Doc pod) {
        return new PodTrouble(api, pod).explained();
    }

    private Trouble explained() {
        var scheduled = pod.condition("PodScheduled");
        if (scheduled.text("reason").equals("Unschedulable")) {
            var why = scheduled.text("message");
            return trouble("the pod cannot be scheduled", why, placing(why));
        }
        return containers(pod)
                .filter(container -> !container.text("ready").equals("true")
                        && !container.text("state", "terminated", "exitCode").equals("0"))
                .findFirst()
                .map(this::of)
                .orElseGet(() -> trouble(
                        "the pod does not start", pod.text("status", "message") + "\n" + said(_ -> true), READ));
    }

    private static final String READ = "correct what the message names; `kubectl describe pod` has more";

    private static String placing(String why) {
        if (why.contains("Insufficient")) {
            return "ask for less in resources.requests, run fewer pods, or add a worker";
        }
        return why.contains("taint")
                ? "add a worker, or a toleration for the taint"
                : "correct nodeSelector, affinity or volumes, or add a node that fits";
    }

    private Trouble of(Doc container) {
        var name = "the container " + container.text("name");
        var waiting = container.at("state", "waiting");
        var reason = waiting.text("reason");
        if (IMAGE.contains(reason)) {
            var pulling = said(event -> event.text("message").startsWith("Failed to pull"));
            return trouble(
                    "the image " + container.text("image") + " cannot be pulled",
                    pulling.isEmpty() ? waiting.text("message") : pulling,
                    "check the image's name and tag, and that the node reaches the registry; a private registry needs"
                            + " imagePullSecrets");
        }
        if (CONTAINER.contains(reason)) {
            return trouble(name + " cannot be started", waiting.text("message"), READ);
        }
        var ended = container.at("state", "terminated").equals(Doc.NOTHING)
                ? container.at("lastState", "terminated")
                : container.at("state", "terminated");
        if (!ended.equals(Doc.NOTHING)) {
            return ended(container, name, ended);
        }
        if (!container.at("state", "running").equals(Doc.NOTHING)) {
            var probe = said(event -> event.text("message").startsWith("Readiness probe"));
            return trouble(
                    name + " runs, but is not ready",
                    probe + "\n" + log(container, false),
                    "correct the readinessProbe, or what the application answers there");
        }
        return trouble(name + " does not start", said(_ -> true), READ);
    }

    private Trouble ended(Doc container, String name, Doc ended) {
        var liveness = said(event -> event.text("message").startsWith("Liveness probe"));
        if (ended.text("reason").equals("OOMKilled")) {
            return trouble(name + " ran out of memory", log(container, true), "raise resources.limits.memory");
        }
        if (!liveness.isEmpty()) {
            return trouble(
                    name + " was restarted because its livenessProbe failed",
                    liveness + "\n" + log(container, true),
                    "correct the livenessProbe, or give the application more time with a startupProbe");
        }
        if (ended.text("exitCode").equals("0")) {
            return trouble(
                    name + " exits without an error", log(container, true), "run a long-running command, or use a Job");
        }
        var lines = log(container, true);
        return trouble(
                name + " failed with exit status " + ended.text("exitCode"),
                lines.isBlank() ? ended.text("message") : lines,
                lines.isBlank() ? READ : "fix the error in the container's last log lines");
    }

    /** The message of the last warning of this kind; empty if there is none. */
    private String said(Predicate<Doc> kind) {
        return events.stream()
                .filter(kind)
                .findFirst()
                .map(event -> event.text("message"))
                .orElse("");
    }

    /** The container's last lines; of the run that ended if there was one. */
    private String log(Doc container, boolean ended) {
        var log = path + "/log?tailLines=" + LINES + "&container=" + container.text("name");
        var lines = ended ? api.text(log + "&previous=true") : "";
        return lines.isBlank() ? api.text(log) : lines;
    }

    private Trouble trouble(String what, String said, String remedy) {
        return new Trouble(where, what, said, remedy);
    }
}
