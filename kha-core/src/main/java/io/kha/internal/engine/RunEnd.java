package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Outcome;
import io.kha.Plan;
import java.util.List;
import java.util.Set;

/** Ends a run with its record in the history and its outcome. A cancellation can end any wait before that. */
record RunEnd(
        Plan plan,
        Job job,
        Connections connections,
        Survey survey,
        Schedule schedule,
        StepCounter counter,
        FirstFailure failure,
        ClosingTime closing,
        EventReporter listener) {
    interface Steps {
        void run() throws InterruptedException;
    }

    /** @param changed the hosts that the steps have changed by their end */
    Outcome after(Steps steps, Recorder recorder, Set<String> changed, SentChanges sent) throws InterruptedException {
        int before = connections.executions();
        var whole = false;
        Diagnostic failed;
        try {
            steps.run();
            whole = finish(recorder);
            failed = failure.explained(plan.cluster(), survey);
        } catch (CancelledException _) {
            listener.abandon();
            sent.abandon(connections.tasks()::busy);
            failed = failure.first();
        }
        var remaining = schedule.remaining(plan, connections.executions() - before, changed);
        if (failed != null) {
            return Outcomes.failed(List.of(failed), counter.changes(remaining), remaining, sent);
        }
        return !whole
                ? Outcomes.stopped(counter.changes(remaining), closing.explained(remaining, job.recipe()), sent)
                : new Outcome.Applied(counter.changes(remaining), connections.executions() - before);
    }

    /** Returns whether all steps are done. */
    private boolean finish(Recorder recorder) throws InterruptedException {
        var stopped = closing.hasStopped();
        if (failure.none() && !stopped && !schedule.complete()) {
            failure.of(
                    ErrorCode.HOST_LEFT_OUT,
                    schedule.open().getFirst(),
                    "",
                    "the step waits for another step that is not finished on every host",
                    FailureRemedies.thenPlanAgain("make every host of the cluster reachable"));
        }
        var whole = schedule.complete() && plan.postponed().isEmpty();
        recorder.end(failure.none() && whole);
        return whole;
    }
}
