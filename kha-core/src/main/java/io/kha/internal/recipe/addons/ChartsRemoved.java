package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.model.Charts;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.Deletion;
import io.kha.internal.objects.Deletion.Turn;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code charts/removed}: the cluster has no release of kha's that the definition lacks. */
final class ChartsRemoved extends FixedReadsStep implements MaintenanceStep, Destructive, Deletion.Uninstalling {
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    ChartsRemoved() {
        super(StepId.CHARTS_REMOVED, "dropped charts are uninstalled", List.of(Read.file(Helm.PROGRAM)));
    }

    /** The last revision of each release that the definition neither has nor keeps. Those with CRDs, the operators, come last. */
    static List<Revision> dropped(Fleet fleet) {
        var charts = Charts.of(fleet.cluster());
        var dropped = Revision.byRelease(fleet).stream()
                .filter(all -> !all.getFirst().isKept(fleet) && charts.stream().noneMatch(all.getFirst()::isOf))
                .toList();
        var lasts = LiveObjects.together(dropped, revisions -> {
            var last = Revision.last(revisions).orElseThrow();
            return FailedRevisions.objects(revisions, fleet).map(last::with).orElse(last);
        });
        lasts.sort(Comparator.comparing(ChartsRemoved::hasCrds).thenComparing(last -> !needsOperators(last)));
        return lasts;
    }

    private static boolean hasCrds(Revision last) {
        return Stream.concat(last.objects(), last.definitions()).anyMatch(ObjectName::isCrd);
    }

    /** Whether custom resources are left to Helm: a pre-delete hook may need them, or refuse their deletion. */
    static boolean needsOperators(Revision last) {
        return !Rendering.hooks(last.hooks(), "pre-delete").isEmpty()
                && last.objects().anyMatch(object -> Turn.of(object) == Turn.CUSTOM_RESOURCES);
    }

    /** The objects that go when a release is uninstalled, as the API has them. */
    static Map<ObjectName, JsonNode> going(Revision last, Fleet fleet) {
        var now = fleet.advisory();
        var moving = fleet.cached(Move.class, () -> Move.all(fleet));
        var staying =
                Stream.concat(ChartLosses.spared(last, now), moving.stream().map(Move::object));
        var going = ObjectName.live(ObjectName.without(last.objects().toList(), staying.toList(), now), now);
        var owners = List.of("/", last.toString());
        boolean purged = Purge.includes(last.name(), fleet);
        going.values().removeIf(live -> !owners.contains(Helm.release(live)) || (Helm.keeps(live) && !purged));
        return going;
    }

    @Override
    public Map<String, JsonNode> first(Fleet fleet) {
        var now = fleet.advisory();
        var first = new LinkedHashMap<String, JsonNode>();
        if (!fleet.postpones(id()) && (Artifacts.sendsHelm(fleet.cluster()) || Helm.isThere(now))) {
            LiveObjects.together(dropped(now), last -> first(last, fleet)).forEach(first::putAll);
        }
        return first;
    }

    private static Map<String, JsonNode> first(Revision last, Fleet fleet) {
        var until = needsOperators(last) ? Turn.WEBHOOKS : Turn.CUSTOM_RESOURCES;
        var early = last.documents()
                .filter(document -> !Helm.keeps(document) && !last.is("uninstalled"))
                .map(document -> ObjectName.of(document, last.namespace()))
                .filter(object -> Turn.of(object).compareTo(until) <= 0)
                .toList();
        var going = early.isEmpty() ? Map.<ObjectName, JsonNode>of() : going(last, fleet);
        var first = new LinkedHashMap<String, JsonNode>();
        ObjectName.paths(early, fleet.advisory())
                .forEach((object, read) -> first.compute(read.path(), (_, _) -> going.get(object)));
        return first;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Helm.runsOn(seen.host(), fleet) ? removal(fleet) : Decision.satisfied();
    }

