package io.kha.internal.engine;

import io.kha.Cancellation;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.MaintenanceWindow;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.Wording;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import io.kha.step.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps a run from beginning nodes once its maintenance window has closed. */
final class ClosingTime {
    private final Optional<MaintenanceWindow> window;
    private final Supplier<Instant> clock;
    private final Instant end;
    private final Cancellation cancellation;
    private boolean held;

    ClosingTime(Cancellation cancellation, Supplier<Instant> clock) {
        this.window = cancellation.window();
        this.clock = clock;
        this.cancellation = cancellation;
        this.end = window.map(it -> it.end(clock.get()).orElse(Instant.MIN)).orElse(Instant.MAX);
    }

    /** Whether something that is about to begin has to be left to the next run. */
    boolean holds() {
        held |= window.isPresent() && !clock.get().isBefore(end);
        return held;
    }

    /** Whether a run may not even begin. Hosts may join between two windows, if the drains that remain hold up all other changes. */
    boolean holdsAll(Plan plan, Recipe recipe) {
        var held = heldSteps(recipe);
        var ahead = plan.steps().stream()
                .takeWhile(step -> !held.contains(step.id()))
                .toList();
        var joining = ahead.stream()
                .filter(step -> Trait.JOINS.isOf(step.id()))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
        return holds()
                && (joining.isEmpty()
                        || ahead.size() == plan.changes()
                        || !ahead.stream()
                                .allMatch(step -> joining.contains(step.host())
                                        || (Trait.REPAIRS.isOf(step.id()) && !Trait.RENEWS.isOf(step.id()))));
    }

    private static List<String> heldSteps(Recipe recipe) {
        return recipe.placements().stream()
                .map(Placement::step)
                .filter(ClosingTime::applies)
                .map(Step::id)
                .toList();
    }

    /** Whether the run was cancelled, or has left work to the next window. */
    boolean hasStopped() {
        return held || cancellation.isCancelled();
    }

    /** Whether a step takes a node or its control plane out of service. */
    static boolean applies(Step step) {
        return step instanceof Destructive it && it.drains() || step.id().equals(StepId.UPGRADE_CONTROL_PLANE.id());
    }

    /** Gives the rest of a plan the warning that becomes the reason of {@link Outcome.Postponed}. */
    Plan explained(Plan rest, Recipe recipe) {
        if (!held) {
            return rest;
        }
        var ids = heldSteps(recipe);
        var nodes = rest.steps().stream()
                .filter(step -> ids.contains(step.id()) && !StepId.REPAIR_DRAINED.is(step)) // its host is not the node
                .map(PlannedStep::host)
                .distinct()
                .toList();
        var why = Remedy.APPLY
                .as("apply again in the next window")
                .to(
                        Diagnostic.warning(
                                Diagnostics.WINDOW_PLACE,
                                "the window " + window.orElseThrow()
                                        + (end.equals(Instant.MIN) ? " is not open" : " has closed")
                                        + (nodes.isEmpty() ? "" : "; nodes that remain: " + Lists.few(nodes)),
                                ""),
                        Wording.JAVA)
                .withCode(ErrorCode.WINDOW_CLOSED);
        return PlanInternals.changed(
                rest,
                parts -> parts.replaceSteps(
                        rest.steps(),
                        Lists.concat(UnfitWorkers.in(rest), rest.postponed(), List.of(why)),
                        rest.executions()));
    }
}
