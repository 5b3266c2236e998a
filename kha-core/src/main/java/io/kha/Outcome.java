package io.kha;

import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Diagnostics;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** How an apply ended: {@link Applied}, {@link Failed} or {@link Cancelled}. */
public sealed interface Outcome extends JsonDocument {

    /**
     * Every step of the plan is applied and checked. Steps for hosts that were allowed to be absent and did not answer are left out.
     *
     * @param changes the number of steps that were still needed when the apply began, and are now applied
     * @param executions the number of remote executions, on all hosts
     */
    record Applied(int changes, int executions) implements Outcome {
        @Override
        public String toString() {
            return "applied: " + (changes == 0 ? "no changes" : Plan.counted(changes, "change"));
        }
    }

    /**
     * A step failed. Steps that were running on other hosts have finished.
     *
     * @param failure why the step failed
     * @param changes the number of steps that were needed and are finished; none of them is among the remaining ones
     * @param remaining the steps that were not applied; to continue, plan again
     */
    record Failed(Failure failure, int changes, Plan remaining) implements Outcome {
        /**
         * The sorted names of the hosts that were or may have been changed, with {@code kubernetes-api} for requests to
         * the API. kha's locks and history do not count.
         */
        public List<String> changedHosts() {
            return remaining.partial().hosts();
        }

        /** How many of the remaining steps may be partly or fully applied: they were sent, but not verified. */
        public int unverified() {
            return remaining.partial().unverified().size();
        }

        /** The kind of failure, which tells whether a retry can help. */
        public ErrorCode code() {
            return Diagnostics.code(diagnostics());
        }

        @Override
        public String toString() {
            return failure.message() + "\n  " + counts();
        }

        /** Only a refusal gives a saved plan back as it is. */
        boolean isRefusal() {
            return changes == 0 && (remaining.saved() || failure.step().equals("plan"));
        }

        String counts() {
            if (isRefusal()) {
                return "the plan was refused: nothing was changed or destroyed";
            }
            return Plan.counted(changes, "change")
                    + (changes == 1 ? " was" : " were")
                    + (changedHosts().isEmpty() ? " made, " : " completed, ")
                    + remain(remaining);
        }
    }

    /**
     * The apply was cancelled, its {@link MaintenanceWindow} is closed, or it has done all but what its plan {@linkplain Plan#postponed() postpones}.
     *
     * @param changes the number of steps that were needed and are finished; none of them is among the remaining ones
     * @param remaining the steps that were not applied; to continue, plan again
     */
    record Cancelled(int changes, Plan remaining) implements Outcome {
        /** See {@link Failed#changedHosts()}. */
        public List<String> changedHosts() {
            return remaining.partial().hosts();
        }

        /** See {@link Failed#unverified()}. */
        public int unverified() {
            return remaining.partial().unverified().size();
        }

        /** Says that the window is closed and which nodes remain, or else why work is postponed; empty after a mere cancellation. */
        public Optional<Problem> reason() {
            return cause().map(Diagnostic::problem);
        }

        Optional<Diagnostic> cause() {
            return remaining
                    .coded(ErrorCode.WINDOW_CLOSED)
                    .findFirst()
                    .or(() -> remaining
                            .coded(ErrorCode.POSTPONED)
                            .min(Comparator.comparing(Cancelled::needsOnlyApply))
                            .filter(_ -> remaining.isEmpty()));
        }

        /** Another apply does not help while there is a cause that the user has to remove. */
        private static boolean needsOnlyApply(Diagnostic cause) {
            return cause.remedies().stream()
                    .anyMatch(fix -> fix.actions().stream().allMatch(Remedy.NEW_PLAN::is));
        }

        @Override
        public String toString() {
            return counts()
                    + reason().map(why -> ": " + why.what() + "\n  what to do: " + why.remedy())
                            .orElse("");
        }

        String counts() {
            var rest = remaining.isEmpty() && !remaining.postponed().isEmpty()
                    ? "the rest is postponed"
                    : remain(remaining);
            return (cause().isPresent() ? "stopped" : "cancelled") + " after " + Plan.counted(changes, "change") + ", "
                    + rest;
        }
    }

    /** Why the plan was not fully applied: at least one diagnostic, or none for {@link Applied}. */
    default List<Diagnostic> diagnostics() {
        return switch (this) {
            case Applied _ -> List.of();
            case Failed(var failure, var _, var remaining) ->
                remaining.end(Diagnostics.error(ErrorCode.UNKNOWN, failure.host(), failure.said(), failure.remedy()));
            case Cancelled c ->
                c.remaining.end(
                        c.cause().orElseGet(() -> Diagnostics.error(ErrorCode.CANCELLED, "", c.toString(), "")));
        };
    }

    private static String remain(Plan plan) {
        return plan.changes()
                + (plan.changes() == 1 ? " remains" : " remain")
                + plan.partial().text();
    }

    /**
     * Calls the function for this kind of outcome and returns its result, as an exhaustive {@code switch} does.
     *
     * <p>As the argument of an overloaded method, the call needs its type: {@code println(outcome.<String>match(..))}. For kha's own words,
     * print the outcome itself.
     */
    default <T> T match(
            Function<? super Applied, ? extends T> applied,
            Function<? super Failed, ? extends T> failed,
            Function<? super Cancelled, ? extends T> cancelled) {
        return switch (this) {
            case Applied it -> applied.apply(it);
            case Failed it -> failed.apply(it);
            case Cancelled it -> cancelled.apply(it);
        };
    }

    /**
     * Returns this outcome if the plan was fully applied.
     *
     * @throws RunFailedException if a step failed or the apply was cancelled; the message says where, why, what to do and how many steps
     *     remain
     */
    default Applied orThrow() {
        if (this instanceof Applied applied) {
            return applied;
        }
        throw new RunFailedException(this);
    }
}
