package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Wording;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Unmet;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The wait until workloads have as many ready pods as before a drain, and the reasons why they do not. */
public final class ReadyWorkloads {
    public static final String CONDITION = "io.kha/ReadyAsBefore";

    public static final String REMEDY = Remedy.MAKE_ROOM.in(Wording.COMMAND)
            + ", or raise maintenance.drainTimeout if the pods only need more time, or stop waiting for them with `kubectl annotate nodes --all "
            + NodeRoles.READY_BEFORE + "-`";

    /** The kinds that keep a number of pods ready, with their lists. */
    private static final Map<String, String> LISTS = Map.of(
            "Deployment", "/apis/apps/v1/deployments",
            "StatefulSet", "/apis/apps/v1/statefulsets",
            "ReplicaSet", "/apis/apps/v1/replicasets",
            "ReplicationController", "/api/v1/replicationcontrollers");

    private static final Pattern ENTRY =
            Pattern.compile("([a-z0-9-]+/(DaemonSet|" + String.join("|", LISTS.keySet()) + ")/[a-z0-9.-]+)=(\\d{1,9})");

    private ReadyWorkloads() {}

    /** The kind and name of a pod's controller, in a form that outlasts a rollout of a Deployment and the next run of a CronJob. */
    public static Optional<String> controller(JsonNode pod) {
        for (var owner : pod.at("/metadata/ownerReferences")) {
            if (owner.path("controller").asBoolean(false)) {
                var kind = asText(owner.path("kind"));
                var name = asText(owner.path("name"));
                var hash = "-" + asText(pod.at("/metadata/labels/pod-template-hash"));
                return Optional.of(
                        kind.equals("ReplicaSet") && name.endsWith(hash)
                                ? "Deployment/" + name.substring(0, name.length() - hash.length())
                                : kind + "/" + (kind.equals("Job") ? name.replaceFirst("-\\d{8,}$", "-*") : name));
            }
        }
        return Optional.empty();
    }

    /** The workload of a pod as {@code namespace/Kind/name}; empty if its controller keeps no number of pods ready. */
    public static Optional<String> workload(JsonNode pod) {
        return controller(pod)
                .map(controller -> asText(pod.at("/metadata/namespace")) + "/" + controller)
                .filter(workload -> !workload.contains(ReadyDaemons.KIND)
                        && ENTRY.matcher(workload + "=0").matches());
    }

    /** The path of the list that has a workload. */
    public static String list(String workload) {
        return Objects.requireNonNull(LISTS.get(part(workload, 1)));
    }

    /** The counts in notes, the highest for each workload. Anybody can write an annotation, so other words are left out. */
    public static SortedMap<String, Integer> counts(Stream<String> notes) {
        var counts = new TreeMap<String, Integer>();
        notes.flatMap(Pattern.compile("\\s+")::splitAsStream)
                .map(ENTRY::matcher)
                .filter(Matcher::matches)
                .forEach(entry -> counts.merge(entry.group(1), Integer.parseInt(entry.group(3)), Math::max));
        return counts;
    }

    public static String note(SortedMap<String, Integer> counts) {
        return counts.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** A wait for each kind of workload among the counts. */
    public static List<Op.AwaitCondition> waits(SortedMap<String, Integer> counts, Duration limit) {
        var byKind = new TreeMap<String, List<String>>();
        counts.entrySet()
                .forEach(entry -> byKind.computeIfAbsent(part(entry.getKey(), 1), _ -> new ArrayList<>())
                        .add(entry.toString()));
        return byKind.entrySet().stream()
                .filter(kind -> LISTS.containsKey(kind.getKey()))
                .map(kind -> new Op.AwaitCondition(
                        "the " + kind.getKey() + "s of drained nodes are as ready as before",
                        Objects.requireNonNull(LISTS.get(kind.getKey())),
                        kind.getValue(),
                        0,
                        CONDITION,
                        limit,
                        Duration.ofSeconds(2)))
                .toList();
    }

    /** The workloads with too few ready pods. One that was scaled down or deleted meanwhile needs fewer, or none. */
    public static List<Unmet> lacking(Op.AwaitCondition wait, JsonNode list) {
        if (!LISTS.containsValue(wait.path())) {
            return ReadyDaemons.lacking(wait, list);
        }
        var objects = Lists.stream(list.path("items"))
                .collect(Collectors.toMap(ObjectConditions::name, object -> object, (a, _) -> a));
        var unmet = new ArrayList<Unmet>();
        counts(wait.names().stream()).forEach((workload, before) -> {
            var object = objects.get(part(workload, 0) + "/" + part(workload, 2));
            if (object == null || object.path("metadata").hasNonNull("deletionTimestamp")) {
                return;
            }
            int wanted = Math.min(before, object.at("/spec/replicas").asInt(1));
            int ready = object.at("/status/readyReplicas").asInt(0);
            if (ready < wanted) {
                unmet.add(Unmet.ofWorkload(part(workload, 1), object, ready + " of " + wanted + " pods are ready"));
            }
        });
        return unmet;
    }

    /** Whether a pod is ready and is not being deleted. */
    public static boolean isReady(JsonNode pod) {
        return !pod.path("metadata").hasNonNull("deletionTimestamp") && new Doc(pod).is("Ready");
    }

    private static String part(String workload, int index) {
        return workload.split("/", -1)[index];
    }
}
