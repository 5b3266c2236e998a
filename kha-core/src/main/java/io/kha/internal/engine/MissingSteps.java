package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Failures;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Refuses a plan with steps that the recipe does not have. An apply would leave them out. */
final class MissingSteps {
    private MissingSteps() {}

    /** The refusal; empty if the recipe has every step of the plan. */
    static Optional<Diagnostic> refusal(Plan plan, Predicate<PlannedStep> known) {
        var missing = plan.steps().stream().filter(known.negate()).toList();
        return missing.stream()
                .findFirst()
                .map(first -> Retry.after(Failures.of(
                        ErrorCode.INVALID_RECIPE,
                        first.host(),
                        first.id(),
                        "the plan has steps that the recipe (the list of steps that this kha can run) does not have: "
                                + missing.stream()
                                        .map(PlannedStep::id)
                                        .distinct()
                                        .collect(Collectors.joining(", ")),
                        "apply the plan with the recipe that made it (Kha.Builder.recipe), or plan again")));
    }
}
