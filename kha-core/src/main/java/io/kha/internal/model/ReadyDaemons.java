package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.internal.objects.Doc;
import io.kha.internal.objects.PodTrouble;
import io.kha.internal.objects.Unmet;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The wait until the pods of DaemonSets are ready on the nodes on which they were before the drains. */
public final class ReadyDaemons {
    public static final String KIND = "/DaemonSet/";

    private ReadyDaemons() {}

    /** The DaemonSet of a pod as {@code namespace/DaemonSet/name}. */
    public static Optional<String> of(JsonNode pod) {
        return ReadyWorkloads.controller(pod)
                .filter(controller -> controller.startsWith("DaemonSet/"))
                .map(controller -> asText(pod.at("/metadata/namespace")) + "/" + controller);
    }

    /** Such a pod is ready for moments, and no drain is to blame if it is not. */
    public static boolean keepsCrashing(JsonNode pod, Instant now) {
        var lately = now.minus(Duration.ofMinutes(10)).toString();
        return Lists.stream(pod.at("/status/containerStatuses"))
                .anyMatch(container -> container.path("restartCount").asInt(0) >= 3
                        && asText(container.at("/lastState/terminated/finishedAt"))
                                        .compareTo(lately)
                                > 0);
    }

    /** Only for DaemonSets that lack a ready pod, so that the pods of a healthy cluster are not listed. */
    public static List<Op.AwaitCondition> waits(List<JsonNode> sets, Map<String, String> notesByNode, Duration limit) {
        return sets.stream()
                .filter(set -> set.at("/status/numberReady").asInt(0)
                        < set.at("/status/desiredNumberScheduled").asInt(0))
                .map(set -> {
                    var name = ObjectConditions.name(set).replace("/", KIND);
                    return new Op.AwaitCondition(
                            "the DaemonSet " + ObjectConditions.name(set) + " is ready where it was before",
                            "/api/v1/namespaces/" + asText(set.at("/metadata/namespace")) + "/pods",
                            notesByNode.entrySet().stream()
                                    .filter(note -> (" " + note.getValue()).contains(" " + name + "="))
                                    .map(note -> name + "@" + note.getKey())
                                    .toList(),
                            0,
                            ReadyWorkloads.CONDITION,
                            limit,
                            Duration.ofSeconds(2));
                })
                .filter(wait -> !wait.names().isEmpty())
                .toList();
    }

    /** A node without a pod lacks nothing: the DaemonSet may no longer want one there. */
    static List<Unmet> lacking(Op.AwaitCondition wait, JsonNode pods) {
        var byPlace = Lists.stream(pods.path("items"))
                .collect(Collectors.groupingBy(pod -> of(pod).orElse("") + "@" + asText(pod.at("/spec/nodeName"))));
        return wait.names().stream()
                .map(place -> byPlace.getOrDefault(place, List.of()))
                .filter(own -> !own.isEmpty() && own.stream().noneMatch(ReadyWorkloads::isReady))
                .map(own -> Unmet.of("the DaemonSet's pod " + ObjectConditions.name(own.getFirst()) + " "
                        + PodTrouble.brief(new Doc(own.getFirst()))))
                .toList();
    }
}
