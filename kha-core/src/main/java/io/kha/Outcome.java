package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Shown;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How an apply ended: {@link Applied}, {@link Postponed}, {@link Cancelled} or {@link Failed}. */
public sealed interface Outcome extends JsonDocument {
    /** The number of steps that were needed and are finished. */
    int changes();

    /** Why the plan was not fully applied: at least one diagnostic. {@link Applied} has only warnings, and usually none. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    List<Diagnostic> diagnostics();

    /**
     * Every step of the plan is applied and checked. Steps for hosts that were allowed to be absent and did not answer are left out.
     *
     * @param changes the number of steps that were still needed when the apply began, and are now applied
     * @param executions the number of remote executions, on all hosts
     * @param diagnostics a warning if a listener has thrown an exception
     */
    record Applied(
            int changes,
            int executions,

            @JsonProperty(access = JsonProperty.Access.READ_WRITE)
            List<Diagnostic> diagnostics)
            implements Outcome {
        /** Copies the list. JSON readers pass null for a document without it. */
        public Applied {
            diagnostics = List.copyOf(Objects.requireNonNullElse(diagnostics, List.of()));
        }

        /** Creates an outcome without warnings. */
        public Applied(int changes, int executions) {
            this(changes, executions, List.of());
        }

        @Override
        public String toString() {
            return "applied: " + (changes == 0 ? "no changes" : Shown.counted(changes, "change"))
                    + diagnostics.stream()
                            .map(it -> "\n  warning: " + it.what())
                            .collect(Collectors.joining());
        }
    }

    /** The apply has left work undone. */
    sealed interface Stopped extends Outcome {
        /** The steps that were not applied; to continue, plan again. */
        Plan remaining();

        /**
         * The sorted names of the hosts that were or may have been changed, with {@code kubernetes-api} for requests to the API. kha's
         * locks and history do not count.
         */
        List<String> changedHosts();

        /** The remaining steps that may be partly or fully applied: they were sent, but not verified. */
        @JsonIgnore
        List<PlannedStep> unverifiedSteps();

        /** The number of {@link #unverifiedSteps()}. */
        @JsonProperty
        default int unverified() {
            return unverifiedSteps().size();
        }

        /** Why the apply has stopped, which tells whether a retry can help. */
        @JsonProperty
        default ErrorCode code() {
            return ErrorCode.likelyCause(diagnostics());
        }

        @JsonProperty
        private boolean retryable() {
            return code().retryable();
        }

        @JsonProperty("remaining")
        private int remainingChanges() {
            return remaining().changes();
        }
    }

    /** A step failed, or a saved plan was refused. Steps that were running on other hosts have finished. */
    record Failed(
            List<Diagnostic> diagnostics,
            int changes,
            Plan remaining,
            List<String> changedHosts,
            List<PlannedStep> unverifiedSteps)
            implements Stopped {
        /** The first diagnostic, which names the host, the step and the operation that failed. */
        public Diagnostic failure() {
            return diagnostics.getFirst();
        }

        @JsonProperty("failure")
        private StoredDiagnostic.Failure failureKeys() {
            var it = failure();
            return new StoredDiagnostic.Failure(
                    it.where(), it.step(), it.operation(), it.exit(), it.output(), it.remedy());
        }

        @Override
        public String toString() {
            return failure().message() + "\n  " + OutcomeText.counts(this);
        }
    }

    /**
     * The apply has done all that it may for now: its {@link MaintenanceWindow} is closed, or its plan {@linkplain Plan#postponed()
     * postpones} the rest.
     *
     * @param reason says that the window is closed and which nodes remain, or else why work is postponed
     */
    record Postponed(
            @JsonIgnore Diagnostic reason,
            int changes,
            Plan remaining,
            List<String> changedHosts,
            List<PlannedStep> unverifiedSteps)
            implements Stopped {
        @Override
        public List<Diagnostic> diagnostics() {
            return List.of(reason);
        }

        @JsonProperty
        private List<Diagnostic> problems() {
            return Stream.concat(Stream.of(reason), remaining.postponed().stream())
                    .distinct()
                    .toList();
        }

        @Override
        public String toString() {
            return OutcomeText.counts(this) + ": " + reason.what() + "\n  what to do: " + reason.remedy();
        }
    }

    /**
     * The caller has stopped the apply.
     *
     * @param code {@link ErrorCode#CANCELLED}, or {@link ErrorCode#DEADLINE_EXCEEDED} if only a deadline has stopped it
     */
    record Cancelled(
            ErrorCode code, int changes, Plan remaining, List<String> changedHosts, List<PlannedStep> unverifiedSteps)
            implements Stopped {
        @Override
        public List<Diagnostic> diagnostics() {
            var what = code.equals(ErrorCode.DEADLINE_EXCEEDED) ? "the deadline has passed: " + this : toString();
            return List.of(Remedy.APPLY
                    .as("apply again")
                    .error(code, remaining.cluster().wording(), "", what));
        }

        @Override
        public String toString() {
            return OutcomeText.counts(this);
        }
    }

    /**
     * Returns this outcome if the plan was fully applied.
     *
     * @throws RunFailedException if a step failed or the apply was postponed or cancelled; the message says where, why, what to do and how many steps
     *     remain
     */
    default Applied orThrow() {
        if (this instanceof Applied applied) {
            return applied;
        }
        throw new RunFailedException(this);
    }
}
