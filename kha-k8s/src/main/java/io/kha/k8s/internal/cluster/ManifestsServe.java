package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.model.AwaitedPods;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.objects.Unmet;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.AllAddons;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.cluster.AddonObjects.Item;
import io.kha.k8s.internal.objects.Desired;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** {@code addons/manifests}: the objects of each add-on are in the cluster as its manifests have them, and serve. */
final class ManifestsServe extends ApiCheck {
    private final AddonObjects.Cache cache;

    ManifestsServe(AddonObjects.Cache cache) {
        super("addons/manifests", cluster -> !AllAddons.manifests(cluster).isEmpty());
        this.cache = cache;
    }

    @Override
    public boolean needsControlPlane() {
        return false;
    }

    @Override
    List<String> paths(Cluster cluster) {
        var objects = cache.of(cluster).all().map(Item::firstRead).distinct().toList();
        return Lists.concat(
                objects, RepairWaits.reads(cluster).stream().map(Read.Api::path).toList());
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        var objects = cache.of(fleet.cluster());
        // For all add-ons together, because a check has only a few rounds of reads.
        ManifestsDrift.changes(objects.all().map(item -> item.in(api)).toList(), api);
        LiveObjects.together(
                objects.all()
                        .filter(item -> RolloutStatus.canBeAwaited(fleet)
                                && ManifestsReady.lack(item, api, fleet).isPresent())
                        .toList(),
                item -> explained(item, api, fleet));
        for (var addon : AllAddons.manifests(fleet.cluster())) {
            var name = "the add-on " + addon.name();
            if (objects.refusal(addon.name()).orElse(null) instanceof Decision.Refused refused) {
                findings.error(
                        Kind.DIFFERS,
                        "",
                        name + " cannot be checked: " + refused.why().what(),
                        Remedies.of(refused.why()));
            } else {
                find(name, addon.waits(), objects.of(addon.name()), api, fleet, findings);
            }
            var all = ManifestsDrift.changes(objects.in(addon.name(), api), api);
            ObjectChanges.untold(all, Desired::name, api)
                    .forEach(what -> findings.warning("", name + ": " + what, ObjectChanges.UNTOLD_REMEDY));
            var own = ObjectChanges.byHand(all, api);
            if (!own.isEmpty()) {
                findings.warning(
                        Kind.DIFFERS,
                        "",
                        name + " is not as defined: " + ManifestsDrift.words(own),
                        Remedy.APPLY.as("apply the definition").orAfter(", ", "or put the change into the manifest"));
            }
        }
    }

    private static void find(
            String addon, boolean awaited, List<Item> items, Seen api, Fleet fleet, Findings findings) {
        var all = items.stream().map(item -> item.in(api)).toList();
        var changes = new ManifestChanges(all, true, api, fleet);
        var due = changes.due();
        if (!due.isEmpty()) {
            var kinds = items.stream()
                    .filter(item -> item.isUnknownTo(api))
                    .map(item -> item.kind() + " of " + item.apiVersion())
                    .distinct()
                    .toList();
            var what = addon + " is not as defined: "
                    + ManifestChanges.words(due.stream()
                            .map(each -> each.name() + " " + changes.state(each))
                            .toList());
            if (!kinds.isEmpty()) {
                var remedy = Remedies.manual("install the CRD, unless an earlier add-on has it; then ")
                        .and(Remedy.APPLY.as("apply the definition"));
                findings.error(Kind.DIFFERS, "", what + "; there is no CRD for " + Lists.few(kinds), remedy);
            } else if (due.stream()
                    .anyMatch(each -> Doc.object(api, each.path()).isEmpty())) {
                findings.error(Kind.DIFFERS, "", what, Remedy.APPLY.as("apply the definition"));
            } else {
                findings.warning(Kind.DIFFERS, "", what, Remedy.APPLY.as("apply the definition"));
            }
        }
        if (!RolloutStatus.canBeAwaited(fleet)) {
            return; // other checks tell why
        }
        for (var item : items) {
            var lack = ManifestsReady.lack(item, api, fleet);
            if (lack.isEmpty()) {
                continue;
            }
            var workload = explained(item, api, fleet);
            var remedy = workload.namespace().isEmpty()
                    ? Remedies.of(
                            "run ",
                            Remedies.inspect(List.of(), "kubectl describe " + item.kind() + " " + workload.name()))
                    : AwaitedPods.remedy(workload);
            var what = addon + " is not ready: " + lack.get();
            var why = workload.cause().isEmpty() ? "" : "; " + workload.cause();
            if (ManifestsReady.isExcused(item, items, api, fleet)) {
                findings.warning("", what + RepairWaits.EXCUSE, remedy);
            } else if (awaited) {
                boolean exists = Doc.object(api, item.in(api).path()).isPresent();
                findings.error(exists ? Kind.NONE : Kind.DIFFERS, "", what + why, remedy);
            } else {
                findings.warning("", what + why, remedy);
            }
        }
    }

    /** An object that does not serve, with the cause that its pods give. */
    private static Unmet explained(Item item, Seen api, Fleet fleet) {
        var live = Doc.object(api, item.assumed().path()).orElseGet(item::object);
        var workload = Unmet.ofWorkload(item.kind(), live.node(), "");
        return workload.namespace().isEmpty()
                ? workload
                : AwaitedPods.in(fleet).explained(List.of(workload)).getFirst();
    }
}
