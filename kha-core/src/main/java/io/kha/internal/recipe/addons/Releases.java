package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.PlannedStep;
import io.kha.internal.model.Charts;
import io.kha.internal.model.PublicValues;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** What other chapters ask of Helm's records. */
public final class Releases {
    /** A change of a value or of an object's field, as {@link PublicValues} has it. A side that is not set is a missing node. */
    public record ValueChange(String key, JsonNode before, JsonNode after) {
        static ValueChange of(String key, Map<String, JsonNode> before, Map<String, JsonNode> after) {
            var unset = MissingNode.getInstance();
            return new ValueChange(key, before.getOrDefault(key, unset), after.getOrDefault(key, unset));
        }

        public boolean isHidden() {
            return Stream.of(before, after).allMatch(it -> it.isMissingNode() || it.equals(PublicValues.HIDDEN));
        }

        String sides() {
            return text(before) + " -> " + text(after);
        }

        private static String text(JsonNode side) {
            return side.isMissingNode() ? "(not set)" : PublicValues.text(side);
        }

        @Override
        public String toString() {
            return Shown.plain(key) + ": " + sides();
        }
    }

    private Releases() {}

    /** How the definition's values differ from those that kha has deployed; empty if the release is not as kha has left it. */
    public static List<ValueChange> valueChanges(Chart chart, Fleet fleet) {
        return ChartState.deployed(Revision.of(chart, fleet))
                .filter(ChartState::isOurs)
                .map(deployed -> ChartState.valueChanges(deployed, chart, fleet))
                .orElse(List.of());
    }

    /** Whether Helm has to run for a chart. */
    public static boolean isDue(Chart chart, Fleet fleet) {
        return ChartState.difference(chart, fleet).isPresent();
    }

    /** Whether a release has changes by hand, while Helm need not run and no object is missing. */
    public static boolean isOnlyChangedByHand(Chart chart, Fleet fleet) {
        return ChartObjects.settled(chart, fleet)
                .filter(_ -> ChartRepaired.lines(chart, fleet).isEmpty())
                .filter(it -> !ChartObjects.byHand(chart, it, fleet).isEmpty())
                .isPresent();
    }

    /** By release, the pods of the hooks that these steps would run if they are still those of the last revision. */
    public static Map<String, List<JsonNode>> hookPods(List<PlannedStep> steps, Fleet fleet) {
        var all = new TreeMap<String, List<JsonNode>>();
        if (StepId.CHARTS_REMOVED.isAmong(steps)) {
            ChartsRemoved.dropped(fleet).forEach(last -> all.put(last.name(), hookPods(last, "-delete")));
        }
        for (var chart : Charts.of(fleet.cluster())) {
            if (steps.stream().map(PlannedStep::id).anyMatch(StepId.CHART.ofAddon(chart.name())::equals)) {
                var revisions = Revision.of(chart, fleet);
                var event = ChartState.deployed(revisions).isPresent() ? "-upgrade" : "-install";
                Revision.last(revisions).ifPresent(last -> all.put(last.name(), hookPods(last, event)));
            }
        }
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Helm waits only for Jobs and pods. Each pod gets its hook's kind and name. */
    private static List<JsonNode> hookPods(Revision revision, String event) {
        var pods = new ArrayList<JsonNode>();
        for (var hook : revision.hooks().toList()) {
            var object = ObjectName.of(hook, revision.namespace());
            if (object.kind().matches("Job|Pod")
                    && asText(hook.at("/metadata/annotations/helm.sh~1hook")).contains(event)
                    && new Doc(hook).pod(object.kind()).node() instanceof ObjectNode pod) {
                pod.putObject("metadata")
                        .put("name", object.kind() + " " + object.name())
                        .put("namespace", object.namespace());
                pods.add(pod);
            }
        }
        return pods;
    }

    /** Whether a step upgrades a release that has a DaemonSet, or the Installation from which Calico's operator makes one. */
    public static boolean upgradesDaemonSet(PlannedStep step, Fleet fleet) {
        return Charts.of(fleet.cluster()).stream()
                .filter(chart -> step.id().equals(StepId.CHART.ofAddon(chart.name())) && isDue(chart, fleet))
                .flatMap(chart -> objects(chart, fleet))
                .anyMatch(object -> asText(object.path("kind")).matches("DaemonSet|Installation"));
    }

    /** Whether kha has made a revision of a chart's release. */
    public static boolean isInstalled(Chart chart, Fleet fleet) {
        return !Revision.of(chart, fleet).isEmpty();
    }

    /** Whether Helm is to replace another version of a chart. */
    public static boolean isOfAnotherVersion(Chart chart, Fleet fleet) {
        return ChartState.upgraded(chart, fleet)
                .filter(before -> !before.chart().equals(ChartState.version(chart, fleet)))
                .isPresent();
    }

    /** Whether new pods can be waited for. It needs the list of nodes if the cluster has a cloud provider. */
    public static boolean nodesTakePods(Fleet fleet) {
        return fleet.cluster().outForRepair().isEmpty() && RolloutStatus.canBeAwaited(fleet);
    }

    /** The objects of the revision that is deployed; none if there is no such revision. */
    public static Stream<JsonNode> objects(Chart chart, Fleet fleet) {
        return ChartState.deployed(Revision.of(chart, fleet)).or(() -> ChartState.upgraded(chart, fleet)).stream()
                .flatMap(Revision::documents);
    }

    /** All objects and hooks of a release; empty unless it is deployed with the definition's chart and values. */
    public static Optional<Stream<JsonNode>> objectsIfAsDefined(Chart chart, Fleet fleet) {
        return ChartState.deployed(Revision.of(chart, fleet))
                .filter(it -> ChartState.changes(it, chart, fleet).isEmpty()
                        && it.unreadable().isEmpty())
                .map(it -> Stream.concat(it.documents(), it.hooks().flatMap(ObjectName::unlisted)));
    }

    /** When the deployed revision began, if the data of one of its ConfigMaps is not as in the revision before it. */
    public static Optional<Instant> lastChange(Chart chart, ObjectName config, Fleet fleet) {
        Function<Revision, JsonNode> data = it ->
                it.byObject().getOrDefault(config, MissingNode.getInstance()).path("data");
        return ChartState.deployed(Revision.of(chart, fleet))
                .filter(last -> last.previous(fleet)
                        .filter(before -> !data.apply(before).equals(data.apply(last)))
                        .isPresent())
                .flatMap(Revision::began);
    }
}
