package io.kha;

import io.kha.internal.engine.SentChanges;
import io.kha.internal.util.Shown;
import java.util.List;

/**
 * What an apply that ended early has touched. Its remaining plan carries this, because the outcomes have no
 * component for it.
 *
 * @param unverified the remaining steps that were or may have been started
 */
record PartialApply(List<String> hosts, List<PlannedStep> unverified) {
    static final PartialApply NONE = new PartialApply(List.of(), List.of());

    private static final int NAMED_HOSTS = 10;

    static Outcome added(Outcome outcome, SentChanges sent) {
        return switch (outcome) {
            case Outcome.Applied _ -> outcome;
            case Outcome.Failed(var failure, var changes, var remaining) ->
                new Outcome.Failed(failure, changes, added(remaining, sent));
            case Outcome.Cancelled(var changes, var remaining) ->
                new Outcome.Cancelled(changes, added(remaining, sent));
        };
    }

    private static Plan added(Plan rest, SentChanges sent) {
        var started = rest.steps().stream().filter(step -> sent.hasStarted(step.id(), step.host()));
        return rest.after(new PartialApply(sent.hosts(), started.toList()));
    }

    /** What follows the number of remaining steps. */
    String text() {
        int more = hosts.size() - NAMED_HOSTS;
        var names = more > 0
                ? String.join(", ", hosts.subList(0, NAMED_HOSTS)) + " and " + more + " more"
                : String.join(", ", hosts);
        var open = unverified.stream()
                .findFirst()
                .map(step -> " (" + unverified.size() + " may be partly applied"
                        + (unverified.size() == 1 ? ": \"" : ", such as \"") + step.title() + "\" on " + step.host()
                        + ")");
        return Shown.visible(open.orElse("")) + (hosts.isEmpty() ? "" : "; changes were sent to " + names);
    }
}
