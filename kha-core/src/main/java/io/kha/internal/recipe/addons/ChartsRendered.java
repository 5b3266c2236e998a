package io.kha.internal.recipe.addons;

import io.kha.internal.model.Charts;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** {@code charts/rendered}: if several charts change, or objects may move into one, it is known which objects these give, before anything is deleted. */
final class ChartsRendered extends FixedReadsStep implements MaintenanceStep {
    private static final String WHY =
            "the charts are rendered to find out what their upgrades delete, and which objects move into them";

    private final boolean inRestore;

    /** @param inRestore whether the releases are a backup's. No plan knows them, and none is uninstalled, so a rendering may fail */
    ChartsRendered(boolean inRestore) {
        super(StepId.CHARTS_RENDERED, "the changed charts are rendered", List.of(Read.file(Helm.PROGRAM)));
        this.inRestore = inRestore;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Helm.runsOn(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var now = inRestore ? fleet : fleet.advisory();
        var ops = new ArrayList<Op>();
        Move.rendering(now).map(mode -> inRestore ? Rendering.Mode.TRY : mode).ifPresent(mode -> {
            for (var chart : ChartState.due(now)) {
                if (Rendering.of(chart, mode, fleet).isEmpty()) {
                    boolean early =
                            !inRestore && ChartState.upgraded(chart, now).isPresent();
                    ops.addAll(Rendering.ops(chart, mode.word() + (early ? "-early" : ""), seen, fleet));
                }
            }
        });
        return Decision.of(WHY, ops);
    }

    /** Without the API, an ordinary plan deletes nothing either. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.of(
                WHY,
                Charts.of(fleet.cluster()).stream()
                        .filter(_ -> inRestore)
                        .flatMap(chart -> Rendering.ops(chart, "try", seen, fleet).stream())
                        .toList());
    }
}
