package io.kha.internal.objects;

import io.kha.internal.util.Lists;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Why a pod is not ready: from its state, the events about it, and its log. */
public final class PodTrouble {
    private static final Set<String> IMAGE =
            Set.of("ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError");
    private static final Set<String> CONTAINER =
            Set.of("CreateContainerConfigError", "CreateContainerError", "RunContainerError");
    private static final int LINES = 10;

    private final UnaryOperator<String> get;
    private final Doc pod;
    private final String path;
    private final String where;

    /** The latest first. */
    private final List<Doc> events;

    /** @param get returns the API's answer to a GET of a path, or an empty text */
    public PodTrouble(UnaryOperator<String> get, Doc pod) {
        this.get = get;
        this.pod = pod;
        var namespace = "/api/v1/namespaces/" + pod.namespace();
        var node = pod.text("spec", "nodeName");
        path = namespace + "/pods/" + pod.name();
        where = "pod " + pod.name() + (node.isEmpty() ? "" : " on " + node);
        var all = Doc.parse(get.apply(namespace + "/events?fieldSelector=involvedObject.name%3D" + pod.name()));
        events = all.at("items").items().stream()
                .sorted(Comparator.comparing(Doc::lastSeen).reversed())
                .toList();
    }

    /** Whether a pod has trouble that seldom passes by itself. */
    public static boolean isFailing(Doc pod) {
        return lacksImage(pod) || crashes(pod);
    }

    static boolean lacksImage(Doc pod) {
        return containers(pod).anyMatch(container -> IMAGE.contains(container.text("state", "waiting", "reason")));
    }

    /** Whether a container cannot be created. The kubelet tries that again every few seconds. */
    static boolean isMisconfigured(Doc pod) {
        return containers(pod)
                .anyMatch(container ->
                        container.text("state", "waiting", "reason").startsWith("CreateContainer"));
    }

    /** Whether a container cannot be created, or has ended and has not become ready since. */
    static boolean crashes(Doc pod) {
        return !lacksImage(pod)
                && (isMisconfigured(pod) || crashed(pod).findAny().isPresent());
    }

    /** Whether a container that has crashed waits for its next try. */
    public static boolean isDown(Doc pod) {
        return crashed(pod).anyMatch(container -> !container.has("state", "running"));
    }

    /** Whether a pod is on its first try to become ready, or belongs to a Job or a hook that runs. */
    static boolean isAtWork(Doc pod) {
        return !isFailing(pod)
                && (!pod.is("Ready") || pod.text("spec", "restartPolicy").matches("Never|OnFailure"));
    }

    /** When the lasting containers without a readiness probe last started or ended. Such a container counts as ready as soon as it runs. */
    public static Stream<Instant> unprobedStarts(Doc pod) {
        var unprobed = pod.at("spec", "containers").items().stream()
                .filter(it -> !it.has("readinessProbe")
                        && pod.text("spec", "restartPolicy").equals("Always"))
                .map(it -> it.text("name"))
                .toList();
        return containers(pod)
                .filter(it -> unprobed.contains(it.text("name")))
                .flatMap(it -> Stream.of(
                        it.text("state", "running", "startedAt"), lastEnd(it).text("finishedAt")))
                .map(Doc::instant);
    }

    static long restarts(Doc pod) {
        return containers(pod)
                .mapToLong(container -> container.number("restartCount"))
                .sum();
    }

    /** The kubelet keeps the last error in a pod's state while it pulls the image again. */
    boolean isPulling() {
        var failures = events.stream()
                .filter(event -> event.text("reason").equals("Failed"))
                .limit(1)
                .toList();
        return events.stream()
                .filter(event -> event.text("reason").equals("Pulling"))
                .anyMatch(pull ->
                        failures.stream().allMatch(failure -> pull.lastSeen().isAfter(failure.lastSeen())));
    }

