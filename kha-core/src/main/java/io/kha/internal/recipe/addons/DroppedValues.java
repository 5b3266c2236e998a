package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Loss;
import io.kha.internal.model.ChartValues;
import io.kha.internal.objects.ObjectName;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.List;

/** The values that a release loses: secret ones, and all of them if its file has none. To drop other values is routine. */
final class DroppedValues {
    private DroppedValues() {}

    static List<Loss> of(Chart chart, String step, Fleet now) {
        var before = ChartState.upgraded(chart, now);
        if (before.isEmpty()) {
            return List.of();
        }
        boolean emptied = !chart.valuesSources().isEmpty() && chart.values().isEmpty();
        var keys = emptied ? ChartValues.leaves(before.get().values()).keySet() : ChartState.secretKeys(before.get());
        var wanted = ChartValues.of(chart, now.cluster());
        var lost = keys.stream()
                .filter(key -> ChartValues.at(wanted, key).isMissingNode()
                        || (ChartValues.isSet(ChartValues.at(before.get().values(), key))
                                && !ChartValues.isSet(ChartValues.at(wanted, key))))
                .map(Shown::plain)
                .toList();
        var what = (emptied
                        ? "the values file is empty, so the release loses "
                        : "the definition drops the secret value of ")
                + Lists.few(lost)
                + (emptied ? "; the chart's defaults apply instead" : "; it becomes empty, or the chart's default");
        return lost.isEmpty() ? List.of() : List.of(ObjectName.release(chart).loss(Loss.OBJECT_DATA, step, what));
    }
}
