package io.kha.internal.engine;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.logs.LastErrors;
import io.kha.internal.model.ReadName;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.Harmless;
import io.kha.step.Decision;
import io.kha.step.UnknownRead;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks steps a second time: each must be satisfied with the state after its operations. */
final class SecondCheck {
    private static final int WAITS = 10; // again, for one step

    private final Supplier<Fleet> hosts;
    private final Survey survey;
    private final Facts facts;
    private final FirstFailure failure;
    private final Map<Graph.Node, Integer> waitedAgain = new HashMap<>();

    SecondCheck(Supplier<Fleet> hosts, Survey survey, Facts facts, FirstFailure failure) {
        this.hosts = hosts;
        this.survey = survey;
        this.facts = facts;
        this.failure = failure;
    }

    /** The steps ahead of a failed one that are satisfied, by the reads that follow even a failed batch. */
    List<Graph.Node> satisfiedBefore(Graph.Node failed, StepBatch batch) {
        var fleet = hosts.get();
        return batch.nodes.stream()
                .takeWhile(node -> !node.equals(failed))
                .filter(node -> isSatisfied(node, fleet))
                .toList();
    }

    private static boolean isSatisfied(Graph.Node node, Fleet fleet) {
        try {
            return node.decide(fleet) instanceof Decision.Satisfied;
        } catch (UnknownRead _) {
            return false;
        }
    }

    /** @param passed is given the steps that are finished, also ahead of one that fails */
    void prove(Host host, StepBatch batch, Consumer<List<Graph.Node>> passed) {
        var fleet = hosts.get();
        var again = new HashSet<Graph.Node>();
        var finished = new ArrayList<Graph.Node>();
        for (var node : batch.nodes) {
            try {
                switch (node.decide(fleet)) {
                    case Decision.Satisfied _ -> finished.add(node);
                    case Decision.Change c -> {
                        var waits = c.ops().stream().noneMatch(Op::changes) || GateCall.isBack(c.ops());
                        if (waits && waitedAgain.getOrDefault(node, 0) < WAITS) {
                            again.add(node); // what was there for a moment and went away again can be waited for again
                            continue;
                        }
                        if (!Harmless.isOwn(node.step()) && batch.reads.addAll(facts.asked(host))) {
                            // A user's step may go by a read that it has not announced, whose answer is from before
                            // the change.
                            survey.submit(host, batch.reads, () -> prove(host, batch, passed));
                            return;
                        }
                        unchanged(host, node, c, batch.started(node), () -> passed.accept(finished));
                        return;
                    }
                    case Decision.Blocked it -> {
                        passed.accept(finished);
                        failure.refused(node, it.why());
                        return;
                    }
                }
            } catch (UnknownRead u) {
                if (u.why() == UnknownRead.Why.UNASKED) {
                    survey.submit(u.host(), u.reads(), () -> prove(host, batch, passed));
                } else {
                    passed.accept(finished);
                    failure.unreadable(
                            node,
                            "cannot read " + ReadName.of(u.read()) + " after the change",
                            u,
                            facts.silence(u.host()));
                }
                return;
            }
        }
        again.forEach(
                node -> waitedAgain.merge(node, 1, Integer::sum)); // here: what is read in between repeats no wait
        passed.accept(finished);
    }

    /** A program that the step has started may have ended at once. Then its log has the cause. */
    private void unchanged(Host host, Graph.Node node, Decision.Change change, List<String> started, Runnable first) {
        var read = LastErrors.read(Duration.ofMinutes(1), started);
        Runnable fail = () -> {
            var logged = facts.find(host, read) instanceof CommandAnswer answer ? answer.out() : "";
            var errors = new LastErrors(host.name(), started, logged);
            var said = "the step still finds something to change after it was applied: " + change.reason();
            var remedy = Harmless.isOwn(node.step())
                    ? FailureRemedies.thenPlanAgain("something on the host reverted the change: find what does that")
                    : FailureRemedies.thenPlanAgain("correct the step, so that it is satisfied after its operations");
            first.run();
            failure.of(
                    errors.hasCause() ? FailureRemedies.code(errors.text()) : ErrorCode.OPERATION_FAILED,
                    node,
                    change.ops().getFirst().describe(),
                    errors.hasCause() ? said + "\n" + errors.text() : said,
                    errors.hasCause() ? FailureRemedies.of(errors.text()) : remedy);
        };
        if (started.isEmpty()) {
            fail.run();
        } else {
            survey.submit(host, List.of(read), fail);
        }
    }
}
