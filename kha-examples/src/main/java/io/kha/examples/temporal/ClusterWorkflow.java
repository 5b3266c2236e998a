package io.kha.examples.temporal;

import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Keeps one cluster, until the workflow is cancelled. Signals are handled one after the other, except {@link #stop}. */
@WorkflowInterface
public interface ClusterWorkflow {
    /** The key of the phase in the memo, which Temporal shows without asking a worker. */
    String PHASE = "phase";

    /** Temporal runs only one workflow with an id, and so one for each cluster. */
    static String id(String cluster) {
        return "cluster/" + cluster;
    }

    @WorkflowMethod
    void keep(ClusterState state);

    /** Replaces the definition and plans anew. Send it by {@link FleetClient#define}, which keeps keys out of the history. */
    @SignalMethod
    void define(ClusterSpec spec);

    /** Applies the plan with this id, if that plan is still the proposal. */
    @SignalMethod
    void approve(String planId);

    /** Ends the running activity, and withdraws approvals, drills and upgrades that wait. */
    @SignalMethod
    void stop();

    @SignalMethod
    void drill();

    /** Applies the change of an {@link Upgrade} without a further approval, and reports to that upgrade's workflow. Begins nothing after the deadline.
     * A plan that destroys something waits for {@link #approve} instead, and the upgrade counts the cluster as failed. */
    @SignalMethod
    void upgrade(String change, String upgradeId, long deadline);

    @QueryMethod
    ClusterState state();
}
