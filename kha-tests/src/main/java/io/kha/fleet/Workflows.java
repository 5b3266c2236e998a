package io.kha.fleet;

import io.grpc.Status;
import io.kha.Plan;
import io.kha.examples.temporal.ClusterState;
import io.kha.examples.temporal.ClusterState.Phase;
import io.kha.examples.temporal.ClusterWorkflow;
import io.kha.examples.temporal.FleetClient;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowServiceException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Watches the workflows of clusters from outside. */
record Workflows(WorkflowClient temporal, Duration patience) {
    FleetClient fleet() {
        return new FleetClient(temporal, Definitions::secret);
    }

    private WorkflowExecutionDescription describe(String cluster) {
        return temporal.newUntypedWorkflowStub(ClusterWorkflow.id(cluster)).describe();
    }

    /** From the memo, which costs the workers nothing. */
    Phase phase(String cluster) {
        var phase = describe(cluster).getMemo(ClusterWorkflow.PHASE, Phase.class);
        return phase == null ? Phase.PLANNING : (Phase) phase;
    }

    Optional<PendingActivityInfo> activity(String cluster) {
        return describe(cluster).getRawDescription().getPendingActivitiesList().stream()
                .findFirst();
    }

    /** The text of the last heartbeat; empty if there was none. */
    String progress(PendingActivityInfo activity) {
        return activity.getHeartbeatDetails().getPayloadsList().stream()
                .map(payload ->
                        temporal.getOptions().getDataConverter().fromPayload(payload, String.class, String.class))
                .collect(Collectors.joining());
    }

    ClusterState state(String cluster) {
        for (int attempt = 1; ; attempt++) {
            try {
                return fleet().cluster(cluster).state();
            } catch (WorkflowServiceException e) { // a query is lost with the worker that has it
                if (attempt == 10 || Status.fromThrowable(e).getCode() != Status.Code.DEADLINE_EXCEEDED) {
                    throw e;
                }
            }
        }
    }

    /** Approves the proposal, and returns its plan. */
    Plan approve(String cluster) {
        var state = state(cluster);
        fleet().cluster(cluster).approve(Objects.requireNonNull(state.proposal).id());
        return fleet().plan(state).orElseThrow();
    }

    /** Waits for a phase. Fails at once if the cluster fails instead. */
    void await(String cluster, Phase wanted) throws InterruptedException {
        await(cluster + " is " + wanted, () -> {
            var phase = phase(cluster);
            if (phase == Phase.FAILED && wanted != Phase.FAILED) {
                throw new IllegalStateException(cluster + " has failed: " + state(cluster).problem);
            }
            return phase == wanted;
        });
    }

    void await(String what, BooleanSupplier condition) throws InterruptedException {
        var deadline = Instant.now().plus(patience);
        for (long pause = 50; !condition.getAsBoolean(); pause = Math.min(pause * 3 / 2, 1000)) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("the condition \"" + what + "\" was not met within " + patience);
            }
            Thread.sleep(pause);
        }
    }
}
