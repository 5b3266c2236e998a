package io.kha.examples.temporal;

import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.time.Duration;

/** Begins a wave when the wave before has ended, and begins no more clusters when too many have failed. */
public final class UpgradeWorkflowImpl implements UpgradeWorkflow {
    private static final int LONGEST_HISTORY = 200;

    /** Keeps the state below Temporal's limit for a payload. The cluster's workflow has the whole text. */
    private static final int LONGEST_REASON = 500;

    private final Upgrade upgrade;
    private final UpgradeState state;

    @WorkflowInit
    public UpgradeWorkflowImpl(Upgrade upgrade, UpgradeState state) {
        this.upgrade = upgrade;
        this.state = state;
    }

    @Override
    public UpgradeState run(Upgrade given, UpgradeState initial) {
        while (mayBegin() || !state.running.isEmpty()) {
            CancellationScope.throwCanceled();
            if (Workflow.getInfo().getHistoryLength() > LONGEST_HISTORY) {
                Workflow.continueAsNew(upgrade, state);
            } else if (mayBegin()) {
                begin();
            } else {
                awaitResult();
            }
        }
        return state;
    }

    private boolean mayBegin() {
        return !state.stopped
                && state.begun < upgrade.clusters().size()
                && state.running.size() < upgrade.atOnce()
                && (state.running.isEmpty() || upgrade.wave(state.begun) == state.wave);
    }

    private void begin() {
        state.wave = upgrade.wave(state.begun);
        var cluster = upgrade.clusters().get(state.begun++);
        var deadline = Workflow.currentTimeMillis() + upgrade.timeout().toMillis();
        state.running.put(cluster, deadline);
        try {
            Workflow.newExternalWorkflowStub(ClusterWorkflow.class, ClusterWorkflow.id(cluster))
                    .upgrade(upgrade.change(), Workflow.getInfo().getWorkflowId(), deadline);
        } catch (SignalExternalWorkflowException | ApplicationFailure _) {
            end(cluster, "the cluster has no running workflow: define the cluster first");
        }
    }

    private void awaitResult() {
        var oldest = state.running.entrySet().iterator().next();
        var left = Duration.ofMillis(Math.max(1, oldest.getValue() - Workflow.currentTimeMillis()));
        var before = state.running.size();
        if (!Workflow.await(left, () -> state.running.size() < before)) {
            end(
                    oldest.getKey(),
                    "the cluster has no result after " + upgrade.timeout()
                            + ": look at its workflow, which may still be applying");
        }
    }

    @Override
    public void finished(String workflowId, long deadline, String problem) {
        state.running.keySet().stream()
                .filter(cluster -> ClusterWorkflow.id(cluster).equals(workflowId)
                        && state.running.getOrDefault(cluster, 0L) == deadline)
                .findFirst()
                .ifPresent(cluster -> end(cluster, problem));
    }

    private void end(String cluster, String problem) {
        state.running.remove(cluster);
        if (!problem.isEmpty()) {
            state.failed.put(
                    cluster,
                    problem.length() > LONGEST_REASON ? problem.substring(0, LONGEST_REASON) + " ..." : problem);
            state.stopped |= 100 * state.failed.size() > upgrade.toleratedPercent() * state.begun;
        }
    }

    @Override
    public UpgradeState state() {
        return state;
    }
}