    private static Decision removal(Fleet fleet) {
        var ops = new ArrayList<Op>();
        var dropped = dropped(fleet);
        // In a purge all records stay to the end, so that after an interruption the next plan finds the same objects to
        // delete and to spare.
        var forgetting = new ArrayList<Op>();
        for (var last : dropped) {
            var waiting = needsOperators(last) && !hasCrds(last) ? List.of("--wait") : List.<String>of();
            var uninstall = Helm.call("uninstall", last.name(), last.namespace(), TIMEOUT)
                    .with(List.of("--ignore-not-found"))
                    .with(skipsHooks(last, fleet) ? List.of("--no-hooks") : waiting);
            boolean purges = Purge.includes(last.name(), fleet);
            ops.add(Helm.ended(TIMEOUT));
            if (!last.is("deployed") && !last.is("uninstalled")) {
                ops.addAll(Helm.objects("delete", last.blockingHooks()));
            }
            boolean keepsRecord = !fleet.cluster().addons().purged().isEmpty();
            if (!last.is("uninstalled") || !keepsRecord) {
                ops.add(uninstall
                        .with(keepsRecord ? List.of("--keep-history") : List.of())
                        .detached(Helm.limit(TIMEOUT), ApiLists.LEASES));
            }
            if (keepsRecord) {
                var forget = uninstall.using("# plan: delete the record of the release $2 in the namespace $3\n");
                forgetting.add(purges ? 0 : forgetting.size(), forget.attached(Duration.ofMinutes(2), ApiLists.LEASES));
            }
        }
        // A release's own namespace comes last, because it has the record.
        // One by one, because a StatefulSet's claims are no longer found once they are deleted.
        Purge.ofCharts(fleet).keySet().stream()
                .sorted(Comparator.comparing(Turn::of)
                        .thenComparing(it -> it.name().equals(it.namespace())))
                .forEach(object -> ops.addAll(Helm.objects("delete", Stream.of(object))));
        return Decision.of(
                "the definition no longer has "
                        + dropped.stream()
                                .map(last -> last.name() + " in the namespace " + last.namespace())
                                .collect(Collectors.joining(", ")),
                Lists.concat(ops, forgetting));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Helm.runsOn(seen.host(), fleet) ? asNow(fleet, ChartsRemoved::removal) : Decision.satisfied();
    }

    /**
     * Decides on the releases as they are now, which an upgrade does not change. Nothing is destroyed that a plan cannot name: if the API
     * does not answer, that is left to the first plan that can ask it.
     */
    static Decision asNow(Fleet fleet, Function<Fleet, Decision> decide) {
        return Known.asked(() -> decide.apply(fleet.advisory())).orElse(Decision.satisfied());
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var losses = new ArrayList<Loss>();
        var api = Fleet.API.name();
        var dropped = dropped(fleet);
        var deleted = new LinkedHashMap<ObjectName, JsonNode>();
        var owners = new HashMap<ObjectName, String>();
        var reasons = new HashMap<ObjectName, String>();
        for (var each : LiveObjects.together(dropped, last -> Map.entry(last, going(last, fleet)))) {
            var last = each.getKey();
            var going = each.getValue();
            var what = "the release in the namespace " + last.namespace() + " is uninstalled" + fateOfData(last, fleet);
            losses.add(Loss.of(Loss.ADDON, api, last.name(), id(), what).withAddon(last.name()));
            if (going.values().stream().anyMatch(NetworkAgents::is)
                    && successors(last, fleet).map(Chart::namespace).noneMatch(last.namespace()::equals)) {
                losses.add(Loss.of(Loss.NETWORK, api, last.name(), id(), NetworkAgents.LOST));
            }
            deleted.putAll(going);
            going.keySet().forEach(object -> owners.put(object, last.name()));
            var reason = "because the release " + last.name() + " is uninstalled, unless it moves to another chart";
            var unmarked = reason + ". It has lost Helm's annotations, so a Helm after 4.2 may leave it";
            going.forEach(
                    (object, live) -> reasons.put(object, Helm.release(live).equals("/") ? unmarked : reason));
        }
        var purged = Purge.ofCharts(fleet);
        deleted.putAll(ObjectName.live(purged.keySet(), fleet));
        losses.addAll(new Deletion(fleet.seen(Fleet.API), id())
                .losses(
                        deleted,
                        it -> purged.getOrDefault(it, owners.getOrDefault(it, "")),
                        it -> reasons.getOrDefault(it, "because the add-on " + purged.get(it) + " is purged")));
        return losses;
    }

    private static String fateOfData(Revision last, Fleet fleet) {
        var hooks = Rendering.hooks(last.hooks(), "-delete");
        if (!hooks.isEmpty() && !skipsHooks(last, fleet)) {
            return "; kha cannot tell what its delete hooks do: " + String.join(", ", hooks);
        }
        return Purge.includes(last.name(), fleet) ? "" : "; its CRDs, namespaces and PVCs stay, unless they are listed";
    }

    /** The hook of Calico's chart would delete the network that the new release has taken over. */
    private static boolean skipsHooks(Revision last, Fleet fleet) {
        return successors(last, fleet).findAny().isPresent() && last.documents().anyMatch(NetworkAgents::is);
    }

    /** The definition's charts that are this release's chart under another name. */
    private static Stream<Chart> successors(Revision last, Fleet fleet) {
        var name = last.chart().split(" ", -1)[0] + " ";
        return Charts.of(fleet.cluster()).stream()
                .filter(chart -> ChartState.version(chart, fleet).startsWith(name));
    }
}
