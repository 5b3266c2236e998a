package io.kha.internal.recipe.addons;

import io.kha.Chart;
import io.kha.Diagnostic;
import io.kha.internal.model.AwaitedPods;
import io.kha.internal.model.Charts;
import io.kha.internal.model.UnreadSecrets;
import io.kha.internal.objects.LiveObjects;
import io.kha.internal.objects.ObjectChanges;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.util.Shown;
import io.kha.step.UnknownRead;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code addons/charts}: each chart's release is as defined, and its workloads have their pods. */
public final class ChartsCheck extends NamedCheck implements ClassifyingCheck {
    public ChartsCheck() {
        super(
                "addons/charts",
                cluster -> Charts.of(cluster).isEmpty() ? List.of() : List.of(Fleet.API),
                scope -> ChartReady.reads(scope.cluster()));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        askTogether(fleet.advisory());
        var findings = new ArrayList<Diagnostic>();
        var differences = new HashSet<Diagnostic>();
        for (var chart : Charts.of(fleet.cluster())) {
            var about = "the chart " + chart.name() + ": ";
            var last = Revision.last(Revision.of(chart, fleet)).filter(revision -> revision.is("deployed"));
            boolean whole =
                    last.isPresent() && ChartReady.missing(last.get(), fleet).isEmpty();
            var remedy = Remedy.APPLY.as("plan and apply the definition");
            Function<String, Diagnostic> differing =
                    what -> whole ? warning(fleet, "", about + what, remedy) : error(fleet, "", about + what, remedy);
            int before = findings.size();
            if (!UnreadSecrets.in(chart)) {
                ChartState.difference(chart, fleet, false).map(differing).ifPresent(findings::add);
                ChartRepaired.lines(chart, fleet).stream().map(differing).forEach(findings::add);
                Known.asked(() -> ChartObjects.lines(chart, fleet))
                        .orElse(List.of())
                        .forEach(what -> findings.add(warning(
                                fleet,
                                "",
                                about + Shown.plain(what),
                                remedy.orAfter(", ", "or put the change into the chart's values"))));
                differences.addAll(findings.subList(before, findings.size()));
                untold(chart, fleet)
                        .forEach(what -> findings.add(warning("", about + what, ObjectChanges.UNTOLD_REMEDY)));
            } else if (whole) { // a difference could show the secret, which kha cannot mask
                findings.add(
                        warning("", about + "it is not compared with the definition", "provide its secret values"));
            } else {
                findings.add(error(fleet, "", about + "it is not deployed, or lacks objects", remedy));
                differences.add(findings.get(before));
            }
            if (!RolloutStatus.canBeAwaited(fleet)) {
                continue; // other checks tell why
            }
            var unexcused = ChartReady.unexcused(chart, fleet);
            for (var lack : ChartReady.lacking(chart, fleet)) {
                boolean excused = !unexcused.contains(lack);
                var what = excused
                        ? lack
                        : AwaitedPods.in(fleet).explained(List.of(lack)).getFirst();
                var look = AwaitedPods.remedy(what);
                var text = about + what + (excused ? RepairWaits.EXCUSE : "");
                findings.add(chart.waits() && !excused ? error(fleet, "", text, look) : warning(fleet, "", text, look));
            }
        }
        return Finding.differences(findings, differences::contains);
    }

    /** Each chart's objects and kinds take three rounds of reads, which all of them share. */
    private static void askTogether(Fleet fleet) {
        var parts = Charts.of(fleet.cluster()).stream()
                .flatMap(chart -> Stream.<Supplier<Object>>of(
                        () -> ChartRepaired.lines(chart, fleet),
                        () -> ChartReady.lacking(chart, fleet).stream()
                                .map(List::of)
                                .map(AwaitedPods.in(fleet)::explained)
                                .toList(),
                        () -> ChartState.deployed(Revision.of(chart, fleet))
                                .map(it -> ChartObjects.changes(chart, it, fleet))));
        LiveObjects.together(parts.toList(), Known::asked); // the findings tell of reads that fail
    }

    /** The objects that cannot be compared, such as a PVC that was made larger by hand. One that cannot be read must not hide the findings that tell why. */
    private static List<String> untold(Chart chart, Fleet fleet) {
        var now = fleet.advisory();
        try {
            var all = ChartObjects.settled(chart, fleet).map(it -> ChartObjects.changes(chart, it, now));
            return all.isEmpty() ? List.of() : ObjectChanges.untold(all.get(), Object::toString, now.seen(Fleet.API));
        } catch (UnknownRead u) {
            if (u.why() != UnknownRead.Why.UNANSWERED) {
                throw u;
            }
            return List.of("its objects are not compared: " + u.getMessage());
        }
    }

    /** The same for a plan, as far as its steps have asked. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        return Charts.of(fleet.cluster()).stream()
                .filter(chart -> Known.orElse(() -> !Revision.of(chart, fleet).isEmpty(), false))
                .flatMap(chart -> Known.orElse(() -> untold(chart, fleet), List.<String>of()).stream()
                        .map(what -> Diagnostic.warning("add-on " + chart.name(), what, ObjectChanges.UNTOLD_REMEDY)))
                .toList();
    }
}
