package io.kha.k8s.internal.cluster;

import io.kha.Diagnostic;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.Secret;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.UnexpectedAnswer;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.ParseCache;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code manifests-objects/NAME}: what somebody has changed by hand in an add-on's objects is as their manifest has it again. */
final class ManifestsDrift extends ApiStep implements MaintenanceStep, Destructive {
    private final Manifests addon;
    private final AddonObjects.Cache cache;

    ManifestsDrift(Manifests addon, AddonObjects.Cache cache) {
        super(
                StepId.MANIFESTS_OBJECTS,
                addon.name(),
                "the add-on " + addon.name() + " has no manual changes",
                Records.ALL);
        this.addon = addon;
        this.cache = cache;
    }

    /** How the objects differ that were made from this very manifest. */
    static Map<Desired, ObjectChanges> changes(List<Desired> all, Seen api) {
        Doc.ask(api, all.stream().map(Desired::path).toList());
        var changes = new LinkedHashMap<Desired, ObjectChanges>();
        for (var each : all) {
            Doc.object(api, each.path())
                    .filter(each::is)
                    .ifPresent(there -> changes.put(
                            each, ParseCache.get(api, each, api.api(each.path()), _ -> each.changes(there))));
        }
        ObjectChanges.ask(changes.values(), api);
        return changes;
    }

    /** The objects that cannot be compared, as far as the steps of a plan have asked. */
    Stream<Diagnostic> warnings(Fleet fleet) {
        try {
            return ObjectChanges.untold(changes(fleet), Desired::name, now(fleet)).stream()
                    .map(what -> Diagnostic.warning("add-on " + addon.name(), what, ObjectChanges.UNTOLD_REMEDY));
        } catch (UnknownRead | UnexpectedAnswer _) {
            return Stream.empty(); // there is no cluster yet, or a step refuses the answer
        }
    }

    static String words(Map<Desired, List<String>> byHand) {
        return ManifestChanges.words(byHand.entrySet().stream()
                .map(it -> it.getKey().name() + " was changed by hand in " + Lists.few(it.getValue()))
                .toList());
    }

    private Map<Desired, ObjectChanges> changes(Fleet fleet) {
        return changes(cache.of(fleet.cluster()).in(addon.name(), now(fleet)), now(fleet));
    }

    private static Seen now(Fleet fleet) {
        return fleet.advisory().seen(Fleet.API);
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        seen.get(Records.ALL); // unknown in a restore, whose objects are left to the next plan
        var changes = changes(fleet);
        var byHand = ObjectChanges.byHand(changes, now(fleet));
        changes.keySet().retainAll(byHand.keySet());
        var ops = new ArrayList<Op>();
        changes.forEach((each, it) -> {
            var body = Secret.of(it.applyingBack(now(fleet)));
            var cell = new Cells.Cell<>(id() + each.path(), "with the values that controllers have set", _ -> body);
            ops.add(ObjectOps.apply(
                    "apply " + each.name(), each.path(), fleet.cells().content(cell, Content::of)));
        });
        return Decision.of(words(byHand), ops);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var losses = new ArrayList<Loss>();
        ObjectChanges.byHand(changes(fleet), now(fleet)).forEach((each, fields) -> {
            losses.add(ObjectChanges.loss(each.object(), fields, id(), ""));
            var there = Doc.object(seen, each.path()).orElseThrow();
            losses.addAll(ObjectUpdate.scaledAway(Doc.parse(each.body()), there, seen, id()));
        });
        return losses;
    }
}
