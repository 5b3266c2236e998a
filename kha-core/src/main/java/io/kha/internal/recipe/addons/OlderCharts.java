package io.kha.internal.recipe.addons;

import io.kha.Diagnostic;
import io.kha.internal.model.Charts;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of a chart that takes a release back to an earlier version. */
public final class OlderCharts {
    private static final Pattern VERSION = Pattern.compile("(\\S+) v?(\\d{1,18}(?:\\.\\d{1,18}){0,2})(?:[-+].*)?");

    private OlderCharts() {}

    public static List<Diagnostic> warnings(Fleet fleet) {
        var warnings = new ArrayList<Diagnostic>();
        for (var chart : Charts.of(fleet.cluster())) {
            // Unknown if there is no cluster yet, or the plan is not about add-ons.
            var before = Known.orEmpty(() -> ChartState.upgraded(chart, fleet));
            var installed = before.map(Revision::chart).orElse("");
            var wanted = ChartState.version(chart, fleet);
            if (isOlder(wanted, installed)) {
                warnings.add(Reported.warning(
                                fleet,
                                "add-on " + chart.name(),
                                "the chart is downgraded from " + Shown.plain(installed) + " to " + Shown.plain(wanted),
                                Remedies.of("check that the definition and the chart are the current ones"))
                        .withDetail(". ", "The older version may not read the data that the newer one has written"));
            }
        }
        return warnings;
    }

    private static boolean isOlder(String wanted, String installed) {
        var next = VERSION.matcher(wanted);
        var present = VERSION.matcher(installed);
        return next.matches()
                && present.matches()
                && next.group(1).equals(present.group(1))
                && Arrays.compare(numbers(next.group(2)), numbers(present.group(2))) < 0;
    }

    private static long[] numbers(String version) {
        return Arrays.copyOf(
                Stream.of(version.split("\\.", -1)).mapToLong(Long::parseLong).toArray(), 3);
    }
}