    /** Why a pod is not ready, in one line that follows its name. Has nothing from its log. */
    public static String brief(Doc pod) {
        var scheduled = pod.condition("PodScheduled");
        if (scheduled.text("status").equals("False")) {
            return "is not scheduled: " + scheduled.reasonAndMessage();
        }
        var waiting = unready(pod)
                .map(it -> it.at("state", "waiting"))
                .filter(it -> it.has("reason"))
                .findFirst();
        var why = crashed(pod)
                .filter(_ -> !lacksImage(pod) && !isMisconfigured(pod))
                .findFirst()
                .map(PodTrouble::crash)
                .orElseGet(() -> waiting.orElseGet(() -> pod.condition("Ready")).reasonAndMessage());
        return "on " + pod.text("spec", "nodeName") + " is not ready" + (why.isEmpty() ? "" : ": " + why);
    }

    /** A container that runs again may have ended only with its node. */
    private static String crash(Doc container) {
        var ended = lastEnd(container);
        var reason = ended.text("reason");
        boolean runs = container.has("state", "running");
        return (!runs && container.number("restartCount") > 0 ? "CrashLoopBackOff: " : "") + "the container "
                + container.text("name") + (runs ? " was restarted after" : " ended with") + " exit status "
                + ended.text("exitCode")
                + (reason.matches("Error|Completed|") ? "" : " (" + reason + ")");
    }

    /** The last warning about the pod, to be added to a message; empty if there is none. */
    public String lastWarning() {
        var warning = said(_ -> true).strip();
        return warning.isEmpty() ? "" : " (" + warning + ")";
    }

    private static Stream<Doc> crashed(Doc pod) {
        return unready(pod).filter(container -> lastEnd(container).has());
    }

    /** Leaves out the init containers that have done their work, and the containers of a Job that have. */
    private static Stream<Doc> unready(Doc pod) {
        return containers(pod)
                .filter(container -> !container.text("ready").equals("true"))
                .filter(container ->
                        !container.text("state", "terminated", "exitCode").equals("0")
                                || (container.has("lastState", "terminated")
                                        && pod.text("spec", "restartPolicy").equals("Always")));
    }

    private static Doc lastEnd(Doc container) {
        return container.at(container.has("state", "terminated") ? "state" : "lastState", "terminated");
    }

    private static Stream<Doc> containers(Doc pod) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> pod.at("status", list).items().stream());
    }

    /** The whole trouble of a few pods, one of each kind. */
    public static List<String> ofEach(UnaryOperator<String> get, List<Doc> pods) {
        var troubles = pods.stream()
                .limit(10)
                .map(pod -> new PodTrouble(get, pod).explained())
                .toList();
        return Lists.grouped(troubles, Trouble::what).values().stream()
                .map(alike -> alike.getFirst().toString())
                .toList();
    }

    private Trouble explained() {
        var scheduled = pod.condition("PodScheduled");
        if (scheduled.text("reason").equals("Unschedulable")) {
            var why = scheduled.text("message");
            return trouble("the pod cannot be scheduled", why, placing(why));
        }
        return unready(pod)
                .min(Comparator.comparing(container -> !lastEnd(container).has()
                        && !IMAGE.contains(container.text("state", "waiting", "reason"))
                        && !CONTAINER.contains(container.text("state", "waiting", "reason"))))
                .map(this::of)
                .orElseGet(() -> trouble(
                        "the pod does not start", pod.text("status", "message") + "\n" + said(_ -> true), READ));
    }

    private static final String READ = "fix the cause in this message; `kubectl describe pod` has more";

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
        var ended = lastEnd(container);
        if (ended.has()) {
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
                .filter(event -> event.text("type").equals("Warning"))
                .filter(kind)
                .findFirst()
                .map(event -> event.text("message"))
                .orElse("");
    }

    /** The container's last lines; of the run that ended if there was one. */
    private String log(Doc container, boolean ended) {
        var log = path + "/log?tailLines=" + LINES + "&container=" + container.text("name");
        // The kubelet gives the run that ended as the current one until it starts the next.
        var lines = get.apply(log + (ended && container.has("state", "running") ? "&previous=true" : ""));
        return lines.isBlank() && ended ? get.apply(log + "&previous=true") : lines;
    }

    private Trouble trouble(String what, String said, String remedy) {
        return new Trouble(where, what, said, remedy);
    }
}
