package io.kha.internal.document;

import io.kha.Cluster;
import io.kha.PlannedStep;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.step.Agenda;
import io.kha.internal.util.Build;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What made a plan.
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

    /** As a document has it. A plan that was read keeps its own, whichever definition it was read with. */
    public PlanOrigin saved(Cluster cluster) {
        return definition.isEmpty()
                ? new PlanOrigin(Build.current().toString(), NormalForm.digest(cluster), job, leftOut, agenda)
                : this;
    }

    /** The workers to leave alone. Without a record these are all that may be absent and have no step. */
    public Set<String> leftOut(Set<String> absent, List<PlannedStep> steps) {
        var names = new HashSet<>(job.isEmpty() ? absent : leftOut);
        steps.forEach(step -> names.remove(step.host()));
        return names;
    }
}
