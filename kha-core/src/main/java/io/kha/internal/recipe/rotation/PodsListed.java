package io.kha.internal.recipe.rotation;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Rotation;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.components.Components.NewKeys;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.BuiltInStep;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Lists on the first master the pods that started before a stage gave them new credentials. So a later run restarts nothing twice, and
 * no clock decides which pods are old.
 */
record PodsListed(Rotation stage) implements BuiltInStep {
    /** The lines are the stage, the time with which workloads restart, and the UIDs. */
    static final Read.File LIST = Read.text(RotationStep.MARKERS + "pods");

    /** No step may announce this read: the answer must be from this step's turn, not from the beginning of the run. */
    static final Read.Api RUNNING = new Read.Api(
            "/api/v1/pods?fieldSelector=status.phase%21%3DSucceeded,status.phase%21%3DFailed,spec.nodeName%21%3D");

    @Override
    public String id() {
        return StepId.STAGE_PODS_LISTED.in(stage);
    }

    @Override
    public String title() {
        return "the pods with earlier credentials are listed";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(LIST, earlierList(stage));
    }

    /** Where earlier releases kept the list until the stage's pods had ended: the time, then lines that begin with a UID. */
    static Read.File earlierList(Rotation stage) {
        return Read.text(RotationStep.MARKERS + NewKeys.word(stage));
    }

    /** Most programs read the authority only when they start, and some also their token. */
    static boolean concerns(Rotation stage, Fleet fleet) {
        return RotationNote.keysIn(stage, fleet)
                .contains(stage == Rotation.ISSUE_NEW ? Rotation.Key.SERVICE_ACCOUNTS : Rotation.Key.CLUSTER_CA);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!concerns(stage, fleet) || seen.text(LIST.path()).startsWith(stage + "\n")) {
            return Decision.satisfied();
        }
        var earlier = seen.text(earlierList(stage).path());
        if (!earlier.isEmpty()) {
            return Decision.change(
                    "an earlier release of kha has begun to restart the pods",
                    NeededOps.text(seen, LIST.path(), stage + "\n" + earlier.replaceAll(" .*", "")));
        }
        var list = new Cells.Cell<>(
                id(),
                "the pods that run by then",
                making -> stage + "\n" + making.now().truncatedTo(ChronoUnit.SECONDS) + "\n"
                        + withCredentials(fleet, RUNNING)
                                .map(pod -> uid(pod) + "\n")
                                .collect(Collectors.joining()));
        return Decision.change(
                "this rotation stage has not been applied here yet",
                NeededOps.written(LIST.path(), "0644", fleet.cells().content(list, Content::of)));
    }

    static Stream<JsonNode> withCredentials(Fleet fleet, Read.Api pods) {
        return ApiLists.items(fleet, pods).stream()
                .filter(pod -> !asText(pod.at("/metadata/annotations/io.kha~1reloads-credentials"))
                        .equals("true"))
                .filter(pod -> Lists.stream(pod.at("/spec/volumes"))
                        .flatMap(volume ->
                                Stream.concat(Stream.of(volume), Lists.stream(volume.at("/projected/sources"))))
                        .anyMatch(source -> source.has("serviceAccountToken")
                                || asText(source.at("/configMap/name")).equals("kube-root-ca.crt")
                                || asText(source.at("/secret/secretName")).contains("-token-")));
    }

    static String uid(JsonNode pod) {
        return asText(pod.at("/metadata/uid"));
    }
}
