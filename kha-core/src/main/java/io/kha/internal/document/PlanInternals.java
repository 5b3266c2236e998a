package io.kha.internal.document;

import io.kha.Plan;
import java.util.function.Consumer;

/** Makes a plan of its parts, and takes one apart. Reflection keeps {@link PlanParts} out of the public signatures of {@link Plan}. */
public final class PlanInternals {
    private PlanInternals() {}

    /** Returns a plan like this one, after a change of its parts. */
    public static Plan changed(Plan plan, Consumer<PlanParts> change) {
        var parts = parts(plan);
        change.accept(parts);
        return plan(parts);
    }

    public static PlanOrigin origin(Plan plan) {
        return parts(plan).origin;
    }

    /** Whether a plan announces that its apply takes or releases kured's lock. That is work even for a plan without steps. */
    public static boolean touchesKured(Plan plan) {
        return parts(plan).touchesKured();
    }

    /** Returns a copy of a plan's parts. */
    public static PlanParts parts(Plan plan) {
        try {
            var field = Plan.class.getDeclaredField("parts");
            field.setAccessible(true);
            return new PlanParts((PlanParts) field.get(plan));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Plan has no parts", e);
        }
    }

    /** Returns a plan with a copy of these parts. */
    public static Plan plan(PlanParts parts) {
        try {
            var constructor = Plan.class.getDeclaredConstructor(PlanParts.class);
            constructor.setAccessible(true);
            return constructor.newInstance(parts);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Plan has no constructor for its parts", e);
        }
    }
}
