package io.kha.k8s.internal.cluster;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Loss;
import io.kha.internal.objects.CrdChange;
import io.kha.internal.objects.Deletion;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.DryRun;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.ChangedFields;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What an object of the cluster needs before it gets another manifest, and what it loses by that.
 *
 * @param addon whether it is an add-on's, so that kha's records have it
 */
record ObjectUpdate(Desired desired, Doc there, boolean addon, Seen api, Fleet fleet) {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private Doc wanted() {
        return Doc.parse(desired.body());
    }

    /** For dry runs, whose answers bind no saved plan. */
    private Seen now() {
        return fleet.advisory().seen(Fleet.API);
    }

    private boolean changes() {
        return there.has() && !desired.is(there);
    }

    /** The apply as a dry run. None for a CRD, which is large, nor for a chart's object, which Helm may delete first. */
    Optional<DryRun> dryRun() {
        return changes()
                        && ApiRelease.of(fleet.cluster()).hasServerSideApply()
                        && !there.kind().equals("CustomResourceDefinition")
                        && !there.has("metadata", "annotations", "meta.helm.sh/release-name")
                ? Optional.of(ObjectOps.dryRun(desired.path(), desired.body()))
                : Optional.empty();
    }

    /** A Job cannot be changed, so one that has ended is made anew. */
    boolean isReplaced() {
        return changes()
                && there.isEndedJob()
                && (desired.passing()
                        || dryRun().filter(run -> !run.immutable(now()).isEmpty())
                                .isPresent());
    }

    Optional<Decision> refusal(String owner) {
        return dryRun().filter(_ -> !isReplaced())
                .flatMap(run -> run.refusal(owner, desired.name(), now()))
                .or(() -> crd().flatMap(it -> it.refusal(owner, "manifest")));
    }

    private Optional<CrdChange> crd() {
        return changes() && CrdChange.isCrd(there.node())
                ? Optional.of(new CrdChange(wanted().node(), there.node(), now()))
                : Optional.empty();
    }

    List<List<String>> dropped() {
        return ManagedFields.dropped(wanted(), there);
    }

    /** The values that dropped fields get. What kubectl has applied was an earlier version of the manifest, so it has none. */
    private Doc copy() {
        return !addon || dropped().isEmpty() || there.has("metadata", "annotations", LAST_APPLIED)
                ? Doc.NOTHING
                : FoundObjects.copy(desired.path(), there, api).orElse(Doc.NOTHING);
    }

    /** What the object loses or keeps against expectation, in a phrase for each fate. */
    List<String> fates() {
        var fates = new ArrayList<>(ChangedFields.removed(wanted(), there, copy()));
        if (isReplaced()) {
            fates.add("is deleted and runs again, because a Job cannot be changed");
        }
        var applied = Doc.parse(there.annotation(LAST_APPLIED));
        var staying = ManagedFields.of(there, ManagedFields::yields)
                .filter(_ -> !ObjectOps.isMarked(there) && !desired.isSecret())
                .filter(field -> ManagedFields.at(applied, field).isScalar()
                        && !ManagedFields.at(wanted(), field).has())
                .map(field -> ManagedFields.name(field, wanted()))
                .distinct()
                .toList();
        if (!staying.isEmpty()) {
            fates.add("keeps " + Lists.few(staying) + ", which only kubectl has set");
        }
        return fates;
    }

