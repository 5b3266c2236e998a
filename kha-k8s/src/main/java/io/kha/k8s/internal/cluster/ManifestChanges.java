package io.kha.k8s.internal.cluster;

import io.kha.Diagnostic;
import io.kha.Loss;
import io.kha.Secret;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.DryRun;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ManagedFields;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.k8s.internal.client.ApiRelease;
import io.kha.k8s.internal.objects.ChangedFields;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What applying the objects of a manifest does: in words, as requests, and as losses.
 *
 * @param addon whether they are an add-on's, so that kha's records have them
 */
record ManifestChanges(List<Desired> all, boolean addon, Seen api, Fleet fleet) {
    private static final int MANY = 10;

    /** The objects that are absent or were made from another manifest. A Job that deletes itself is due once for each content. */
    List<Desired> due() {
        Doc.ask(api, all.stream().map(Desired::path).toList());
        return all.stream()
                .filter(each ->
                        each.passing() ? !JobRuns.runs(each, api).contains(each.digest()) : !each.is(there(each)))
                .toList();
    }

    private Doc there(Desired desired) {
        return Doc.object(api, desired.path()).orElse(Doc.NOTHING);
    }

    private ObjectUpdate update(Desired desired) {
        return new ObjectUpdate(desired, there(desired), addon, api, fleet);
    }

    /** @param owner the name of the add-on */
    Decision decision(String owner) {
        var due = due();
        LiveObjects.ask(
                due.stream()
                        .flatMap(each -> update(each).dryRun().map(DryRun::read).stream())
                        .toList(),
                fleet.advisory().seen(Fleet.API));
        var refusal = due.stream()
                .flatMap(each -> update(each).refusal(owner).stream())
                .findFirst();
        if (refusal.isPresent()) {
            return refusal.get();
        }
        LiveObjects.together(due, each -> update(each).losses("")); // the requests depend on them
        var existing = new ArrayList<String>(); // named however many they are
        var others = new ArrayList<String>();
        for (var each : due) {
            var there = there(each);
            var wanted = Doc.parse(each.body());
            var parts = new ArrayList<>(update(each).fates());
            boolean foreign = there.has() && !ObjectOps.isMarked(there);
            var list = there.has() ? existing : others;
            var changed = there.has() ? ChangedFields.of(wanted, there) : "";
            if (!changed.isEmpty()) {
                parts.addFirst("changes " + changed);
            }
            if (foreign) {
                parts.addFirst("was not managed by kha and is taken over");
            }
            if (foreign && there.has("metadata", "annotations", "meta.helm.sh/release-name")) {
                parts.add(
                        "keeps the fields that only Helm has set (if the API refuses that, remove them with `kubectl edit`, or delete the object if it holds no data)");
            }
            list.add(each.name() + " " + (parts.isEmpty() ? state(each) : String.join(", and ", parts)));
        }
        if (!others.isEmpty()) {
            existing.add(words(others));
        }
        return Decision.of(String.join(Shown.BREAK, existing), Desired.inOrder(due, this::ops));
    }

    /** How an object that is due differs, without any value. */
    String state(Desired desired) {
        var there = there(desired);
        return !there.has()
                ? "is absent"
                : desired.is(there) ? "is not recorded as started" : "was made from another manifest";
    }

    static String words(List<String> reasons) {
        return reasons.size() <= MANY
                ? String.join("; ", reasons)
                : String.join("; ", reasons.subList(0, MANY - 1)) + "; and " + (reasons.size() - MANY + 1) + " more";
    }

    /** Names the fields that a step takes from objects which stay: a manifest that is cut short looks like an ordinary edit. */
    static Optional<Diagnostic> warning(
            Reviewer.Draft plan, String step, String where, Function<Fleet, ManifestChanges> changes) {
        var now = plan.fleet().advisory();
        if (!now.answers(Fleet.API)
                || !ApiRelease.of(now.cluster()).hasServerSideApply()
                || plan.steps().stream().noneMatch(each -> each.id().equals(step))) {
            return Optional.empty();
        }
        return Records.ifKnown(() -> changes.apply(now).shrinking())
                .filter(objects -> !objects.isEmpty())
                .map(
                        objects -> Diagnostic.warning(
                                where,
                                words(objects),
                                "the manifests no longer have these fields, so the apply deletes them. If you did not mean that, check that the manifests are complete"));
    }

    /** The objects that lose more than metadata, each with those fields. A Secret's keys are a loss, and are not shown. */
    private List<String> shrinking() {
        var all = new ArrayList<String>();
        for (var each : due()) {
            var fields = update(each).dropped().stream()
                    .filter(field -> !each.isSecret() && !field.getFirst().equals("f:metadata"))
                    .map(field -> ManagedFields.name(field, Doc.parse(each.body())))
                    .distinct()
                    .toList();
            if (!fields.isEmpty()) {
                all.add(each.name() + " loses " + Lists.few(fields));
            }
        }
        return all;
    }

    private List<Op> ops(Desired desired) {
        var ops = new ArrayList<>(update(desired).preparing());
        if (!desired.is(there(desired))) {
            ops.add(apply(desired, there(desired).has()));
        }
        if (desired.passing()) {
            ops.add(JobRuns.started(desired, api, fleet.cluster()));
        }
        return ops;
    }

    private Op apply(Desired desired, boolean exists) {
        var release = ApiRelease.of(fleet.cluster());
        return release.hasServerSideApply()
                ? ObjectOps.apply("apply " + desired.name(), desired.path(), body(desired, fleet))
                : desired.op(release, () -> exists);
    }

    static Content body(Desired desired, Fleet fleet) {
        return desired.isSecret() ? hidden(desired.body(), fleet) : Content.of(desired.body());
    }

    /** The body of a Secret's apply. A plan has its size and digest, so a comment pads it, and salts it with what only a master knows. */
    static Content hidden(String json, Fleet fleet) {
        var salt = fleet.answering(fleet.cluster().masters()).stream()
                .findFirst()
                .map(master ->
                        fleet.seen(master).get(Read.text("/etc/machine-id")).sha256());
        var text = json + "\n# " + salt.orElse("");
        return Content.of(Secret.of(text + " ".repeat(1024 - text.getBytes(StandardCharsets.UTF_8).length % 1024)));
    }

    /** The most that may be done, if only the apply will know the objects. */
    List<Op> bound() {
        var fleetNow = fleet.advisory();
        var now = new ManifestChanges(all, addon, fleetNow.seen(Fleet.API), fleetNow);
        return Desired.inOrder(
                all,
                each -> Lists.concat(
                        Lists.with(
                                Records.ifKnown(() -> now.update(each).preparing())
                                        .orElse(List.of()),
                                apply(each, false)),
                        each.passing() ? List.of(JobRuns.writeLater(each.path(), fleet.cluster())) : List.<Op>of()));
    }

    /** None if the API does not answer yet; then the apply stops before any. */
    List<Loss> losses(String step) {
        return Records.ifKnown(this::due).orElse(List.of()).stream()
                .flatMap(each -> update(each).losses(step).stream())
                .toList();
    }
}
