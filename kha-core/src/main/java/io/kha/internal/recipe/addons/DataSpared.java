package io.kha.internal.recipe.addons;

import io.kha.internal.objects.ObjectName;
import io.kha.internal.releases.Artifacts;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.PlannedFleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code charts/spared}: Helm's records of dropped releases tell it to leave their data and what is not theirs alone, and no CRD in use is purged. */
final class DataSpared extends NamedStep implements MaintenanceStep {
    DataSpared() {
        super(StepId.CHARTS_SPARED, "dropped charts leave their data");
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
        return Decision.of(
                "Helm would delete them",
                ChartsRemoved.dropped(fleet).stream()
                        .flatMap(last -> open
                                ? Stream.of(
                                        last.sparing(new Content.Later("known when the charts are rendered"), fleet))
                                : sparing(last, fleet).stream())
                        .toList());
    }

    private static Optional<Op> sparing(Revision last, Fleet fleet) {
        var now = PlannedFleet.advisory(fleet);
        var going = ChartLosses.uninstalled(last, Move.all(fleet), now).keySet();
        var spared = ChartLosses.spared(last, now).collect(Collectors.toSet());
        var live = ObjectName.live(
                        last.objects()
                                .filter(object -> !spared.contains(object))
                                .toList(),
                        now)
                .keySet();
        return last.sparing(
                object -> spared.contains(object) || (live.contains(object) && !going.contains(object)), fleet);
    }
}
