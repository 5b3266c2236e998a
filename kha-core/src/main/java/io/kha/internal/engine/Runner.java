package io.kha.internal.engine;

import io.kha.Cancellation;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.step.Cells;
import io.kha.internal.step.GateCall;
import io.kha.internal.step.StepSeries;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Reply;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a plan. Every step decides again, on the real state of the hosts. Each host continues as far as it can without waiting for
 * others. After a change, the step is checked a second time. Runs on the caller's thread; only transports block, on other threads.
 */
final class Runner {

    private final Plan plan;
    private final Job job;
    private final Graph graph;
    private final Connections connections;
    private final Facts facts;
    private final Survey survey;
    private final Cells cells;
    private final Supplier<Instant> clock;
    private final EventReporter listener;
    private final Cancellation cancellation;
    private final PlanBounds bounds;
    private final StepCounter counter;
    private final FirstFailure failure;
    private final Schedule schedule;
    private final Gates gates;
    private final ClosingTime closing;
    private final KuredTurns kured;
    private final NodeTurns turns;
    private final Awaited awaited;
    private final Recovery recovery;
    private final LateReads lateReads;
    private final Plan approved;
    private final LossCheck lossCheck;
    private final Set<Host> busy = new HashSet<>();
    private final Set<String> changed = new HashSet<>();
    private final SentChanges sent = new SentChanges();
    private final SecondCheck secondCheck;
    private boolean apiWasDown;

    Runner(
            Plan plan,
            Job job,
            Connections connections,
            Facts facts,
            Survey survey,
            Cells cells,
            Supplier<Instant> clock,
            EventReporter listener,
            Cancellation cancellation,
            ClosingTime closing) {
        this.plan = plan;
        this.job = job;
        this.graph = new Graph(
                plan.cluster(), SkippedSteps.onlyPlanned(StepSeries.expanded(job.recipe(), plan.cluster()), plan));
        this.connections = connections;
        this.facts = facts;
        this.survey = survey;
        this.cells = cells;
        this.clock = clock;
        this.listener = listener;
        this.cancellation = cancellation;
        this.bounds = new PlanBounds(plan);
        facts.approved = bounds;
        this.failure = new FirstFailure(listener, facts, plan.cluster());
        survey.outages().reportTo(listener, failure);
        this.counter = new StepCounter(bounds, listener);
        this.schedule = new Schedule(graph);
        this.gates = new Gates(graph, schedule);
        this.closing = closing;
        var tries = new GateTries(plan.cluster(), connections, survey, failure, listener, clock, cancellation, closing);
        this.kured = new KuredTurns(plan, job, tries, schedule);
        this.turns = new NodeTurns(graph, schedule, tries, closing, kured);
        this.awaited = new Awaited(graph);
        this.secondCheck = new SecondCheck(() -> view(null, cells), survey, facts, failure);
        this.lateReads = new LateReads(
                graph, connections, survey, facts, failure, listener, busy::add, this::idle, this::apiMayStart);
        this.approved = Objects.requireNonNullElse(facts.applied, plan);
        this.lossCheck = new LossCheck(approved, job, facts, lateReads, failure, () -> view(null, cells));
        this.recovery = new Recovery(plan.cluster(), graph, connections, facts, survey, failure, listener, this::idle);
    }

    Outcome run(Recorder recorder) throws InterruptedException {
        return new RunEnd(plan, job, connections, survey, schedule, counter, failure, closing, listener)
                .after(() -> steps(recorder), recorder, changed, sent);
    }

