package io.kha.internal.recipe.workloads;

import io.kha.internal.model.ObjectConditions;
import io.kha.internal.objects.Unmet;
import io.kha.transport.Op;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Evaluates the conditions that kha itself defines, for the real API client and for the simulated one. */
public final class OwnConditions {
    private OwnConditions() {}

    /**
     * Evaluates a wait for one of kha's own conditions, which begin with {@code io.kha/}. Objects do not have these in their status.
     *
     * @param list the API's answer for the wait's path
     * @return the objects that are still waited for; empty if the condition is not kha's
     */
    public static Optional<List<Unmet>> lacking(Op.AwaitCondition wait, String list) {
        return ObjectConditions.lacking(wait, list);
    }

    /**
     * The same, but an add-on's rollout does not wait for pods that need a node which is out for repair.
     *
     * @param get returns the API's answer to a GET of a path, or an empty text
     */
    public static Optional<List<Unmet>> lacking(Op.AwaitCondition wait, String list, UnaryOperator<String> get) {
        return ObjectConditions.lacking(wait, list, new RepairExcuse(wait.excused(), get)::covers);
    }
}
