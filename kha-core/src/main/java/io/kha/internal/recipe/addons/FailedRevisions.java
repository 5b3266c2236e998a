package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Chart;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code charts/failed}: Helm knows what failed revisions have done. It removes what its last deployed revision had and the next one lacks,
 * so all that a failed one has added would stay for ever. The last failed revision's record therefore gets the objects as they are now, and
 * Helm is told to compare with that. The same holds for a chart that is put back after its removal has failed.
 */
final class FailedRevisions extends FixedReadsStep implements MaintenanceStep {
    /** The keys by which Kubernetes merges the items of its lists. An item may have several; the first one counts. */
    private static final List<String> KEYS =
            List.of("mountPath", "devicePath", "containerPort", "port", "ip", "topologyKey", "name");

    FailedRevisions() {
        super(StepId.CHARTS_FAILED, "Helm tracks the objects that failed revisions left behind", List.of());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var releases = Helm.isThere(fleet) ? Revision.byRelease(fleet) : List.<List<Revision>>of();
        var ops = LiveObjects.together(
                releases,
                revisions -> Revision.last(revisions)
                        .filter(last -> !last.isKept(fleet) && !last.isBase())
                        .flatMap(last -> objects(revisions, fleet).map(manifest -> last.asBase(manifest, fleet))));
        return Decision.of(
                "otherwise Helm would not delete an object that the chart no longer contains",
                ops.stream().flatMap(Optional::stream).toList());
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return ChartsRemoved.asNow(fleet, now -> decide(seen, now));
    }

    /** Whether this step has to come before Helm. A restore does not have it, so it leaves such a release to the next plan. */
    static boolean areUnnoted(Chart chart, Fleet fleet) {
        var revisions = Revision.of(chart, fleet);
        return Revision.last(revisions).filter(last -> !last.isBase()).isPresent()
                && objects(revisions, fleet).isPresent();
    }

    /** The last revision that has succeeded, which may be from before kha took the release over. */
    static Optional<Revision> deployed(List<Revision> revisions, Fleet fleet) {
        return ChartState.deployed(revisions)
                .or(() -> Revision.last(revisions)
                        .flatMap(last -> last.beforeKha(fleet.advisory()))
                        .filter(foreign -> foreign.is("deployed")));
    }

    /** The manifest of what a release has in the cluster after a failure; empty if it has not failed, or has nothing there. */
    static Optional<String> objects(List<Revision> revisions, Fleet fleet) {
        var last = Revision.last(revisions)
                .filter(it -> it.status().matches("failed|pending-.*")
                        || (it.is("uninstalling")
                                && Charts.of(fleet.cluster()).stream().anyMatch(it::isOf)));
        if (last.isEmpty() || last.get().isBase()) {
            return last.map(Revision::manifest);
        }
        var deployed = deployed(revisions, fleet);
        int since = deployed.map(Revision::number).orElse(0);
        var all = Stream.concat(deployed.stream(), revisions.stream().filter(it -> it.number() > since))
                .toList();
        if (all.stream().anyMatch(revision -> revision.unreadable().isPresent())) {
            return Optional.empty();
        }
        var versions = new LinkedHashMap<String, List<JsonNode>>();
        var newest = new LinkedHashMap<String, ObjectName>();
        all.forEach(revision -> revision.documents().forEach(document -> {
            var object = ObjectName.of(document, revision.namespace());
            var key = object.argument();
            versions.computeIfAbsent(key, _ -> new ArrayList<>()).add(document);
            newest.put(key, object);
        }));
        var live = ObjectName.live(newest.values(), fleet.advisory());
        live.values()
                .removeIf(
                        it -> since == 0 && !Helm.release(it).equals(last.get().toString()));
        boolean putBack = last.get().is("uninstalling");
        var manifest = new StringBuilder();
        versions.forEach((key, documents) -> Optional.ofNullable(live.get(newest.get(key)))
                .map(there -> reached(there, documents))
                .map(document -> putBack ? unmarked(document) : document)
                .ifPresent(document -> manifest.append("---\n" + ChartValues.json(document) + "\n")));
        boolean hasSucceeded = since > 0 || (putBack && last.get().number() > 1);
        return Optional.of(manifest.toString()).filter(text -> hasSucceeded || !text.isEmpty());
    }

    /** An upgrade would take the mark of {@link DataSpared} for the chart's, and remove it from the live object. */
    private static JsonNode unmarked(JsonNode document) {
        JsonNode copy = document.deepCopy();
        if (copy.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove("helm.sh/resource-policy");
        }
        return copy;
    }

    /** The fields that any of the versions gives. Where these differ, the object tells which of them it has got. What all give alike stays, so its removal by hand shows. */
    private static JsonNode reached(JsonNode live, List<JsonNode> versions) {
        if (versions.stream().distinct().count() == 1) {
            return versions.getFirst();
        }
        if (live.isObject()) {
            var fields = JSON.createObjectNode();
            versions.getFirst().properties().stream()
                    .filter(it ->
                            versions.stream().allMatch(other -> it.getValue().equals(other.get(it.getKey()))))
                    .forEach(it -> fields.set(it.getKey(), it.getValue().deepCopy()));
            for (var field : live.properties()) {
                var given = versions.stream().map(it -> it.path(field.getKey())).toList();
                if (!given.stream().allMatch(JsonNode::isMissingNode)) {
                    fields.set(field.getKey(), reached(field.getValue(), given));
                }
            }
            // The API has put a Secret's stringData into its data.
            versions.stream()
                    .flatMap(it -> it.path("stringData").properties().stream())
                    .filter(text -> live.path("data").has(text.getKey()))
                    .forEach(text -> fields.withObject("/stringData").set(text.getKey(), text.getValue()));
            return fields;
        }
        var key = KEYS.stream()
                .filter(it -> !live.isEmpty() && Lists.stream(live).allMatch(item -> item.has(it)))
                .findFirst();
        if (key.isEmpty()) {
            return live;
        }
        var items = JSON.createArrayNode();
        for (var item : live) {
            var given = versions.stream()
                    .flatMap(Lists::stream)
                    .filter(other -> other.path(key.get()).equals(item.path(key.get())))
                    .toList();
            if (!given.isEmpty()) {
                items.add(reached(item, given));
            }
        }
        Lists.stream(versions.getFirst())
                .filter(item ->
                        versions.stream().allMatch(other -> Lists.stream(other).anyMatch(item::equals)))
                .filter(item ->
                        Lists.stream(live).noneMatch(it -> it.path(key.get()).equals(item.path(key.get()))))
                .forEach(items::add);
        return items;
    }
}