    private void steps(Recorder recorder) throws InterruptedException {
        Leases.take(plan, graph, recorder.keepers(), connections, survey.outages(), facts, listener)
                .ifPresent(failure::of);
        if (failure.none()) {
            survey.read(graph);
            if (PlanInternals.touchesKured(plan)) {
                survey.complete(job.apiReads());
            }
            apiWasDown = facts.isOutOfReach(Fleet.API);
            job.otherCluster(plan, view(null, cells))
                    .or(() -> job.overtaken(plan, view(null, cells)))
                    .ifPresent(failure::of);
            var overlay = new Overlay(facts);
            var planned = view(overlay, CellBox.PLANNED);
            counter.begin(graph.nodes(), planned, overlay);
            new AbsentHosts(plan.cluster(), graph, facts, job.absent()).skip(schedule, failure);
            counter.expect(graph.nodes(), schedule);
            turns.begin(view(null, cells));
            lossCheck.begin();
        }
        if (failure.none()) {
            var now = new LossSurvey(job, graph, facts, survey, view(null, cells))
                    .of(plan.steps(), lateReads::unreadable);
            LossBounds.refusal(plan, now).ifPresent(failure::of);
        }
        if (failure.none() && !cancellation.isCancelled()) {
            recorder.begin(counter.isAnyDue());
        }
        while (true) {
            advanceAll();
            kured.settle(failure.none() && !cancellation.isCancelled());
            if (!connections.tasks().busy()) {
                break;
            }
            connections.tasks().await();
        }
    }

    private void advanceAll() {
        while (failure.none() && !cancellation.isCancelled()) {
            var host = schedule.awake();
            if (host == null) {
                return;
            }
            if (!busy.contains(host)) {
                advance(host);
            }
        }
    }

    /** Notes that no operation is running on a host any more. */
    private void idle(Host host) {
        busy.remove(host);
        schedule.wake(host);
    }

    /** Decides as many steps of a host as can be decided now, and sends what they want done as one batch. */
    private void advance(Host host) {
        var overlay = new Overlay(facts);
        var fleet = view(overlay, cells);
        var batch = new StepBatch();
        for (var node : schedule.from(host)) {
            if (schedule.isDone(node)) {
                continue;
            }
            if (schedule.isSkipped(node) && schedule.hasTurn(node)) {
                schedule.done(node);
                continue;
            }
            if (!schedule.ready(node) || gates.unasked(node)) {
                break;
            }
            if (gates.outdated(node)) {
                if (batch.ops.isEmpty()) {
                    lateReads.readAnew(node);
                    return;
                }
                break;
            }
            Decision decision;
            try {
                decision = node.decide(fleet);
            } catch (UnknownRead u) {
                if (batch.ops.isEmpty()) {
                    lateReads.unknown(node, u);
                    return;
                }
                batch.alsoRead(host, u);
                break;
            }
            if (decision instanceof Decision.Blocked it) {
                failure.refused(node, it.why());
                return;
            }
            var gated = false;
            if (decision instanceof Decision.Change c) {
                if (gates.hold(node, fleet)) {
                    break;
                }
                var beyond = bounds.beyond(node.step().id(), host.name(), c.ops());
                if (beyond.isPresent()) {
                    failure.of(
                            ErrorCode.STALE_PLAN,
                            node,
                            beyond.get(),
                            "the plan does not show this change: the host has changed since (" + c.reason() + ")",
                            FailureRemedies.REVIEW);
                    return;
                }
                if (lossCheck.holds(node, bounds.shown(node.step().id(), host.name()), c.ops(), batch.ops.isEmpty())) {
                    break;
                }
                var allowed = turns.allowed(node, c.ops(), fleet, batch.ops.isEmpty());
                if (allowed.isEmpty()) {
                    break;
                }
                gated = c.ops().stream().anyMatch(GateCall::is);
                allowed.forEach(op -> {
                    failure.learn(op);
                    overlay.lay(host, op);
                    batch.add(node, LossBounds.bounded(op, approved));
                });
            } else if (batch.ops.isEmpty()) {
                awaited.passed(node);
                schedule.done(node);
                counter.done(node, sent.hasStarted(node.step().id(), host.name())); // read back after a lost reply
                continue;
            }
            batch.nodes.add(node);
            if (gated || graph.awaited(node) && !batch.ops.isEmpty()) {
                break;
            }
        }
        if (!batch.ops.isEmpty()) {
            overlay.touched(host).stream().filter(facts.asked(host)::contains).forEach(batch.reads::add);
            execute(host, batch);
        }
    }

