package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.objects.Deletion;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What Helm would delete, and what Kubernetes would delete after it. Each method takes a fleet without planned changes. */
final class ChartLosses {
    private ChartLosses() {}

    /** The objects of a revision that Helm must not delete: those with data, those of manifests, and those that were there before kha. */
    static Stream<ObjectName> spared(Revision revision, Fleet now) {
        var others = new ArrayList<>(Purge.objects(now));
        others.removeAll(unfit(revision, now));
        if (!now.cluster().addons().purged().contains(revision.name())) {
            revision.beforeKha(now).ifPresent(found -> found.objects().forEach(others::add));
        }
        var shared = ObjectName.among(revision.objects().toList(), others, now);
        return revision.objects().filter(object -> object.holdsData() || shared.contains(object));
    }

    /** The objects of manifests that a release's cannot be changed into. Helm deletes its own, and they are made anew. */
    private static Set<ObjectName> unfit(Revision revision, Fleet now) {
        var given = new HashMap<ObjectName, JsonNode>();
        Purge.documents(now).values().forEach(given::putAll);
        var live = ObjectName.live(
                ObjectName.among(given.keySet(), revision.objects().toList(), now), now);
        live.entrySet()
                .removeIf(each -> Move.isOfManifests(each.getValue())
                        || Move.fits(each.getKey(), Objects.requireNonNull(given.get(each.getKey())), each.getValue()));
        return live.keySet();
    }

    /** What is lost when Helm runs for a chart, as far as that is known: without a rendering it is not. */
    static List<Loss> of(Chart chart, String step, Fleet now) {
        var losses = new ArrayList<Loss>();
        var before = ChartState.upgraded(chart, now);
        var unknown = new ObjectName("", "?", chart.namespace(), chart.name());
        before.flatMap(Revision::unreadable)
                .map("the upgrade may delete objects that kha does not know, because "::concat)
                .ifPresent(what -> losses.add(unknown.loss(Loss.OBJECT, step, what)));
        var rendering = ChartState.difference(chart, now).isEmpty()
                ? Optional.<Rendering>empty()
                : Rendering.of(chart, before.isPresent() ? Rendering.Mode.EARLY : Rendering.Mode.CLIENT, now);
        // A definition that goes back to the deployed revision after a failure gives that one's objects.
        var known = rendering
                .map(Rendering::objects)
                .or(() -> ChartState.deployed(Revision.of(chart, now))
                        .filter(deployed -> before.isPresent()
                                && ChartState.changes(deployed, chart, now).isEmpty())
                        .map(Revision::byObject));
        before.ifPresent(revision -> losses.addAll(byHand(chart, revision, known, step, now)));
        var crds = rendering.map(it -> ChartKinds.all(it, now)).orElse(List.of());
        LiveObjects.together(crds, it -> it.losses("the chart " + chart.name(), step))
                .forEach(losses::addAll);
        if (known.isEmpty()) {
            return losses;
        }
        var given = known.get();
        if (before.isPresent()) {
            var staying = Lists.concat(given.keySet(), spared(before.get(), now).toList());
            var going =
                    ObjectName.live(ObjectName.without(before.get().objects().toList(), staying, now), now);
            going.values().removeIf(Helm::keeps);
            if (!going.isEmpty()
                    && rendering.filter(it -> it.mode() == Rendering.Mode.EARLY).isPresent()) {
                // What moves into another chart may not be marked as kept yet.
                var moving = now.cached(Move.class, () -> Move.all(now)).stream()
                        .map(Move::object)
                        .toList();
                going.keySet().removeAll(ObjectName.among(going.keySet(), moving, now));
            }
            var what = "deleted, because the chart " + chart.name() + " no longer contains it";
            // A Job cannot be changed, so charts give it another name in each revision. One that has ended is no loss.
            going.values().stream()
                    .filter(live -> !new Doc(live).isEndedJob())
                    .forEach(live -> losses.add(ObjectName.of(live, "").loss(Loss.OBJECT, step, what)));
            var uids = going.values().stream().map(LiveObjects::uid).collect(Collectors.toSet());
            losses.addAll(new Deletion(now.seen(Fleet.API), step).ownedClaims(uids));
            losses.addAll(emptiedSecrets(before.get(), given, step));
        }
        return Lists.concat(losses, scaledDown(before, given, step, now));
    }

    /** The claims that StatefulSets lose when they get these documents. */
    static List<Loss> scaledDown(Optional<Revision> before, Map<ObjectName, JsonNode> given, String step, Fleet now) {
        var losses = new ArrayList<Loss>();
        var sets = given.keySet().stream()
                .filter(object -> object.kind().equals("StatefulSet"))
                .toList();
        var deletion = new Deletion(now.seen(Fleet.API), step);
        var earlier = before.map(Revision::byObject).orElse(Map.of());
        ObjectName.live(sets, now).forEach((object, live) -> {
            var wanted = Objects.requireNonNull(given.get(object));
            var old = earlier.getOrDefault(object, wanted); // Helm removes a field that only this one has
            losses.addAll(
                    deletion.scaledAway(live, wanted, field -> old.at(field).isValueNode()));
        });
        return losses;
    }

    /** Helm gives each field of the new revision its value, whoever has changed it. */
    private static List<Loss> byHand(
            Chart chart, Revision before, Optional<Map<ObjectName, JsonNode>> given, String step, Fleet now) {
        var fields = ChartObjects.byHand(chart, before, now);
        given.ifPresent(objects -> {
            var earlier = Map.copyOf(fields);
            fields.clear();
            LiveObjects.together(
                            ChartObjects.compared(chart, objects, now).entrySet(),
                            it -> Map.entry(
                                    it.getKey(),
                                    it.getValue()
                                            .overwritten(
                                                    earlier.getOrDefault(it.getKey(), List.of()), now.seen(Fleet.API))))
                    .forEach(it -> fields.put(it.getKey(), it.getValue()));
        });
        var unless = given.isPresent() ? "" : "the chart now sets the same value";
        return fields.entrySet().stream()
                .filter(it -> !it.getValue().isEmpty())
                .map(it -> ObjectChanges.loss(it.getKey(), it.getValue(), step, unless))
                .toList();
    }

    /** A value that is missing among the chart's values gives an empty password, and the Secret may have had the only copy. */
    private static List<Loss> emptiedSecrets(Revision before, Map<ObjectName, JsonNode> given, String step) {
        var losses = new ArrayList<Loss>();
        for (var old : before.documents().toList()) {
            var object = ObjectName.of(old, before.namespace());
            var next = given.get(object);
            if (next != null && object.kind().equals("Secret")) {
                var lost = filledKeys(old)
                        .filter(key -> filledKeys(next).noneMatch(key::equals))
                        .toList();
                if (!lost.isEmpty()) {
                    var what = "the chart " + before.name() + " removes or empties these keys: " + Lists.few(lost);
                    losses.add(object.loss(Loss.OBJECT_DATA, step, what));
                }
            }
        }
        return losses;
    }

    private static Stream<String> filledKeys(JsonNode secret) {
        return Stream.of("data", "stringData")
                .flatMap(field -> secret.path(field).properties().stream())
                .filter(entry -> !entry.getValue().asString("").isEmpty())
                .map(Map.Entry::getKey)
                .distinct();
    }
}
