package io.kha.internal.recipe.agents;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.model.NetworkWorkloads;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.recipe.addons.Releases;
import io.kha.internal.recipe.agents.NetworkObjects.Item;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * {@code network/restarted}: no pod of the network is older than the last change of a ConfigMap of the network that it reads. Agents read
 * their settings only when they start. The times are those that the API has noted, so nothing has to be noted beforehand.
 */
public final class NetworkRestarted extends FixedReadsStep implements MaintenanceStep {
    private static final String STAMP = "io.kha/settings-of";

    public NetworkRestarted() {
        super(StepId.NETWORK_RESTARTED, "the CNI plugin's pods run with the current settings", List.of(ApiLists.NODES));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!fleet.cluster().hosts().stream().allMatch(fleet::answers)) {
            return Decision.satisfied(); // a restart would stop at that host
        }
        var now = fleet.advisory();
        var all = NetworkObjects.of(now);
        var names = all.stream().map(Item::name).toList();
        var objects = new LiveObjects(now.seen(Fleet.API));
        var paths = objects.paths(names);
        var live = objects.at(paths);
        var reasons = new ArrayList<String>();
        var ops = new ArrayList<Op>();
        var changed = new LinkedHashMap<Item, Instant>();
        for (var item : all) {
            var workload = live.get(item.name());
            var read = workload == null ? List.<String>of() : configMaps(workload);
            if (workload == null || read.isEmpty()) {
                continue;
            }
            var configs = all.stream()
                    .filter(it -> it.isConfigMap() && read.contains(it.name().name()))
                    .filter(it -> it.name().namespace().equals(item.name().namespace()))
                    .toList();
            if (isDue(item, fleet)
                    || configs.stream().anyMatch(config -> isDue(config, fleet) || isChanged(config, paths, fleet))) {
                reasons.add(words(item) + ", if the apply changes the ConfigMap " + Lists.few(read));
                ops.add(restart(item, paths, new Content.Later("the time of the change")));
                ops.addAll(await(item, now));
            } else {
                configs.stream()
                        .flatMap(config -> changes(config, live, now))
                        .max(Comparator.naturalOrder())
                        .filter(time -> time.isAfter(new Doc(workload).created()))
                        .ifPresent(time -> changed.put(item, time));
            }
        }
        var lists = changed.keySet().stream()
                .collect(Collectors.toMap(item -> item, item -> pods(Objects.requireNonNull(live.get(item.name())))));
        LiveObjects.ask(lists.values(), now.seen(Fleet.API));
        changed.forEach((item, time) -> {
            var workload = Objects.requireNonNull(live.get(item.name()));
            var pods = ApiLists.items(now, Objects.requireNonNull(lists.get(item)));
            if (hasOlderPods(workload, pods, time)) {
                reasons.add(words(item) + " has pods from before its settings changed");
                var stamp = Map.of("annotations", Map.of(STAMP, time.toString()));
                if (!new Doc(workload).at("spec", "template").annotation(STAMP).equals(time.toString())) {
                    ops.add(restart(
                            item, paths, ApiLists.json(Map.of("spec", Map.of("template", Map.of("metadata", stamp))))));
                    ops.addAll(await(item, now));
                }
            }
        });
        return Decision.of(String.join("; ", reasons), ops);
    }

    /** The ConfigMaps that a workload's pods read. None if it leaves the replacing of its pods to the user. */
    private static List<String> configMaps(JsonNode workload) {
        return Stream.of("configMap", "configMapRef", "configMapKeyRef")
                .filter(_ -> status(workload).replacesPods())
                .flatMap(key -> workload.at("/spec/template/spec").findValues(key).stream())
                .map(reference -> asText(reference.path("name")))
                .distinct()
                .toList();
    }

    /** Whether Helm may still have to run for an object's chart, which can also bring a ConfigMap that it did not have. */
    private static boolean isDue(Item item, Fleet fleet) {
        return item.chart()
                .map(chart -> Known.asked(() -> Releases.isDue(chart, fleet)).orElse(true))
                .orElse(false);
    }

    /** Whether an earlier step of the plan changes an object. */
    private static boolean isChanged(Item item, Map<ObjectName, Read.Api> paths, Fleet fleet) {
        return Known.asked(() -> fleet.seen(Fleet.API).get(Objects.requireNonNull(paths.get(item.name()))))
                .isEmpty();
    }

    /** The API notes no time for a patch that only removes keys, so Helm's records are asked too. */
    private static Stream<Instant> changes(Item config, Map<ObjectName, JsonNode> live, Fleet now) {
        var noted = Stream.ofNullable(live.get(config.name()))
                .flatMap(object -> ManagedFields.entries(new Doc(object)))
                .filter(entry -> entry.has("fieldsV1", "f:data") || entry.has("fieldsV1", "f:binaryData"))
                .map(entry -> Doc.instant(entry.text("time")));
        var recorded = config.chart().flatMap(chart -> Releases.lastChange(chart, config.name(), now));
        return Stream.concat(noted, recorded.stream());
    }

    /** Pods of an earlier template do not count: a rollout replaces them anyway. */
    private static boolean hasOlderPods(JsonNode workload, List<JsonNode> pods, Instant time) {
        var status = status(workload);
        long fresh = pods.stream()
                .filter(pod -> !new Doc(pod).created().isBefore(time))
                .count();
        return status.isObserved() && fresh < pods.size() && fresh < status.updated();
    }

    private static RolloutStatus status(JsonNode workload) {
        return new RolloutStatus(asText(workload.path("kind")), new Doc(workload));
    }

    private static Read.Api pods(JsonNode workload) {
        var it = new Doc(workload);
        return new Read.Api(Kinds.pods(
                it.namespace(), it.at("spec", "selector", "matchLabels").texts()));
    }

    private static Op restart(Item item, Map<ObjectName, Read.Api> paths, Content patch) {
        var object = Objects.requireNonNull(paths.get(item.name()));
        return ApiLists.merge(
                "restart the pods of " + words(item) + ", one after the other", object.path(), patch, object);
    }

    private static List<Op> await(Item item, Fleet now) {
        var name = item.name();
        return item
                .limit()
                .map(limit -> NetworkWorkloads.await(name.kind(), name.namespace(), name.name(), limit))
                .<Op>map(wait -> NetworkReady.withoutDeadNodes(wait, now))
                .stream()
                .toList();
    }

    private static String words(Item item) {
        return item.name().kind() + " " + item.name().name();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied(); // new pods have the present settings
    }
}