    private FleetView view(@Nullable Overlay overlay, Cells values) {
        return new FleetView(plan.cluster(), facts, overlay, job.inventory(), values, clock.get())
                .postponing(PlanInternals.origin(plan).agenda().postponed()::contains);
    }

    private void execute(Host host, StepBatch batch) {
        busy.add(host);
        if (!host.equals(Fleet.API) && (!connections.leased(host) || connections.lockLost(host))) {
            recovery.lock(host, batch);
            return;
        }
        if (batch.ops.stream().anyMatch(Op::changes)) {
            changed.add(host.name());
        }
        batch.nodes.forEach(n -> batch.reads.addAll(survey.reads(n)));
        batch.report(awaited, listener);
        batch.afterReadBack = () -> { // the batch may have run to its end, so gates must not go by older reads
            outdateApi(host, batch);
            gates.changed(batch.owners);
        };
        var watch = batch.watch(host, connections, facts::now, () -> needless(batch), listener);
        var epoch = epoch(host);
        var asked = facts.now();
        var outdated = facts.outdated(host);
        var work = new Lookout(plan.cluster(), job, connections, clock, failure::none)
                .over(host, batch, epoch, watch, w -> survey.execution(host, () -> batch.toBatch(epoch.run()), w));
        var shared = batch.sharing(host, connections, facts::now, listener, work);
        sent.submitted(host, batch);
        connections.tasks().submitOperations(host, shared, (reply, trouble) -> {
            sent.ended(host, reply);
            lossCheck.changed();
            if (reply != null) {
                survey.outages().answered(host);
                if (outdated.getAsBoolean()) {
                    batch.reads.clear(); // the second check asks again
                }
                executed(host, batch, asked, reply);
            } else if (trouble != null) {
                recovery.unanswered(host, batch, trouble);
            }
        });
    }

    /** A reason to stop waiting; empty to keep waiting. Called from any thread. */
    private String needless(StepBatch batch) {
        if (!failure.none() || cancellation.isCancelled()) {
            return failure.none() ? "the run was cancelled" : "the run has failed";
        }
        var broken = connections.broken();
        broken.ifPresent(_ -> batch.stoppedBy = broken);
        return broken.map(host -> host.name() + " no longer answers").orElse("");
    }

    private boolean apiMayStart() {
        return apiWasDown
                && failure.none()
                && !cancellation.isCancelled()
                && plan.cluster().masters().stream().anyMatch(master -> changed.contains(master.name()));
    }

    private Tasks.Work<Long> epoch(Host host) {
        return host.equals(Fleet.API) ? () -> 1L : connections.epoch(host);
    }

    private void outdateApi(Host host, StepBatch batch) {
        if (batch.outdatesApi() || batch.createsKubeconfig() && survey.isOnlyMasterWithKubeconfig(host)) {
            facts.forget(Fleet.API); // read before the batch, or while the first control plane was being made
        }
    }

    private void executed(Host host, StepBatch batch, Instant asked, Reply reply) {
        outdateApi(host, batch);
        facts.answered(host, asked, List.copyOf(batch.reads), reply.answers());
        for (int i = 0; i < batch.ops.size(); i++) {
            var result = i < reply.results().size()
                    ? reply.results().get(i)
                    : new OpResult(-1, "", "the operation did not start");
            if (!result.ok() && cancellation.isCancelled() && batch.ops.get(i) instanceof Op.AwaitCondition) {
                batch.endBefore(i); // it is not waited for any longer
                break;
            }
            if (!result.ok()) {
                done(batch, secondCheck.satisfiedBefore(batch.owners.get(i), batch));
                recovery.failed(host, batch, i, result);
                return;
            }
        }
        secondCheck.prove(host, batch, passed -> {
            idle(host);
            done(batch, passed);
        });
    }

    private void done(StepBatch batch, List<Graph.Node> passed) {
        gates.changed(batch.owners);
        for (var node : passed) {
            var worked = batch.owners.contains(node);
            if (worked) {
                awaited.worked(node);
            } else {
                awaited.passed(node);
            }
            schedule.done(node);
            counter.done(node, worked);
        }
    }
}
