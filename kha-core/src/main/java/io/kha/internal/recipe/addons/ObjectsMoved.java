package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.internal.model.Charts;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** {@code charts/objects-moved}: the objects that move into a chart are marked as its release's, so that nothing deletes or refuses them. */
final class ObjectsMoved extends FixedReadsStep implements MaintenanceStep {
    private final boolean inRestore;

    /** @param inRestore whether the releases are a backup's, which no plan knows */
    ObjectsMoved(boolean inRestore) {
        super(
                StepId.CHARTS_OBJECTS_MOVED,
                "moved objects are handed over to their charts",
                List.of(Read.file(Helm.PROGRAM)));
        this.inRestore = inRestore;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Helm.runsOn(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        var now = fleet.advisory();
        var due = ChartState.due(inRestore ? fleet : now);
        var moves = Move.all(fleet);
        var unreadable = due.stream()
                .flatMap(chart ->
                        Rendering.of(chart, Rendering.Mode.CLIENT, now).flatMap(Rendering::unreadable).stream())
                .findFirst();
        if (unreadable.isPresent() && !inRestore && Move.rendering(now).equals(Optional.of(Rendering.Mode.CLIENT))) {
            return Decision.refused(
                    "addons",
                    "kha cannot tell which of the dropped objects move into a chart, because " + unreadable.get(),
                    "correct the chart; or drop the objects in one apply, and change the chart in another");
        }
        var ignored = moves.stream().filter(Move::ignored).map(Move::object).toList();
        if (!ignored.isEmpty() && !inRestore) {
            return Decision.refused(
                    "addons",
                    "Helm does not change custom resources that move into a chart, but " + ignored
                            + " get other values",
                    "move them with their present values, and change these in the next apply; or first give them the chart's values with `kubectl edit`");
        }
        if (moves.stream().allMatch(Move::done)) {
            return Decision.satisfied();
        }
        // All of them again after an interruption, so that a saved plan still shows the commands.
        var found = moves.stream().filter(Move::found).map(Move::object).toList();
        var ops = new ArrayList<>(
                Helm.objects("keep", moves.stream().filter(Move::kept).map(Move::object), found));
        due.forEach(chart -> ops.addAll(Helm.given(
                chart, moves.stream().filter(move -> move.to().equals(chart)).map(Move::object))));
        return Decision.change("charts now contain objects that belonged to other add-ons", ops);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        if (inRestore) {
            return most("in the backup, a chart's objects may belong to another add-on", Charts.of(fleet.cluster()));
        }
        return ChartsRemoved.asNow(
                fleet,
                now -> Move.rendering(now).isEmpty()
                        ? Decision.satisfied()
                        : most(
                                "an object that moves into a chart is kept although the plan lists its deletion, unless it cannot be updated in place",
                                ChartState.due(now)));
    }

    private static Decision most(String reason, List<Chart> charts) {
        return Decision.change(
                reason,
                Lists.with(Collections.<Op>nCopies(charts.size(), Helm.anyObjects("give")), Helm.anyObjects("keep")));
    }
}
