package io.kha.examples.temporal;

import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Upgrades a fleet. Each cluster's own workflow does the work, and so stays the only writer. */
@WorkflowInterface
public interface UpgradeWorkflow {
    @WorkflowMethod
    UpgradeState run(Upgrade upgrade, UpgradeState state);

    /** The result of a cluster's workflow. The problem is empty if the cluster is upgraded and healthy. The deadline tells the request. */
    @SignalMethod
    void finished(String workflowId, long deadline, String problem);

    @QueryMethod
    UpgradeState state();
}
