package io.kha.examples.temporal;

import io.kha.examples.temporal.ClusterState.Phase;
import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.CanceledFailure;
import io.temporal.failure.TemporalFailure;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Plan, approval, apply, verify; and the same again every night. */
public final class ClusterWorkflowImpl implements ClusterWorkflow {
    private static final int LONGEST_HISTORY = 100;

    /** Retries are for dead workers, and outlast the 15 minutes for which their operations can hold a lock. */
    private static final int ATTEMPTS = 30;

    private final ClusterState state;
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private @Nullable CancellationScope running;
    private int stops;

    @WorkflowInit
    public ClusterWorkflowImpl(ClusterState state) {
        this.state = state;
    }

    @Override
    public void keep(ClusterState initial) {
        while (!requests.isEmpty() || Workflow.getInfo().getHistoryLength() < LONGEST_HISTORY) {
            var left = state.due - Workflow.currentTimeMillis();
            if (requests.isEmpty() && left > 0) {
                Workflow.await(Duration.ofMillis(left), () -> !requests.isEmpty());
            }
            Objects.<Runnable>requireNonNullElse(requests.poll(), this::nightly).run();
            CancellationScope.throwCanceled();
        }
        Workflow.continueAsNew(
                ContinueAsNewOptions.newBuilder()
                        .setMemo(Map.of(PHASE, state.phase))
                        .build(),
                state);
    }

    private void nightly() {
        state.due = Workflow.currentTimeMillis() + state.spec.interval().toMillis();
        if (state.resume) {
            state.resume = false; // once: kha may refuse the old plan for good
            attempt(this::applyAndVerify);
            if (state.phase != Phase.FAILED) {
                return;
            }
        }
        attempt(this::plan);
        if (state.phase == Phase.FAILED && state.proposal != null && state.proposal.kind() == Proposal.Kind.RENEWAL) {
            // A renewal that was cut off can leave etcd without a certificate, which needs a new plan.
            attempt(this::plan);
        }
    }

    private void plan() {
        enter(Phase.PLANNING);
        state.proposal = null;
        var proposal = activities().plan(state.spec);
        state.proposal = proposal;
        if (proposal.kind() == Proposal.Kind.EMPTY || (proposal.kind() == Proposal.Kind.RENEWAL && state.converged)) {
            applyAndVerify();
            return;
        }
        if (!state.report.isEmpty()) { // certificates of a running cluster come nearer to their end while a plan waits
            state.report = activities().verify(state.spec).text();
        }
        enter(state.converged ? Phase.DRIFTED : Phase.WAITING);
    }

    private void applyAndVerify() {
        var proposal = Objects.requireNonNull(state.proposal);
        if (proposal.kind() != Proposal.Kind.EMPTY) {
            enter(Phase.APPLYING);
            activities().apply(state.spec, proposal);
        }
        state.proposal = null;
        state.resume = false;
        state.converged = true;
        state.upgrading = "";
        var health = activities().verify(state.spec);
        state.report = health.text();
        state.problem = health.healthy() ? "" : health.text();
        enter(health.healthy() ? Phase.HEALTHY : Phase.FAILED);
    }

    @Override
    public void define(ClusterSpec spec) {
        requests.add(() -> {
            replace(spec);
            state.problem = "";
            nightly();
        });
    }

    private void replace(ClusterSpec spec) {
        if (!spec.definition().equals(state.spec.definition())) {
            state.converged = false;
            state.resume = false;
            state.upgrading = "";
        }
        state.spec = spec;
    }

    @Override
    public void approve(String planId) {
        unlessStopped(() -> {
            if (state.proposal == null || !state.proposal.id().equals(planId)) {
                state.problem = "plan " + planId + " does not wait for an approval: review the current proposal";
                return;
            }
            state.resume = true;
            attempt(this::applyAndVerify);
        });
    }

    @Override
    public void stop() {
        stops++;
        state.resume = false;
        if (running != null) {
            running.cancel();
        }
    }

