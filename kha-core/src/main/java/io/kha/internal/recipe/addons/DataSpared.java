package io.kha.internal.recipe.addons;

import io.kha.internal.releases.Artifacts;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;

/** {@code charts/spared}: Helm's records of dropped releases tell it to leave their CRDs, namespaces and claims, and no CRD in use is purged. */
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
        return hasHelm(fleet) ? sparing(fleet) : Decision.satisfied();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return hasHelm(fleet) ? ChartsRemoved.asNow(fleet, DataSpared::sparing) : Decision.satisfied();
    }

    private static boolean hasHelm(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream().anyMatch(master -> Helm.runsOn(master, fleet));
    }

    private static Decision sparing(Fleet fleet) {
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
                        .flatMap(last -> last.sparing(fleet).stream())
                        .toList());
    }
}
