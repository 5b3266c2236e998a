package io.kha.k8s.internal.cluster;

import io.kha.Diagnostic;
import io.kha.Loss;
import io.kha.Manifests;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.Kinds;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code manifests/NAME}: each object of an add-on that is missing, or was made from another manifest, is applied. */
final class ManifestsApplied extends ApiStep implements Destructive {
    private final Manifests addon;
    private final AddonObjects.Cache cache;

    ManifestsApplied(Manifests addon, AddonObjects.Cache cache) {
        super(StepId.MANIFESTS, addon.name(), "the add-on " + addon.name() + " is applied");
        this.addon = addon;
        this.cache = cache;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var own = cache.of(scope.cluster()).of(addon.name()).stream()
                .flatMap(item -> item.assumed().passing() || item.hasOpenScope()
                        ? Stream.of(item.firstRead(), Records.ALL.path())
                        : Stream.of(item.firstRead()))
                .distinct()
                .<Read<?>>map(Read.Api::new)
                .toList();
        return Lists.concat(own, RepairWaits.reads(scope.cluster()));
    }

    @Override
    Decision decideOnAnswers(Seen seen, Fleet fleet) {
        return cache.of(fleet.cluster()).refusal(addon.name()).orElseGet(() -> {
            var noting = scopesNoted(seen, fleet);
            var decision = changes(seen, fleet).decision(addon.name());
            return decision instanceof Decision.Change change && !noting.isEmpty()
                    ? Decision.change(change.reason(), Lists.concat(noting, change.ops()))
                    : decision;
        });
    }

    /** Corrects the record for objects that were noted in the wrong scope, before the API had their kinds. */
    private List<Op> scopesNoted(Seen seen, Fleet fleet) {
        var open = cache.of(fleet.cluster()).of(addon.name()).stream()
                .filter(AddonObjects.Item::hasOpenScope)
                .toList();
        if (open.isEmpty()) {
            return List.of();
        }
        var noted = Records.installed(seen);
        var all = new LinkedHashMap<>(noted);
        for (var item : open) {
            seen.api(item.discovery()); // unknown in a plan that waits for the kind, which then shows both scopes
            var real = new Installed(addon.name(), item.kind(), item.in(seen).path());
            if (!all.containsKey(real.identity())
                    && all.remove(Kinds.identity(item.assumed().path())) != null) {
                all.put(real.identity(), real);
            }
        }
        return all.equals(noted)
                ? List.of()
                : List.of(Records.write(
                        ManifestsNoted.NOTE, Installed.RECORD, Installed.lines(all.values()), true, fleet.cluster()));
    }

    /** What the apply does instead for objects that turn out to have the other scope. */
    private List<Op> inOtherScopes(Seen api, Fleet fleet) {
        var others = cache.of(fleet.cluster()).of(addon.name()).stream()
                .flatMap(item -> item.otherScope(api).stream())
                .<Op>map(each -> ObjectOps.apply("apply " + each.name(), each.path(), Content.of(each.body())))
                .toList();
        return others.isEmpty()
                ? others
                : Lists.with(others, Records.writeLater(ManifestsNoted.NOTE, Installed.RECORD, true, fleet.cluster()));
    }

    private ManifestChanges changes(Seen seen, Fleet fleet) {
        var api = fleet.advisory().seen(Fleet.API);
        return new ManifestChanges(cache.of(fleet.cluster()).in(addon.name(), api), true, seen, fleet);
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var changes = changes(seen, fleet);
        var network = fleet.cluster().network().addons().contains(addon) ? changes.all() : List.<Desired>of();
        return Lists.concat(changes.losses(id()), DaemonSets.besideAnother(network, seen, id()));
    }

    Optional<Diagnostic> warning(Reviewer.Draft plan) {
        return ManifestChanges.warning(plan, id(), "add-on " + addon.name(), now -> changes(now.seen(Fleet.API), now));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var objects = cache.of(fleet.cluster());
        var now = fleet.advisory();
        var api = now.seen(Fleet.API);
        var known = Records.ifKnown(() -> decideOnAnswers(api, now)).orElse(null) instanceof Decision.Change change
                ? "; so far, " + change.reason()
                : "";
        return objects.refusal(addon.name())
                .orElseGet(() -> Decision.change(
                        OPEN + known, Lists.concat(changes(seen, fleet).bound(), inOtherScopes(api, fleet))));
    }
}
