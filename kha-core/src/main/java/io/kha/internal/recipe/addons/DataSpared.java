package io.kha.internal.recipe.addons;

import io.kha.internal.adoption.FoundAddons;
import io.kha.internal.objects.Installed;
import io.kha.internal.objects.Kinds;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** {@code charts/spared}: Helm's records of dropped releases tell it to leave their data and what is not theirs alone, and no CRD in use is purged. */
final class DataSpared extends NamedStep implements MaintenanceStep {
    DataSpared() {
        super(StepId.CHARTS_SPARED, "the data of dropped charts is marked as kept");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Artifacts.sendsHelm(scope.cluster()) ? ChartReady.READS : List.of(), Purge.reads(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (ChartsRemoved.asNow(fleet, Purge::decision) instanceof Decision.Refused refused) {
            return refused;
        }
        return Helm.isThere(fleet) ? sparing(fleet, false) : Decision.satisfied();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Helm.isThere(fleet)
                ? ChartsRemoved.asNow(
                        fleet, now -> sparing(now, Move.rendering(now).isPresent()))
                : Decision.satisfied();
    }

    /** @param open whether it is not known yet which objects move into charts */
    private static Decision sparing(Fleet fleet, boolean open) {
        var relied = fleet.cluster().addons().purged().isEmpty()
                ? ChartsRemoved.dropped(fleet)
                : Revision.in(fleet, Revision.ALL);
        var unreadable = relied.stream()
                .flatMap(revision -> revision.unreadable().stream())
                .findFirst();
        if (unreadable.isPresent()) {
            return Decision.refused(
                    "addons",
                    "kha cannot tell which data would be deleted, because " + unreadable.get(),
                    "correct the chart and apply it first; or keep that add-on and purge nothing, or uninstall it with Helm");
        }
        var stranded = LiveObjects.together(ChartsRemoved.dropped(fleet), last -> stranded(last, fleet.advisory()));
        var later = new Content.Later("known when the charts are rendered");
        var ops = LiveObjects.together(
                ChartsRemoved.dropped(fleet),
                last -> open ? Optional.of(last.sparing(later, fleet)) : sparing(last, fleet));
        return stranded.stream()
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(Decision.of(
                        "Helm would otherwise delete the objects that hold data",
                        ops.stream().flatMap(Optional::stream).toList()));
    }

    /** Manifests go before charts, so their operator could not finalize the custom resources that wait for a chart's hook. */
    private static Optional<Decision> stranded(Revision last, Fleet now) {
        if (!ChartsRemoved.needsOperators(last)) {
            return Optional.empty();
        }
        var going = ChartsRemoved.going(last, now);
        going.values().removeIf(live -> live.at("/metadata/finalizers").isEmpty());
        var crds = ObjectName.paths(going.keySet(), now).values().stream()
                .map(it -> Kinds.definition(it.path()))
                .toList();
        var noted = FoundAddons.objects(now.seen(Fleet.API)).toList();
        var staying = ObjectName.among(noted.stream().map(Installed::object).toList(), Purge.objects(now), now);
        var dropped =
                noted.stream().filter(it -> !staying.contains(it.object())).toList();
        return dropped.stream()
                .filter(it -> it.holdsData() && crds.contains(it.object().name()))
                .map(Installed::addon)
                .filter(addon -> dropped.stream().anyMatch(it -> it.addon().equals(addon) && !it.holdsData()))
                .findFirst()
                .map(addon -> Decision.refused(
                        "addons",
                        "the chart " + last.name()
                                + " has a pre-delete hook, so its custom resources would outlive their operator in "
                                + addon,
                        "leave " + addon + " as it was for this apply, and drop it in the next one"));
    }

    /** Helm fails at a kind that the API does not serve, unless its objects are marked too. Purged manifests take their CRDs before it runs. */
    private static Optional<Op> sparing(Revision last, Fleet fleet) {
        var now = fleet.advisory();
        var objects = last.objects().filter(object -> !object.holdsData()).toList();
        var spared = new HashSet<>(ObjectName.live(objects, now).keySet());
        spared.removeAll(ChartsRemoved.going(last, fleet).keySet());
        ChartLosses.spared(last, now).forEach(spared::add);
        var served = ObjectName.paths(objects, now);
        var purged = Purge.crdsOfManifests(now).keySet().stream()
                .map(ObjectName::name)
                .toList();
        served.values().removeIf(read -> purged.contains(Kinds.definition(read.path())));
        return last.sparing(object -> spared.contains(object) || !served.containsKey(object), fleet);
    }
}
