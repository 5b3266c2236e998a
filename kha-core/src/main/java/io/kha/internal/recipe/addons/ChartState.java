package io.kha.internal.recipe.addons;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Chart;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.model.PublicValues;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.addons.Releases.ValueChange;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.internal.util.YamlTrees;
import io.kha.transport.Content;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** How a release differs from its chart in the definition. Says nothing of a secret value but its key. */
final class ChartState {
    private static final String MADE = "kha: ";
    private static final String SECRET = "; secret values: ";

    /** Helm keeps all numbers as floating ones. */
    private static final Comparator<JsonNode> SAME =
            (a, b) -> a.isNumber() && b.isNumber() ? Double.compare(a.asDouble(0), b.asDouble(0)) : a.equals(b) ? 0 : 1;

    private ChartState() {}

    /** The archive on this machine, or that of the folder; empty for a chart from a repository, unless a bundle has it. */
    static Optional<Content.Local> archive(Chart chart, Fleet fleet) {
        return Optional.ofNullable(fleet.inventory().charts().get(chart.name())).map(it -> it.file());
    }

    /** The description that kha gives to a revision. Helm does not pass it on, so it also tells that nobody has made a later one. */
    static String description(Chart chart, Fleet fleet) {
        return MADE
                + origin(chart, fleet)
                + SECRET
                + ChartValues.json(chart.secretValues().keySet());
    }

    static String origin(Chart chart, Fleet fleet) {
        return chart.path().isEmpty()
                ? chart.repository() + "/" + chart.chart() + " " + chart.version()
                : "sha256 "
                        + archive(chart, fleet)
                                .map(file -> file.sha256().substring(0, 16))
                                .orElse("unknown");
    }

    /** The chart's name and version, as {@link Revision#chart} has them; empty if its files do not tell. */
    static String version(Chart chart, Fleet fleet) {
        if (chart.path().isEmpty()) {
            return chart.chart() + " " + chart.version();
        }
        var archive = fleet.inventory().charts().get(chart.name());
        return archive == null ? "" : archive.version();
    }

    /** The charts for which Helm has to run. */
    static List<Chart> due(Fleet fleet) {
        LiveObjects.together(Charts.of(fleet.cluster()), chart -> difference(chart, fleet));
        return Charts.of(fleet.cluster()).stream()
                .filter(chart -> difference(chart, fleet).isPresent())
                .toList();
    }

    /** The revision whose objects Helm replaces, with what failed ones have left; empty if Helm need not run, or finds nothing. */
    static Optional<Revision> upgraded(Chart chart, Fleet fleet) {
        var revisions = Revision.of(chart, fleet);
        if (revisions.isEmpty() && chart.takesOver()) {
            return Revision.foreign(chart, fleet);
        }
        if (difference(chart, fleet).isEmpty()) {
            return Optional.empty();
        }
        var left = FailedRevisions.objects(revisions, fleet);
        return FailedRevisions.deployed(revisions, fleet)
                .or(() -> Revision.last(revisions)
                        .filter(last -> left.isPresent() || (last.is("failed") && last.number() > 1)))
                .map(revision -> left.map(revision::with).orElse(revision));
    }

    /** Why Helm has to run for a release of kha's; empty if it is as defined. */
    static Optional<String> difference(Chart chart, Fleet fleet) {
        return difference(chart, fleet, true);
    }

    /** Findings go to people outside a review of the definition, so {@code verify} names the keys without their values. */
    static Optional<String> difference(Chart chart, Fleet fleet, boolean withValues) {
        var revisions = Revision.of(chart, fleet);
        var last = Revision.last(revisions).filter(revision -> !revision.is("uninstalled"));
        if (last.isEmpty()) {
            return Optional.of("the release is not installed");
        }
        var reasons = new ArrayList<String>();
        if (!last.get().is("deployed")) {
            reasons.add("revision " + last.get().number() + " has the status "
                    + last.get().status());
        }
        if (last.get().isUnfinished()) {
            reasons.add("the installation has not finished");
        }
        deployed(revisions)
                .ifPresent(deployed -> reasons.addAll(fleet.cached(
                        List.of(ChartState.class, deployed, withValues),
                        () -> changes(deployed, chart, fleet, withValues))));
        if (reasons.isEmpty()) {
            reasons.addAll(fleet.cached(
                    List.of(ChartKinds.class, chart.name()), () -> ChartKinds.differences(chart, last.get(), fleet)));
        }
        return Optional.of(String.join("; ", reasons)).filter(words -> !words.isEmpty());
    }

