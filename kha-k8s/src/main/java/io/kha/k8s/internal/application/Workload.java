package io.kha.k8s.internal.application;

import io.kha.internal.objects.Doc;
import io.kha.k8s.internal.json.Pods;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An object of a manifest that keeps pods running, or a single pod.
 *
 * @param path of the object
 */
public record Workload(String kind, String namespace, String name, String path) {
    public static final String CONTROLLER = "ReplicationController";

    /** The kinds that can be exposed, scaled and rolled. */
    public static final Set<String> ROLLING = Set.of("Deployment", CONTROLLER);

    private static final Set<String> KINDS =
            Set.of("DaemonSet", "Deployment", "Pod", "ReplicaSet", CONTROLLER, "StatefulSet");

    /** Empty for an object that has no pods to wait for. */
    static Optional<Workload> of(Doc object, String path) {
        var kind = object.text("kind");
        var namespace = object.text("metadata", "namespace");
        return KINDS.contains(kind)
                ? Optional.of(new Workload(kind, namespace.isEmpty() ? "default" : namespace, object.name(), path))
                : Optional.empty();
    }

    /** Whether all of its pods are made from the present template, and ready. */
    boolean ready(Doc now) {
        var status = now.at("status");
        var wanted = now.number("spec", "replicas");
        if (status.number("observedGeneration") < now.number("metadata", "generation") && !kind.equals("Pod")) {
            return false;
        }
        return switch (kind) {
            case "Deployment" -> {
                var updated = status.number("updatedReplicas");
                yield updated >= wanted
                        && status.number("replicas") <= updated
                        && status.number("availableReplicas") >= updated;
            }
            case "DaemonSet" -> {
                var nodes = status.number("desiredNumberScheduled");
                yield status.number("numberAvailable") >= nodes
                        && (onDelete(now) || status.number("updatedNumberScheduled") >= nodes);
            }
            case "StatefulSet" ->
                status.number("readyReplicas") >= wanted
                        && (onDelete(now)
                                || now.number("spec", "updateStrategy", "rollingUpdate", "partition") > 0
                                || status.text("updateRevision").equals(status.text("currentRevision")));
            case "Pod" -> Pods.ready(now) || status.text("phase").equals("Succeeded");
            default -> status.number("readyReplicas") >= wanted;
        };
    }

    private static boolean onDelete(Doc now) {
        return now.text("spec", "updateStrategy", "type").equals("OnDelete");
    }

    /** Its pods that are not ready. */
    List<Doc> unready(Api api, Doc now) {
        var pods = kind.equals("Pod") ? List.of(now) : api.list(pods(now));
        return pods.stream()
                .filter(pod -> !Pods.ready(pod) && !Pods.leaving(pod))
                .toList();
    }

    private String pods(Doc now) {
        return pods(namespace, labels(now));
    }

    /** The path of the list of pods with some labels. */
    static String pods(String namespace, Map<String, String> labels) {
        return "/api/v1/namespaces/" + namespace + "/pods?labelSelector="
                + labels.entrySet().stream()
                        .map(label -> label.getKey() + "%3D" + label.getValue())
                        .collect(Collectors.joining(","));
    }

    public static Map<String, String> labels(Doc now) {
        var selector = now.at("spec", "selector");
        return (now.text("kind").equals(CONTROLLER) ? selector : selector.at("matchLabels")).texts();
    }

    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
