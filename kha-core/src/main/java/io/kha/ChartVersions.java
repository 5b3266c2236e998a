package io.kha;

import io.kha.internal.model.MutableDraft;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.function.UnaryOperator;

/** Changes the version of a chart, wherever a cluster has it. */
final class ChartVersions {
    private ChartVersions() {}

    static void set(MutableDraft values, String name, String version) {
        var names = new ArrayList<String>();
        UnaryOperator<Chart> change = chart -> {
            names.add(chart.name());
            return chart.name().equals(name) ? chart.version(version) : chart;
        };
        var cloud = values.cloudProvider;
        if (cloud != null) {
            values.cloudProvider =
                    cloud.controllerChart().map(change).map(cloud::controller).orElse(cloud);
        }
        values.network = values.network == null ? null : values.network.withCharts(change);
        values.addons = values.addons.install(Chart.changed(values.addons.all(), change));
        if (!names.contains(name)) {
            throw new IllegalArgumentException("the cluster has no chart " + Shown.quoted(name)
                    + (names.isEmpty() ? "; it has none" : "; its charts are " + String.join(", ", names)));
        }
    }
}
