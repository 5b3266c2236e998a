package io.kha.internal.document;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Plan;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.step.Agenda;
import io.kha.internal.util.Build;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What made a plan. {@link Plan} keeps it private, so that no internal type is in the API.
 *
 * @param kha the build that saved the plan; empty until then
 * @param definition the {@link NormalForm#digest(Cluster) digest} of the definition; empty until the plan is saved
 * @param job the job's kind and then its arguments, such as {@code [reset-hosts, w1]}
 * @param leftOut the workers that answer, but are unfit and left out
 * @param agenda the steps that are postponed or moved
 */
public record PlanOrigin(String kha, String definition, List<String> job, List<String> leftOut, Agenda agenda) {
    /** Of a plan from before format 4, and of one that the planner has not finished yet. */
    public static final PlanOrigin UNKNOWN = new PlanOrigin("", "", List.of(), List.of(), Agenda.AS_IN_RECIPE);

    public static PlanOrigin of(Plan plan) {
        return (PlanOrigin) call(plan, "origin");
    }

    /** The plan with this origin. */
    public Plan on(Plan plan) {
        return (Plan) call(plan, "withOrigin", this);
    }

    /** The plan as the rest of an apply that has ended for these reasons. The records of outcomes have no room for them. */
    public static Plan ended(Plan rest, List<Diagnostic> why) {
        return (Plan) call(rest, "ended", (Object) why.toArray(Diagnostic[]::new));
    }

    /** The Outcome records carry this data in their Plan, whose public methods may name no internal type. */
    private static Object call(Plan plan, String name, Object... arguments) {
        try {
            var method = Plan.class.getDeclaredMethod(
                    name, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
            method.setAccessible(true);
            return method.invoke(plan, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** As a document has it. A plan that was read keeps its own, whichever definition it was read with. */
    public PlanOrigin saved(Cluster cluster) {
        return definition.isEmpty()
                ? new PlanOrigin(Build.current().toString(), NormalForm.digest(cluster), job, leftOut, agenda)
                : this;
    }

    /** The workers to leave alone. Without a record these are all that may be absent and have no step. */
    public Set<String> leftOut(Plan plan) {
        var names = new HashSet<>(job.isEmpty() ? plan.absent() : leftOut);
        plan.steps().forEach(step -> names.remove(step.host()));
        return names;
    }
}
