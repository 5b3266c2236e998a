package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import java.util.Comparator;
import java.util.List;

/** Makes the outcomes of an apply that has ended early. */
final class Outcomes {
    private Outcomes() {}

    static Outcome failed(List<Diagnostic> why, int changes, Plan remaining, SentChanges sent) {
        var hosts =
                Lists.concat(remaining.cluster().hosts(), remaining.cluster().leaving());
        return new Outcome.Failed(
                Diagnostics.withHosts(why, hosts), changes, remaining, sent.hosts(), sent.started(remaining));
    }

    /** The apply is postponed if its window is closed, or if only postponed work is left. Otherwise it was cancelled. */
    static Outcome stopped(int changes, Plan remaining, SentChanges sent) {
        return remaining.problems().stream()
                .filter(it -> it.code().equals(ErrorCode.WINDOW_CLOSED))
                .findFirst()
                .or(() -> remaining.postponed().stream()
                        .filter(_ -> remaining.isEmpty())
                        .min(Comparator.comparing(Outcomes::needsOnlyApply)))
                .<Outcome>map(
                        why -> new Outcome.Postponed(why, changes, remaining, sent.hosts(), sent.started(remaining)))
                .orElseGet(() -> new Outcome.Cancelled(
                        ErrorCode.CANCELLED, changes, remaining, sent.hosts(), sent.started(remaining)));
    }

    /** Another apply does not help while there is a cause that the user has to remove. */
    private static boolean needsOnlyApply(Diagnostic cause) {
        return cause.remedies().stream().anyMatch(fix -> fix.actions().stream().allMatch(Remedy.NEW_PLAN::is));
    }
}
