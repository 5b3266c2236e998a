package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.Problem;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The codes that a plan keeps, because the exported records cannot grow.
 *
 * @param end why an apply has left this plan undone
 */
public record PlanCodes(Map<Problem, Diagnostic> problems, List<Diagnostic> end) {
    public static PlanCodes of(List<Diagnostic> all, List<Diagnostic> end) {
        return new PlanCodes(
                all.stream().collect(Collectors.toMap(Diagnostic::problem, it -> it, (a, b) -> a)), end);
    }

    /** The plan with more problems. */
    public static Plan adding(Plan plan, List<Diagnostic> more) {
        var all = Lists.concat(plan.diagnostics(), more);
        return of(all, List.of()).on(plan.with(plan.steps(), Diagnostics.problems(all), plan.executions()));
    }

    /** The plan as the rest of an apply that has ended for these reasons. */
    public static Plan ended(Plan rest, List<Diagnostic> why) {
        return of(rest.diagnostics(), why).on(rest);
    }

    private Plan on(Plan plan) {
        return (Plan) PlanOrigin.call(plan, "withCodes", this);
    }

    public Diagnostic diagnostic(Problem problem) {
        var known = problems.getOrDefault(problem, Diagnostic.of(ErrorCode.UNKNOWN, problem));
        var code =
                switch (problem.where()) {
                    case Outcome.Cancelled.POSTPONED -> ErrorCode.POSTPONED;
                    case Outcome.Cancelled.WINDOW -> ErrorCode.WINDOW_CLOSED;
                    default -> known.code();
                };
        return known.withCode(code);
    }
}