    /** What has to precede the apply. */
    List<Op> preparing() {
        var ops = new ArrayList<Op>();
        if (!changes()) {
            return List.copyOf(ops);
        }
        if (isReplaced()) {
            return List.of(ObjectOps.deleteWithDependents("delete the finished " + desired.name(), desired.path()));
        }
        strategy().forEach(ops::add);
        // A plan that could not see the object names no loss. It lacks this request too, so its apply stops here.
        if (!losses("").isEmpty() && ApiRelease.of(fleet.cluster()).hasServerSideApply()) {
            var body = ManifestChanges.body(desired, fleet);
            ops.add(ObjectOps.tried("check that the API accepts " + desired.name(), desired.path(), body));
        }
        var dropped = dropped();
        var copy = copy();
        ManagedFields.disowning(there, dropped)
                .map(patch -> new Cells.Cell<>(desired.path() + patch, "entries of managedFields", _ -> patch))
                .ifPresent(cell -> ops.add(ObjectOps.jsonPatch(
                        "take over the fields of " + desired.name() + " that are removed",
                        desired.path(),
                        fleet.cells().content(cell, Content::of))));
        FoundObjects.givingBack(desired.name(), desired.path(), there, copy, dropped, fleet)
                .ifPresent(ops::add);
        if (desired.isSecret()
                && !dropped.isEmpty()
                && there.annotation(LAST_APPLIED).length() > 2) {
            var patch = Content.of("{\"metadata\":{\"annotations\":{\"" + LAST_APPLIED + "\":\"{}\"}}}");
            ops.add(ObjectOps.merge(
                    "clear kubectl's last-applied-configuration of " + desired.name(), desired.path(), patch));
        }
        // Earlier versions of kha sent stringData, whose keys no apply removes.
        var keys = JSON.createObjectNode();
        dropped.stream()
                .filter(field ->
                        field.size() == 2 && !ManagedFields.at(copy, field).has())
                .filter(field -> desired.isSecret()
                        && ManagedFields.entries(there)
                                .anyMatch(entry -> entry.has("fieldsV1", "f:stringData", field.get(1))))
                .forEach(field -> keys.putNull(field.get(1).substring(2)));
        if (!keys.isEmpty()) {
            ops.add(ObjectOps.merge(
                    "remove keys of " + desired.name(), desired.path(), Content.of("{\"data\":" + keys + "}")));
        }
        return List.copyOf(ops);
    }

    /** Nobody owns the settings of a rolling update that the API has added, so no apply removes them, and the API refuses them beside another type. */
    private Stream<Op> strategy() {
        return Stream.of("strategy", "updateStrategy")
                .filter(key -> desired.path().startsWith("/apis/apps/")
                        && there.has("spec", key, "rollingUpdate")
                        && wanted().text("spec", key, "type").matches("Recreate|OnDelete"))
                .map(key -> ObjectOps.mergeAs(
                        ManagedFields.PREPARING,
                        "remove the rollingUpdate settings of " + desired.name(),
                        desired.path(),
                        Content.of("{\"spec\":{\"" + key + "\":{\"rollingUpdate\":null,\"type\":"
                                + wanted().at("spec", key, "type") + "}}}")));
    }

    List<Loss> losses(String step) {
        var keys = desired.isSecret() ? ChangedFields.lostKeys(wanted(), there) : List.<String>of();
        if (!keys.isEmpty()) {
            var what = "the manifest " + String.join(", and ", keys);
            return List.of(desired.object().loss(Loss.OBJECT_DATA, step, what));
        }
        if (isReplaced()) {
            var what = "the finished Job was not created by kha, and is deleted and recreated";
            return ObjectOps.isMarked(there)
                    ? List.of()
                    : List.of(desired.object().loss(Loss.OBJECT, step, what));
        }
        var losses = new ArrayList<>(scaledAway(wanted(), there, api, step));
        crd().ifPresent(it -> losses.addAll(it.losses("the manifest", step)));
        var byHand = addon && ObjectOps.isMarked(there)
                ? desired.changes(there).overwrittenByMarks(FieldsNoted.removed(desired, there, now()), now())
                : List.<String>of();
        if (!byHand.isEmpty()) {
            losses.add(ObjectChanges.loss(desired.object(), byHand, step, ""));
        }
        return List.copyOf(losses);
    }

    /** The PVCs that a StatefulSet loses by a server-side apply. */
    static List<Loss> scaledAway(Doc wanted, Doc there, Seen api, String step) {
        Predicate<String> removed = pointer -> ManagedFields.dropped(wanted, there).stream()
                .anyMatch(field -> String.join("", field).equals(pointer.replace("/", "f:")));
        return new Deletion(api, step).scaledAway(there.node(), wanted.node(), removed);
    }
}
