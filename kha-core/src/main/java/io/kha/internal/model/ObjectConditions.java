package io.kha.internal.model;

import static io.kha.internal.util.JsonTrees.asText;
import static io.kha.internal.util.JsonTrees.findTexts;

import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.objects.Unmet;
import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import io.kha.internal.util.TextDigest;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** What kha waits for in the API although no object has it in {@code status.conditions}. */
public final class ObjectConditions {
    /** Each workload of the list has replaced its pods, by the rules of {@code kubectl rollout status}. */
    public static final String ROLLED_OUT = "io.kha/RolledOut";

    /** The list has no object with one of the given UIDs. Names would not do: a StatefulSet uses them again. */
    public static final String GONE = "io.kha/Gone";

    /** The list has an object of each of the given names. */
    public static final String LISTED = "io.kha/Listed";

    /** The kinds of an API version include the given ones. */
    private static final String SERVED = "io.kha/Served";

    private static final String AUTHORITY = "io.kha/Authority=";

    private ObjectConditions() {}

    /** Each object of the list has this value under {@code data["ca.crt"]}. */
    public static String authority(String value) {
        return AUTHORITY + TextDigest.of(value);
    }

    /** The objects that lack the condition; empty for other conditions. Shows no content: the list may have Secrets. */
    public static Optional<List<Unmet>> lacking(Op.AwaitCondition wait, String answer) {
        return lacking(wait, answer, (_, _) -> false);
    }

    /** The same without the rollouts of excused workloads, which are tested with their kind. */
    public static Optional<List<Unmet>> lacking(
            Op.AwaitCondition wait, String answer, BiPredicate<String, JsonNode> excused) {
        var condition = wait.condition();
        if (condition.equals(SERVED)) {
            var served = findTexts(JsonTrees.orMissing(answer), "kind");
            return Optional.of(wait.names().stream()
                    .filter(kind -> !served.contains(kind))
                    .map(kind -> Unmet.of(wait.path() + " has no kind " + kind))
                    .toList());
        }
        if (!Set.of(
                                ROLLED_OUT,
                                GONE,
                                LISTED,
                                ReadyWorkloads.CONDITION,
                                InitializedNodes.CONDITION,
                                NetworkWorkloads.CONDITION,
                                ReleaseWorkloads.CONDITION)
                        .contains(condition)
                && !condition.startsWith(AUTHORITY)) {
            return Optional.empty();
        }
        var list = JsonTrees.orMissing(answer);
        if (!list.has("items")) {
            return Optional.of(List.of(Unmet.of("GET " + wait.path() + " answered no list")));
        }
        if (condition.equals(ReadyWorkloads.CONDITION)) {
            return Optional.of(ReadyWorkloads.lacking(wait, list));
        }
        var kind = asText(list.path("kind")).replaceFirst("List$", "");
        if (condition.equals(ReleaseWorkloads.CONDITION)) {
            return Optional.of(ReleaseWorkloads.lacking(wait, Lists.stream(list.path("items")), excused));
        }
        if (condition.equals(NetworkWorkloads.CONDITION)) {
            return Optional.of(NetworkWorkloads.lacking(wait, Lists.stream(list.path("items"))));
        }
        if (condition.equals(LISTED)) {
            var listed = Lists.stream(list.path("items"))
                    .map(object -> asText(object.at("/metadata/name")))
                    .collect(Collectors.toSet());
            return Optional.of(wait.names().stream()
                    .filter(name -> !listed.contains(name))
                    .map(name -> Unmet.of(name, "does not exist"))
                    .toList());
        }
        if (condition.equals(InitializedNodes.CONDITION)) {
            return Optional.of(uninitialized(wait.names(), list));
        }
        var uids = Set.copyOf(wait.names());
        Function<JsonNode, String> lack = condition.equals(ROLLED_OUT)
                ? object -> new RolloutStatus(kind, new Doc(object)).lack().orElse("")
                : condition.equals(GONE)
                        ? object -> uids.contains(asText(object.at("/metadata/uid"))) ? "still exists" : ""
                        : object -> condition.equals(authority(asText(object.at("/data/ca.crt"))))
                                ? ""
                                : "has a different ca.crt";
        return Optional.of(Lists.stream(list.path("items"))
                .filter(object -> !lack.apply(object).isEmpty() && !excused.test(kind, object))
                .map(object -> condition.equals(ROLLED_OUT)
                        ? Unmet.ofWorkload(kind, object, lack.apply(object))
                        : Unmet.of(object, lack.apply(object)))
                .toList());
    }

    /** The named nodes that still wait for a cloud's controller. */
    private static List<Unmet> uninitialized(List<String> names, JsonNode list) {
        var waiting = Lists.stream(list.path("items"))
                .collect(Collectors.toMap(
                        node -> asText(node.at("/metadata/name")), InitializedNodes::isWaiting, (a, _) -> a));
        return names.stream()
                .filter(name -> waiting.getOrDefault(name, true))
                .map(
                        name -> Unmet.of(
                                name,
                                waiting.containsKey(name)
                                        ? "no cloud-controller-manager has initialized the node, so it has the taint "
                                                + InitializedNodes.TAINT
                                        : "does not exist; the cloud-controller-manager deletes a node whose machine it does not find"))
                .toList();
    }

    /** The namespace and name of an object. */
    public static String name(JsonNode object) {
        return asText(object.at("/metadata/namespace")) + "/" + asText(object.at("/metadata/name"));
    }
}
