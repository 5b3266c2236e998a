package io.kha.internal.recipe.rotation;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.Rotation;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Restarts the workloads of the pods that {@link PodsListed} has listed, as {@code kubectl rollout restart} does. Deletes no pod. */
record WorkloadsRestarted(Rotation stage, String title) implements Destructive, Disruptive {
    private record Workload(String namespace, String kind, String name) {
        static Optional<Workload> of(JsonNode pod) {
            var kind = asText(pod.at("/metadata/ownerReferences/0/kind"));
            var name = asText(pod.at("/metadata/ownerReferences/0/name"));
            var hash = "-" + asText(pod.at("/metadata/labels/pod-template-hash"));
            if (kind.equals("ReplicaSet") && name.endsWith(hash)) {
                kind = "Deployment";
                name = name.substring(0, name.length() - hash.length());
            }
            // The API accepts any text as an owner's name, and this one goes into a path.
            return kind.matches("Deployment|StatefulSet|DaemonSet") && name.matches("[a-z0-9][a-z0-9.-]*")
                    ? Optional.of(new Workload(asText(pod.at("/metadata/namespace")), kind, name))
                    : Optional.empty();
        }

        String list() {
            return "/apis/apps/v1/namespaces/" + namespace + "/" + kind.toLowerCase(Locale.ROOT) + "s";
        }

        @Override
        public String toString() {
            return kind + " " + namespace + "/" + name;
        }
    }

    @Override
    public String id() {
        return StepId.STAGE_PODS.in(stage);
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.WORKLOADS_RESTARTED);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return !fleet.answers(Fleet.API)
                ? List.of() // then the step restarts nothing
                : PodsListed.withCredentials(fleet, ApiLists.PODS)
                        .filter(Workloads::losesData)
                        .flatMap(pod -> Workload.of(pod).stream())
                        .map(each -> Loss.of(
                                Loss.EMPTY_DIR,
                                Fleet.API.name(),
                                each.namespace() + "/" + each.kind() + "/" + each.name(),
                                id(),
                                "its pods are replaced, which deletes the data in their emptyDir volumes"))
                        .distinct()
                        .toList();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var lines = PodsListed.concerns(stage, fleet)
                ? fleet.seen(fleet.cluster().masters().getFirst())
                        .text(PodsListed.LIST.path())
                        .lines()
                        .toList()
                : List.<String>of();
        if (lines.size() <= 2) {
            return Decision.satisfied();
        }
        var listed = Set.copyOf(lines);
        var left = PodsListed.withCredentials(fleet, PodsListed.RUNNING)
                .filter(pod -> listed.contains(PodsListed.uid(pod)))
                .toList();
        var owned = left.stream().filter(pod -> Workload.of(pod).isPresent()).toList();
        if (owned.isEmpty() && !left.isEmpty()) {
            return Reported.refused(
                    fleet,
                    "rotation",
                    "these pods still use the credentials that they started with",
                    left.stream().map(ObjectConditions::name).collect(Collectors.joining(", ")),
                    Remedies.of(
                                    Remedies.manual("delete the pods or wait until they finish"),
                                    Remedy.RETRY.as(", then apply the stage again"))
                            .or(
                                    "if a pod reloads its token and CA files or does not use them, give it the annotation io.kha/reloads-credentials=true"));
        }
        // Every run of a stage sends the same patch. The digest tells stages apart, whatever the clock does.
        var annotation = Map.of(
                "annotations",
                new TreeMap<>(Map.of(
                        "kubectl.kubernetes.io/restartedAt",
                        lines.get(1),
                        "io.kha/rotation",
                        Content.of(lines.toString()).sha256())));
        var patch = ApiLists.json(Map.of("spec", Map.of("template", Map.of("metadata", annotation))));
        return left.isEmpty()
                ? Decision.satisfied()
                : Decision.change(
                        "pods still use the credentials that they started with", ops(owned, patch, fleet.cluster()));
    }

    /** The workloads that have such pods now. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var later = new Content.Later("the time of the restart");
        if (!fleet.answers(Fleet.API)) { // a stage that was cut off may have to bring the API back
            return Decision.change(
                    "the API does not answer, so only the next plan can name the workloads",
                    ops(List.of(), later, fleet.cluster()));
        }
        var pods = PodsListed.withCredentials(fleet.advisory(), ApiLists.PODS).toList();
        var bare = pods.stream()
                .filter(pod -> Workload.of(pod).isEmpty()
                        && !asText(pod.at("/status/phase")).matches("Succeeded|Failed"))
                .map(ObjectConditions::name)
                .collect(Collectors.joining(", "));
        var reason = bare.isEmpty()
                ? "this rotation stage has not been applied here yet"
                : "no workload controller restarts these pods, so the rotation stage cannot finish while they run: "
                        + bare;
        return Decision.change(reason, ops(pods, later, fleet.cluster()));
    }

    private static List<Op> ops(List<JsonNode> pods, Content patch, Cluster cluster) {
        var workloads = pods.stream()
                .flatMap(pod -> Workload.of(pod).stream())
                .distinct()
                .sorted(Comparator.comparing(Workload::list).thenComparing(Workload::name))
                .toList();
        var ops = new ArrayList<Op>();
        int atOnce = BatchedStep.batch(cluster);
        for (int i = 0; i < workloads.size(); i += atOnce) {
            var batch = workloads.subList(i, Math.min(i + atOnce, workloads.size()));
            batch.forEach(each -> ops.add(
                    ApiLists.merge("restart " + each, each.list() + "/" + each.name(), patch, PodsListed.RUNNING)));
            batch.forEach(each -> ops.add(await(
                    each + " is ready after its restart",
                    each.list() + "?fieldSelector=metadata.name%3D" + each.name(),
                    List.of(),
                    ObjectConditions.ROLLED_OUT,
                    cluster)));
        }
        ops.add(await(
                "the workloads' old pods have terminated (with the update strategy OnDelete, you have to delete them)",
                PodsListed.RUNNING.path(),
                patch instanceof Content.Later
                        ? List.of()
                        : pods.stream().map(PodsListed::uid).toList(),
                ObjectConditions.GONE,
                cluster));
        return ops;
    }

    private static Op await(String what, String path, List<String> uids, String condition, Cluster cluster) {
        return new Op.AwaitCondition(
                what, path, uids, 0, condition, cluster.maintenance().drainTimeout(), Duration.ofSeconds(2));
    }
}
