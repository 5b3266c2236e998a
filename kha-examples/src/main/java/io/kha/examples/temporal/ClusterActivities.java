package io.kha.examples.temporal;

import io.temporal.activity.ActivityInterface;

/** The calls of kha. Any worker can take up any of them. */
@ActivityInterface
public interface ClusterActivities {
    record Health(boolean healthy, String text) {}

    record PlannedUpgrade(ClusterSpec spec, Proposal proposal) {}

    /** Fails if the plan has errors. */
    Proposal plan(ClusterSpec spec);

    /**
     * Changes the definition and plans. Fails if other changes are pending, which nobody has approved.
     *
     * @param unfinished whether the pending changes are the rest of an earlier upgrade, and so approved by this one
     */
    PlannedUpgrade planUpgrade(ClusterSpec spec, String change, boolean unfinished);

    /** Applies what remains of a plan, and nothing else. */
    void apply(ClusterSpec spec, Proposal approved);

    Health verify(ClusterSpec spec);

    /** Returns the report. */
    String drill(ClusterSpec spec);
}
