package io.kha.step;

import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Reported;
import io.kha.transport.Read;
import java.util.List;

/**
 * Brings one property of a host, or of the cluster through its API, to the defined state. kha does the reading and writing. The methods
 * only compute: they do no I/O, keep no state and use no clock, because kha calls them as often as it likes.
 */
public interface Step {

    /** The id that recipes refer to, in the form {@code group/name}. Keep it stable. */
    String id();

    /** What the step achieves, in a few words, as the plan shows it. */
    String title();

    /** What the step needs to know of the host. kha reads this for all steps in one remote execution. */
    List<Read<?>> reads(Scope scope);

    /**
     * Decides whether something is to be done, and what. After an apply has executed the operations, this method is called again and must
     * return {@link Decision#satisfied()}; otherwise the step has failed.
     *
     * <p>Asking {@code seen} or {@code fleet} for something that {@link #reads} did not announce costs another remote execution. If the
     * answer depends on an earlier step that has not been applied yet, the plan uses {@link #bound} instead.
     */
    Decision decide(Seen seen, Fleet fleet);

    /**
     * Returns the most that the step may do, for plans that cannot know yet what the step will find. The plan marks the step as "known
     * after apply", and an apply does no more than this.
     *
     * <p>A step that creates missing objects through the API need not override this: kha plans what {@link #decide} would change now, or else
     * in a cluster without any objects. For any other missing answer, the plan has an error by default.
     *
     * @param unknown the answer that is missing
     */
    default Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var back = fleet.cluster().outForRepair().contains(unknown.host()) ? Remedy.END_REPAIR : Remedy.REACH;
        var first = unknown.why() == UnknownRead.Why.UNSETTLED
                ? Remedies.manual("apply the definition's other changes first")
                : Remedies.reach(unknown.host(), back.of("the host"));
        return Reported.refused(
                fleet, id(), "the step cannot be planned: " + unknown.getMessage(), first.and(", then ", Remedy.RETRY));
    }
}
