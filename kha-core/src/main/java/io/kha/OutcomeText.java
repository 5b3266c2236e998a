package io.kha;

import io.kha.internal.step.Failures;
import io.kha.internal.util.Shown;

/** Says in one line how far an apply has come. */
final class OutcomeText {
    private static final int NAMED_HOSTS = 10;

    private OutcomeText() {}

    /** How much an apply has done, and what remains. */
    static String counts(Outcome.Stopped outcome) {
        var changes = Shown.counted(outcome.changes(), "change");
        return switch (outcome) {
            case Outcome.Failed it when isRefusal(it) -> "the plan was refused: nothing was changed or destroyed";
            case Outcome.Failed it ->
                changes
                        + (it.changes() == 1 ? " was" : " were")
                        + (it.changedHosts().isEmpty() ? " made, " : " completed, ")
                        + remaining(it);
            case Outcome.Postponed it
            when it.remaining().isEmpty() -> "stopped after " + changes + ", the rest is postponed";
            case Outcome.Postponed it -> "stopped after " + changes + ", " + remaining(it);
            case Outcome.Cancelled it -> "cancelled after " + changes + ", " + remaining(it);
        };
    }

    /** Only a refusal gives a saved plan back as it is. */
    static boolean isRefusal(Outcome.Failed it) {
        return it.changes() == 0
                && (it.remaining().saved() || it.failure().step().equals(Failures.PLAN));
    }

    private static String remaining(Outcome.Stopped outcome) {
        int steps = outcome.remaining().changes();
        var hosts = outcome.changedHosts();
        var names = hosts.size() > NAMED_HOSTS
                ? String.join(", ", hosts.subList(0, NAMED_HOSTS)) + " and " + (hosts.size() - NAMED_HOSTS) + " more"
                : String.join(", ", hosts);
        var open = outcome.unverifiedSteps().stream()
                .findFirst()
                .map(step -> " (" + outcome.unverified() + " may be partly applied"
                        + (outcome.unverified() == 1 ? ": \"" : ", such as \"") + step.title() + "\" on " + step.host()
                        + ")");
        return steps
                + (steps == 1 ? " remains" : " remain")
                + Shown.visible(open.orElse(""))
                + (hosts.isEmpty() ? "" : "; changes were sent to " + names);
    }
}
