package io.kha.k8s.internal.application;

import io.kha.internal.model.AwaitedPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.RolloutStatus;
import io.kha.k8s.internal.json.Pods;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
        var kind = object.kind();
        var namespace = object.namespace();
        return KINDS.contains(kind)
                ? Optional.of(new Workload(kind, namespace.isEmpty() ? "default" : namespace, object.name(), path))
                : Optional.empty();
    }

    /** Whether all of its pods are made from the present template, and ready. */
    boolean ready(Doc now) {
        return kind.equals("Pod")
                ? Pods.ready(now) || now.text("status", "phase").equals("Succeeded")
                : new RolloutStatus(kind, now).serves();
    }

    /** Its pods that are not ready, without those that a rollout is about to replace. */
    List<Doc> unready(Api api, Doc now) {
        var pods = kind.equals("Pod") ? List.of(now) : api.list(Kinds.pods(namespace, labels(now)));
        var ended = pods.stream().filter(pod -> Pods.ended(pod) && !Pods.leaving(pod));
        return Stream.concat(AwaitedPods.current(pods).stream(), ended)
                .filter(pod -> !Pods.ready(pod))
                .toList();
    }

    public static Map<String, String> labels(Doc now) {
        var selector = now.at("spec", "selector");
        return (now.kind().equals(CONTROLLER) ? selector : selector.at("matchLabels")).texts();
    }

    @Override
    public String toString() {
        return kind + " " + namespace + "/" + name;
    }
}
