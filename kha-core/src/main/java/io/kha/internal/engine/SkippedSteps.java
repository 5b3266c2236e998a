package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.MastersPart;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Takes the hosts away from steps that an apply leaves out. The steps stay in the recipe, because others name them. */
final class SkippedSteps {
    private SkippedSteps() {}

    /** The recipe in a plan's order, without the steps that it postpones and the maintenance steps that it does not show. */
    static Recipe onlyPlanned(Recipe recipe, Plan plan) {
        var shown = plan.steps().stream().map(PlannedStep::id).collect(Collectors.toSet());
        var agenda = PlanInternals.origin(plan).agenda();
        var postponed = Set.copyOf(agenda.postponed());
        Predicate<Step> skipped = step -> postponed.contains(new Deferred.Step(step.id()))
                || (step instanceof MaintenanceStep rare && !shown.contains(rare.shownAs()));
        var ids = recipe.placements().stream()
                .map(Placement::step)
                .filter(skipped)
                .map(Step::id)
                .collect(Collectors.toSet());
        var planned = agenda.ordered(recipe).placements().stream()
                .map(p -> ids.contains(p.gate()) ? p.rolling("") : p)
                .map(p -> skipped.test(MastersPart.unwrapped(p.step()))
                        ? Placement.on(_ -> List.of(), p.step())
                        : withoutLeftHosts(p, postponed, plan.cluster()))
                .toList();
        return Deadlock.eased(plan.cluster(), planned, (_, _) -> {});
    }

    private static Placement withoutLeftHosts(Placement p, Set<Deferred> postponed, Cluster cluster) {
        var hosts =
                new ArrayList<Host>(postponed.isEmpty() ? List.of() : p.where().apply(cluster));
        return hosts.removeIf(host -> postponed.contains(Deferred.on(p.step().id(), host)))
                ? new Placement(p.step(), _ -> hosts, p.after(), p.rolling(), p.gate())
                : p;
    }
}
