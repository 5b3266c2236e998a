package io.kha.internal.objects;

import io.kha.Host;
import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.Map;
import java.util.Optional;

/** How far a workload has replaced its pods, by the rules of {@code kubectl rollout status}. The kind is given, because list items have none. */
public record RolloutStatus(String kind, Doc workload) {
    /** What the rollout waits for; empty if it has ended, or if the workload replaces no pods by itself. */
    public Optional<String> lack() {
        if (kind.equals("Job")) {
            return workload.is("Complete") ? Optional.empty() : Optional.of("not Complete yet");
        }
        return replacesPods() ? outdated().or(this::unavailable) : Optional.empty();
    }

    /** Whether the rollout has ended and all pods are available, also those that the user has to replace. */
    public boolean serves() {
        return isObserved() && lack().or(this::unavailable).isEmpty();
    }

    /** A paused rollout cannot end, so it is enough for an add-on that the pods are available. */
    public boolean servesPaused() {
        return workload.text("spec", "paused").equals("true") && unavailable().isEmpty();
    }

    public boolean replacesPods() {
        return !kind.startsWith("Replica")
                && !workload.text("spec", "updateStrategy", "type").equals("OnDelete");
    }

    /** Whether the status is that of the present spec. A Job's status has no generation. */
    public boolean isObserved() {
        return kind.equals("Job") || count("observedGeneration") >= workload.number("metadata", "generation");
    }

    /** The number of pods with the present template. Old releases reset a StatefulSet's updatedReplicas when its rollout ends. */
    public long updated() {
        boolean ended = workload.text("status", "updateRevision").equals(workload.text("status", "currentRevision"));
        return Math.max(count(updatedField()), ended ? count("currentReplicas") : 0);
    }

    /** Why not all pods have the present template; empty if they do. */
    public Optional<String> outdated() {
        long kept = workload.number("spec", "updateStrategy", "rollingUpdate", "partition");
        return isObserved()
                ? fewer(updatedField(), updated(), wanted() - kept)
                : Optional.of("its controller has not seen the change");
    }

    private Optional<String> unavailable() {
        var field = Map.of("DaemonSet", "numberAvailable", "Deployment", "availableReplicas")
                .getOrDefault(kind, "readyReplicas");
        return fewer(field, count(field), wanted());
    }

    private String updatedField() {
        return kind.equals("DaemonSet") ? "updatedNumberScheduled" : "updatedReplicas";
    }

    private long wanted() {
        long replicas = workload.node().at("/spec/replicas").asLong(1);
        return switch (kind) {
            case "DaemonSet" -> count("desiredNumberScheduled");
            case "Deployment" -> Math.max(replicas, count("replicas")); // old pods count until they end
            default -> replicas;
        };
    }

    private long count(String field) {
        return workload.number("status", field);
    }

    private static Optional<String> fewer(String field, long count, long wanted) {
        return count < wanted ? Optional.of(field + " is " + count + " of " + wanted) : Optional.empty();
    }

    /** Whether an add-on's pods can be waited for: no host is absent but for a repair, and no node waits for a cloud's controller. */
    public static boolean canBeAwaited(Fleet fleet) {
        var cluster = fleet.cluster();
        var defined = Lists.grouped(Lists.concat(cluster.masters(), cluster.workers()), Host::name);
        var live = new LiveObjects(fleet.seen(Fleet.API));
        return RepairWaits.othersAnswer(fleet)
                && (cluster.cloudProvider().isEmpty()
                        || live.items(new Read.Api("/api/v1/nodes")).stream()
                                .filter(node -> defined.containsKey(new Doc(node).name()))
                                .noneMatch(InitializedNodes::isWaiting));
    }
}
