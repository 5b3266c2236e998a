package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Secret;
import io.kha.internal.model.ChartValues;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.PasswordFiles;
import io.kha.internal.render.RepositoryFiles;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What Helm needs of a chart on a master.
 *
 * @param ops send the values, and the chart or what its repository asks for
 * @param source the arguments by which Helm finds the chart
 * @param values the arguments by which Helm finds the values
 */
record ChartFiles(List<Op> ops, List<String> source, List<String> values) {
    private static final String VALUES = Helm.FOLDER + "/secret-values.json";

    static ChartFiles of(Chart chart, Seen master, Fleet fleet) {
        var ops = new ArrayList<Op>(
                List.of(Helm.ended(chart.timeout()), new Op.MakeDirectory(Helm.FOLDER, "0700", NeededOps.ROOT)));
        var source = source(chart, ops, master, fleet);
        var text = "# " + PasswordFiles.salt(master) + "\n" + ChartValues.json(ChartValues.of(chart, fleet.cluster()));
        ops.add(NeededOps.written(VALUES, "0600", Content.of(Secret.of(text + "\n"))));
        return new ChartFiles(ops, source, List.of("--values=" + VALUES));
    }

    private static List<String> source(Chart chart, List<Op> ops, Seen master, Fleet fleet) {
        if (chart.path().isEmpty() && ChartState.archive(chart, fleet).isEmpty()) {
            var remote = RepositoryFiles.of(chart, fleet.cluster(), Helm.FOLDER, PasswordFiles.salt(master));
            remote.files().forEach((path, text) -> ops.add(NeededOps.written(path, "0600", Content.of(text))));
            if (!remote.update().isEmpty()) {
                ops.add(HostScript.of("helm-index", chart.repository())
                        .defining("helm", List.of(Helm.PROGRAM))
                        .with(remote.update())
                        .attached(Duration.ofMinutes(5), Map.of()));
            }
            return remote.source();
        }
        var archive = ChartState.archive(chart, fleet).orElseThrow();
        boolean folder = archive.path().toString().endsWith(Charts.PACKED_FOLDER);
        ops.add(NeededOps.written(Helm.FOLDER + (folder ? "/chart.tar" : "/chart.tgz"), "0600", archive));
        return List.of(Helm.FOLDER + (folder ? "/chart" : "/chart.tgz"));
    }
}
