package io.kha;

import io.kha.internal.engine.SentChanges;
import java.util.List;

/**
 * What an apply that ended early has touched. Its remaining plan carries this, because the outcomes are records that
 * cannot grow.
 *
 * @param unverified how many of the remaining steps were started
 */
record PartialApply(List<String> hosts, int unverified) {
    static final PartialApply NONE = new PartialApply(List.of(), 0);

    private static final int NAMED_HOSTS = 10;

    static Outcome added(Outcome outcome, SentChanges sent) {
        return outcome.match(
                applied -> applied,
                it -> new Outcome.Failed(it.failure(), it.changes(), added(it.remaining(), sent)),
                it -> new Outcome.Cancelled(it.changes(), added(it.remaining(), sent)));
    }

    private static Plan added(Plan rest, SentChanges sent) {
        var started = rest.steps().stream().filter(step -> sent.hasStarted(step.id(), step.host()));
        return rest.after(new PartialApply(sent.hosts(), (int) started.count()));
    }

    /** What follows the number of remaining steps. */
    String text() {
        int more = hosts.size() - NAMED_HOSTS;
        var names = more > 0
                ? String.join(", ", hosts.subList(0, NAMED_HOSTS)) + " and " + more + " more"
                : String.join(", ", hosts);
        return (unverified == 0 ? "" : " (" + unverified + " started but not verified)")
                + (hosts.isEmpty() ? "" : "; changes were sent to " + names);
    }
}
