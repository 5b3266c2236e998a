package io.kha.k8s.internal.cluster;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Addon;
import io.kha.Chart;
import io.kha.Cluster;
import io.kha.Loss;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.Deletion;
import io.kha.internal.objects.Deletion.Turn;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepSeries;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.Wait;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Recipe;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * {@code addons/objects-removed}: the objects that manifests had, and that nothing in the definition has any more, are deleted. An object
 * that does not carry kha's digest is somebody else's, and is only forgotten. One that was there before kha is given back.
 * The webhooks and custom resources of dropped charts go in the same turns.
 */
final class ManifestsRemoved extends ApiStep implements MaintenanceStep, Destructive, StepSeries.Linked {
    private final AddonObjects.Cache cache;
    private final List<Deletion.Uninstalling> charts;

    /**
     * What is to be done.
     *
     * @param deleted the objects that go, as the API has them
     * @param returned the objects that stay because they are not kha's alone, as the API has them
     * @param forgotten all objects that leave the record
     * @param left the record afterwards
     * @param staying all objects that the definition has
     */
    private record Removal(
            Map<Installed, Doc> deleted,
            Map<Installed, Doc> returned,
            List<Installed> forgotten,
            Collection<Installed> left,
            List<Installed> staying) {}

    ManifestsRemoved(AddonObjects.Cache cache) {
        this(cache, List.of());
    }

    private ManifestsRemoved(AddonObjects.Cache cache, List<Deletion.Uninstalling> charts) {
        super(StepId.ADDONS_OBJECTS_REMOVED, "the objects that add-ons have dropped are deleted", Records.ALL);
        this.cache = cache;
        this.charts = charts;
    }

    /** A restore, or a recipe without that step, uninstalls no chart. */
    @Override
    public Step in(Recipe recipe, Cluster cluster) {
        var placed = recipe.placements().stream()
                .filter(it -> it.step() instanceof Deletion.Uninstalling
                        && !it.where().apply(cluster).isEmpty())
                .map(it -> (Deletion.Uninstalling) it.step());
        return new ManifestsRemoved(cache, placed.toList());
    }

    private Removal removal(Seen seen, Cluster cluster) {
        var noted = Records.installed(seen);
        if (noted.isEmpty() || !cache.of(cluster).isWhole()) {
            return new Removal(Map.of(), Map.of(), List.of(), List.of(), List.of());
        }
        Doc.ask(seen, cache.of(cluster).discovery());
        var wanted = cache.of(cluster).wanted(seen);
        var kept = cluster.addons().kept();
        var ofKept = noted.values().stream().filter(each -> kept.contains(each.addon()));
        var staying =
                Lists.concat(wanted.values(), ofKept.toList(), cache.of(cluster).others());
        var identities = staying.stream().map(Installed::identity).collect(Collectors.toSet());
        var left = new LinkedHashMap<>(noted);
        left.putAll(wanted);
        var dropped = noted.values().stream()
                .filter(each -> !wanted.containsKey(each.identity())
                        && !kept.contains(each.addon())
                        && !cache.of(cluster).mayMean(each, seen))
                .filter(each -> !each.holdsData() || cluster.addons().purged().contains(each.addon()))
                .toList();
        Doc.ask(seen, dropped.stream().map(Installed::path).toList());
        var deleted = new LinkedHashMap<Installed, Doc>();
        var returned = new LinkedHashMap<Installed, Doc>();
        for (var each : dropped) {
            left.remove(each.identity());
            Doc.object(seen, each.path())
                    .filter(ObjectOps::isMarked)
                    .filter(_ -> !identities.contains(each.identity()))
                    .filter(_ -> !each.kind().equals("Namespace")
                            || !Deletion.sparesNamespace(each.object().name()))
                    .ifPresent(object ->
                            (FoundObjects.includes(each.path(), object, seen) ? returned : deleted).put(each, object));
        }
        return new Removal(deleted, returned, dropped, left.values(), staying);
    }