    @Override
    public void drill() {
        // One attempt: a drill that begins again by itself would surprise who chose its time.
        unlessStopped(() -> stoppable(() -> state.drill = activities(1).drill(state.spec))
                .ifPresent(failure -> state.drill = "the drill did not end: " + reason(failure)));
    }

    @Override
    public void upgrade(String change, String upgradeId, long deadline) {
        int before = stops;
        requests.add(() -> {
            var problem = stops == before && Workflow.currentTimeMillis() < deadline
                    ? upgraded(change)
                    : "the upgrade was stopped or out of time before it began here";
            var upgrade = Workflow.newExternalWorkflowStub(UpgradeWorkflow.class, upgradeId);
            try {
                Workflow.newDetachedCancellationScope(
                                () -> upgrade.finished(Workflow.getInfo().getWorkflowId(), deadline, problem))
                        .run();
            } catch (SignalExternalWorkflowException | ApplicationFailure e) {
                Workflow.getLogger(ClusterWorkflow.class)
                        .warn("{} has ended before this cluster's result", upgradeId, e);
            }
        });
    }

    /** Returns the problem. No night goes on with a failed upgrade, because the failure may have stopped the fleet. */
    private String upgraded(String change) {
        attempt(() -> {
            enter(Phase.PLANNING);
            var planned = activities().planUpgrade(state.spec, change, change.equals(state.upgrading));
            replace(planned.spec());
            state.upgrading = change;
            state.proposal = planned.proposal();
            state.resume = false;
            if (planned.proposal().kind() == Proposal.Kind.DESTRUCTIVE) {
                state.problem =
                        "the upgrade would destroy something, so its plan waits for an approval in the cluster's workflow\n"
                                + planned.proposal().summary();
                enter(Phase.WAITING);
            } else {
                applyAndVerify();
            }
        });
        return state.problem;
    }

    @Override
    public ClusterState state() {
        return state;
    }

    /** Queues a request that a stop before its turn withdraws. */
    private void unlessStopped(Runnable request) {
        int before = stops;
        requests.add(() -> {
            if (stops == before) {
                request.run();
            }
        });
    }

    private void attempt(Runnable work) {
        stoppable(work).ifPresent(failure -> {
            state.problem = reason(failure);
            enter(failure instanceof CanceledFailure ? Phase.STOPPED : Phase.FAILED);
        });
    }

    /** Returns the failure of an activity instead of throwing it, because the workflow goes on. */
    private Optional<TemporalFailure> stoppable(Runnable work) {
        running = Workflow.newCancellationScope(work);
        try {
            running.run();
            return Optional.empty();
        } catch (ActivityFailure | CanceledFailure e) {
            return Optional.of(e.getCause() instanceof TemporalFailure cause ? cause : e);
        } finally {
            running = null;
        }
    }

    private static String reason(TemporalFailure failure) {
        if (failure instanceof CanceledFailure) {
            return "the run was stopped";
        }
        var words = failure.getOriginalMessage();
        return words.isEmpty() ? failure.toString() : words;
    }

    private void enter(Phase phase) {
        state.phase = phase;
        Workflow.upsertMemo(Map.of(PHASE, phase));
    }

    private ClusterActivities activities() {
        return activities(ATTEMPTS);
    }

    private ClusterActivities activities(int attempts) {
        CancellationScope.throwCanceled(); // the activity before may have ended well in spite of a stop
        var options = ActivityOptions.newBuilder()
                .setStartToCloseTimeout(Duration.ofHours(12))
                .setHeartbeatTimeout(state.spec.heartbeatTimeout())
                .setCancellationType(ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)
                .setRetryOptions(RetryOptions.newBuilder()
                        .setMaximumInterval(Duration.ofMinutes(1))
                        .setMaximumAttempts(attempts)
                        .build());
        return Workflow.newActivityStub(ClusterActivities.class, options.build());
    }
}