    static Optional<Revision> deployed(List<Revision> revisions) {
        return Revision.last(
                revisions.stream().filter(revision -> revision.is("deployed")).toList());
    }

    /** What the definition changes in a revision. */
    static List<String> changes(Revision deployed, Chart chart, Fleet fleet) {
        return changes(deployed, chart, fleet, true);
    }

    private static List<String> changes(Revision deployed, Chart chart, Fleet fleet, boolean withValues) {
        var reasons = new ArrayList<String>();
        var noted = deployed.description().split(SECRET, 2);
        if (!isOurs(deployed)) {
            reasons.add("revision " + deployed.number() + " (" + deployed.chart() + ") was not installed by kha");
        } else if (!noted[0].equals(MADE + origin(chart, fleet))) {
            reasons.add("the chart changes from " + deployed.chart() + " (" + noted[0].substring(MADE.length())
                    + ") to "
                    + (chart.path().isEmpty()
                            ? origin(chart, fleet)
                            : (Shown.plain(version(chart, fleet)) + " (" + origin(chart, fleet) + ")").strip()));
        }
        var keys = changedKeys(deployed, chart, fleet);
        if (keys.isEmpty()) {
            return reasons;
        }
        var told = withValues
                ? valueChanges(deployed, chart, fleet).stream()
                        .map(ValueChange::toString)
                        .collect(Collectors.joining(Shown.BREAK))
                : Lists.few(keys.stream().map(Shown::plain).toList());
        return Lists.with(reasons, "values change: " + told);
    }

    private static Set<String> changedKeys(Revision deployed, Chart chart, Fleet fleet) {
        var before = ChartValues.scalars(deployed.values());
        var after = ChartValues.scalars(ChartValues.of(chart, fleet.cluster()));
        var keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.removeIf(key -> before.getOrDefault(key, MissingNode.getInstance())
                .equals(SAME, after.getOrDefault(key, MissingNode.getInstance())));
        return keys;
    }

    static List<ValueChange> valueChanges(Revision deployed, Chart chart, Fleet fleet) {
        var shown = publicValues(deployed, chart, Stream.empty(), fleet);
        var was = isOurs(deployed)
                ? shown.values(deployed.values())
                : ChartValues.scalars(ChartValues.masked(deployed.values(), asText(PublicValues.HIDDEN), _ -> false));
        var is = shown.values(ChartValues.of(chart, fleet.cluster()));
        return changedKeys(deployed, chart, fleet).stream()
                .map(key -> ValueChange.of(key, was, is))
                .toList();
    }

    /** What may be shown of an upgrade of this revision, whose new objects may be known. */
    static PublicValues publicValues(Revision before, Chart chart, Stream<JsonNode> rendered, Fleet fleet) {
        var objects = Stream.of(before.documents(), before.hooks(), rendered).flatMap(some -> some);
        return new PublicValues(
                chart, fleet.cluster(), before.values(), declaredKeys(before), objects.flatMap(ObjectName::unlisted));
    }

    /** Only such a revision tells which of its values are secret. */
    static boolean isOurs(Revision revision) {
        return revision.description().startsWith(MADE) && revision.description().contains(SECRET);
    }

    /** The values of an installation, as further lines of its reason. */
    static String values(Chart chart, Fleet fleet) {
        var shown = new PublicValues(chart, fleet.cluster(), MissingNode.getInstance(), Set.of(), Stream.empty());
        return shown.values(ChartValues.of(chart, fleet.cluster())).entrySet().stream()
                .map(it -> Shown.BREAK + Shown.plain(it.getKey()) + ": " + PublicValues.text(it.getValue()))
                .collect(Collectors.joining());
    }

    /** The keys of a revision's values that were given as secret, or look so. */
    static Set<String> secretKeys(Revision revision) {
        var keys = new TreeSet<>(ChartValues.lookingSecret(revision.values()).keySet());
        keys.addAll(declaredKeys(revision));
        return keys;
    }

    private static Set<String> declaredKeys(Revision revision) {
        var keys = new TreeSet<String>();
        if (isOurs(revision)) {
            YamlTrees.ifReadable("keys: " + revision.description().split(SECRET, 2)[1])
                    .forEach(list -> list.path("keys").forEach(key -> keys.add(asText(key))));
        }
        return keys;
    }
}