    /** An object gets the values of its copy again. Without a copy it only loses kha's digest. */
    private static List<Op> returning(Installed each, Doc there, Seen seen, Fleet fleet) {
        var copy = FoundObjects.copy(each.path(), there, seen);
        if (copy.isEmpty()) {
            var patch = "{\"metadata\":{\"annotations\":{\"" + ObjectOps.DIGEST + "\":null}}}";
            return List.of(ObjectOps.merge("leave " + each + " as it is", each.path(), Content.of(patch)));
        }
        var fields = ManagedFields.dropped(Doc.NOTHING, there);
        return Lists.with(
                FoundObjects.givingBack(each.toString(), each.path(), there, copy.get(), fields, fleet).stream()
                        .toList(),
                FoundObjects.leaving(each, there));
    }

    /** Takes the objects that leave the record out of the other records. */
    private List<Op> forgetting(List<Installed> forgotten, Seen seen, Fleet fleet) {
        var ops = new ArrayList<Op>();
        forgotten.stream()
                .filter(each -> JobRuns.of(each.path(), seen).isPresent())
                .forEach(each -> ops.add(JobRuns.write(each.path(), List.of(), true, fleet.cluster())));
        var keys = forgotten.stream().map(each -> FoundObjects.key(each.path())).toList();
        if (keys.stream().anyMatch(FoundObjects.stored(seen)::containsKey)) {
            var copies =
                    FoundObjects.with(cache.of(fleet.cluster()).wanted(seen).values(), seen);
            keys.forEach(copies::remove);
            ops.add(FoundObjects.write(copies, fleet));
        }
        return ops;
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var removal = removal(seen, cluster);
        var deleted = new TreeMap<Installed, Doc>(Comparator.comparing(each -> each + " " + each.path()));
        deleted.putAll(removal.deleted());
        charts.forEach(step -> step.first(fleet)
                .forEach((path, live) ->
                        deleted.put(new Installed("charts", asText(live.path("kind")), path), new Doc(live))));
        var staying = new ArrayList<ObjectName>();
        removal.staying().forEach(each -> staying.add(each.object()));
        Lists.only(Chart.class, AllAddons.of(cluster)).forEach(chart -> staying.add(ObjectName.release(chart)));
        for (var entry : removal.deleted().entrySet()) {
            var each = entry.getKey();
            if (each.holdsData()
                    && staying.stream().anyMatch(Deletion.holds(entry.getValue().node()))) {
                return Decision.refused(
                        "addons.purge",
                        each + " of the add-on " + each.addon()
                                + " holds objects that are still in the definition, and they would be deleted with it",
                        "add it to the manifests of an add-on that stays, or remove " + each.addon() + " from purge");
            }
            var release = releaseIn(each, seen);
            if (release.isPresent()) {
                return Decision.refused(
                        "addons.purge",
                        each + " of the add-on " + each.addon() + " contains the Helm release " + release.get()
                                + ", which Helm could not uninstall without that namespace",
                        "remove " + each.addon() + " from purge for this apply, and purge it in the next one");
            }
        }
        var ops = new ArrayList<Op>();
        // First, so that they no longer name objects that go.
        removal.returned().forEach((each, there) -> ops.addAll(returning(each, there, seen, fleet)));
        Stream.of(Turn.values()).forEach(turn -> ops.addAll(deleting(turn, deleted)));
        if (!removal.forgotten().isEmpty()) {
            ops.addAll(forgetting(removal.forgotten(), seen, fleet));
            var lines = Installed.lines(removal.left());
            ops.add(Records.write(ManifestsNoted.NOTE, Installed.RECORD, lines, true, cluster));
        }
        var addons = deleted.keySet().stream()
                .map(Installed::addon)
                .distinct()
                .sorted()
                .toList();
        return Decision.of(
                (addons.isEmpty()
                                ? "kha's record lists objects that it no longer manages"
                                : "the definition has dropped objects of " + String.join(", ", addons))
                        + (removal.returned().isEmpty()
                                ? ""
                                : "; these stay, because they existed before kha managed them or belong to Helm: "
                                        + removal.returned().keySet().stream()
                                                .map(Installed::toString)
                                                .collect(Collectors.joining(", "))),
                ops);
    }

    /** A release of kha's whose record is in this namespace. Dropped charts are uninstalled only after this step. */
    private static Optional<String> releaseIn(Installed each, Seen seen) {
        return !each.kind().equals("Namespace")
                ? Optional.empty()
                : Doc.list(seen, each.path() + "/secrets?labelSelector=io.kha/chart,owner%3Dhelm").stream()
                        .map(record -> record.text("metadata", "labels", "name"))
                        .findFirst();
    }

    /** Deletes the objects of a turn, and then waits for those that take their time. */
    private static List<Op> deleting(Turn turn, Map<Installed, Doc> objects) {
        var deletes = new ArrayList<Op>();
        var waits = new ArrayList<Op>();
        objects.forEach((each, live) -> {
            if (Turn.of(each.object()) == turn) {
                if (!Pods.leaving(live)) {
                    deletes.add(ObjectOps.deleteWithDependents("delete " + each, each.path(), live));
                }
                if (each.holdsData() || live.has("metadata", "finalizers")) {
                    waits.add(Wait.gone(each + " is gone", each.path(), live.text("metadata", "uid")));
                }
            }
        });
        return Lists.concat(deletes, waits);
    }

    /** Nothing is deleted that a plan cannot name now. What a restore brings back is left to the next plan. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var now = fleet.advisory();
        return Records.ifKnown(() -> decideOnAnswers(now.seen(Fleet.API), now)).orElse(Decision.satisfied());
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var present = AllAddons.of(fleet.cluster()).stream().map(Addon::name).toList();
        var removal = removal(seen, fleet.cluster());
        var deleted = removal.deleted().keySet();
        var losses = new ArrayList<Loss>();
        deleted.stream()
                .map(Installed::addon)
                .distinct()
                .filter(addon -> !present.contains(addon))
                .forEach(addon -> losses.add(
                        loss(Loss.ADDON, addon, "the add-on is removed").withAddon(addon)));
        removal.deleted().entrySet().stream()
                .filter(each -> NetworkAgents.is(each.getValue().node()))
                .map(each -> loss(Loss.NETWORK, each.getKey().addon(), NetworkAgents.LOST))
                .distinct()
                .forEach(losses::add);
        var live = new LinkedHashMap<Installed, JsonNode>();
        removal.deleted().forEach((each, object) -> live.put(each, object.node()));
        losses.addAll(new Deletion(seen, id())
                .losses(
                        live,
                        Installed::addon,
                        each -> each.holdsData()
                                ? "because the add-on " + each.addon() + " is purged"
                                : "because the definition no longer has it in the add-on " + each.addon()));
        removal.returned()
                .forEach((each, there) -> FoundObjects.copy(each.path(), there, seen)
                        .ifPresent(copy -> {
                            if (ManagedFields.dropped(Doc.NOTHING, there).stream()
                                    .anyMatch(field -> !field.equals(ManagedFields.DIGEST)
                                            && !ManagedFields.at(copy, field).equals(ManagedFields.at(there, field)))) {
                                var what = "the fields that the add-on " + each.addon()
                                        + " has set are reverted to their values from before kha took the object over";
                                losses.add(each.object()
                                        .loss(Loss.OBJECT_DATA, id(), what)
                                        .withAddon(each.addon()));
                                losses.addAll(ObjectUpdate.scaledAway(copy, there, seen, id()));
                            }
                        }));
        return losses;
    }

    private Loss loss(String kind, String name, String what) {
        return Loss.of(kind, Fleet.API.name(), name, id(), what);
    }
}
