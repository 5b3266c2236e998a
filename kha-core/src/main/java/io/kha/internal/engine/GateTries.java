package io.kha.internal.engine;

import io.kha.Cancellation;
import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Gate;
import io.kha.Host;
import io.kha.Pool;
import io.kha.internal.model.GateJob;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.GateCall;
import io.kha.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tries a gate until it passes or its time is over. Each try is a task of its own, so that the gates of a batch share the API. */
record GateTries(
        Cluster cluster,
        Connections connections,
        Survey survey,
        FirstFailure failure,
        Consumer<Event> listener,
        Supplier<Instant> clock,
        Cancellation cancellation,
        ClosingTime closing) {
    static final OpResult PASSED = new OpResult(0, "", "");

    /** The exit status of a try that has not ended. */
    static final int PENDING = -2;

    /** The limit also ends a command whose controller has died. A unit has no home, in which kubectl would find its file. */
    private static final String COMMAND =
            "export HOME=~root \"${@:3}\"; exec timeout -k 2 \"$2\" bash -c -- \"$1\" 2>&1";

    void start(Graph.Node node, Op.AwaitGate wait, Runnable passed) {
        listener.accept(new Event.Began(node.host().name(), node.step().id(), wait.describe()));
        new Series(node, wait, passed).attempt();
    }

    static List<String> argv(Gate gate, Map<String, String> variables) {
        var seconds = String.valueOf(gate.timeout().toSeconds());
        var argv = new ArrayList<>(List.of("bash", "-c", COMMAND, "kha-gate", gate.text(), seconds));
        variables.forEach((name, value) -> argv.add(name + "=" + value));
        return argv;
    }

    private Map<String, String> variables(Host node) {
        return new TreeMap<>(Map.of(
                "KHA_NODE", node.name(),
                "KHA_ROLE",
                        cluster.masters().contains(node)
                                ? "master"
                                : cluster.leaving().contains(node) ? "leaving" : "worker",
                "KHA_POOL", cluster.node(node).pool().map(Pool::name).orElse("")));
    }

    private final class Series {
        private final Graph.Node node;
        private final Op.AwaitGate wait;
        private final Runnable passed;
        private final Host subject;
        private final Optional<JobTries> job;
        private final Instant began = clock.get();
        private Duration offline = Duration.ZERO;
        private Duration slept = Duration.ZERO;
        private OpResult last = new OpResult(PENDING, "", "");

        Series(Graph.Node node, Op.AwaitGate wait, Runnable passed) {
            this.node = node;
            this.wait = wait;
            this.passed = passed;
            this.subject = wait.node().orElse(node.host());
            this.job = Optional.of(wait.gate())
                    .filter(gate -> gate.kind() == Gate.Kind.JOB)
                    .map(gate -> new JobTries(
                            GateJob.of(gate.text()).copy(subject, variables(subject), gate.timeout()), survey));
        }

        /** A clock that stands or goes back must not make a gate endless. */
        private Duration left() {
            var online = Duration.between(began, clock.get()).minus(offline);
            return wait.timeout().minus(Collections.max(List.of(slept, online)));
        }

        private boolean isOver() {
            return left().compareTo(Duration.ZERO) <= 0;
        }

        void attempt() {
            if (cancellation.isCancelled()) {
                end(1, () -> {});
                return;
            }
            var place = job.isPresent() ? Fleet.API : subject;
            Tasks.Work<OpResult> work = switch (wait.gate().kind()) {
                case COMMAND -> command();
                case JOB -> job.orElseThrow().next();
                case CODE -> this::code;
                case PAUSE -> () -> isOver() ? PASSED : last;
            };
            var outages = survey.outages();
            var lostBefore = outages.lostTime(place);
            Tasks.Done<OpResult> done = (result, trouble) -> {
                offline = offline.plus(outages.lostTime(place).minus(lostBefore));
                if (trouble != null) {
                    unlessHeld(place, trouble);
                    Leases.toRetake(place, cluster, connections)
                            .forEachRemaining(host -> connections
                                    .tasks()
                                    .submit(
                                            host,
                                            connections.epochRetaken(host),
                                            (_, refused) -> unlessHeld(host, refused)));
                    tried(new OpResult(-1, "", String.valueOf(trouble.getMessage())));
                } else if (result != null) {
                    tried(result);
                }
            };
            if (job.isPresent() || wait.gate().kind() == Gate.Kind.COMMAND) {
                outages.submit(place, work, done);
            } else {
                connections.tasks().submit(place, work, done);
            }
        }

        private void unlessHeld(Host host, @Nullable TransportException trouble) {
            if (trouble != null && Leases.isHeld(trouble)) {
                failure.of(Leases.takenOver(host, trouble, cluster));
            }
        }

        /** Detached, so that it does not hold the host's lock, and a later run joins it. */
        private Tasks.Work<OpResult> command() {
            var argv = argv(wait.gate(), variables(subject));
            var limit = Duration.ofSeconds(Math.max(0, left().toSeconds()) + 30);
            var exec = new Op.Exec(argv, null, "gate-" + GateCall.digest(wait).substring(0, 10), limit, Map.of());
            var epoch = connections.epochRetaken(subject);
            var work = survey.execution(subject, () -> new Batch(List.of(exec), List.of(), epoch.run()), Watch.NONE);
            return () -> work.run().results().getFirst();
        }

        private OpResult code() throws InterruptedException {
            try {
                wait.gate().code().orElseThrow().check(subject);
                return PASSED;
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception | AssertionError e) {
                return new OpResult(-1, "", Objects.requireNonNullElse(e.getMessage(), e.toString()));
            }
        }

        private void tried(OpResult result) {
            if (result.ok()) {
                end(0, passed);
                return;
            }
            note(result);
            if (result.exit() == OpResult.FENCED) {
                failure.operation(node, wait, result, Cause.NONE);
            }
            if (!failure.none() || cancellation.isCancelled() || !wait.afterReturn() && closing.holds()) {
                end(1, () -> {});
            } else if (isOver() && wait.gate().kind() != Gate.Kind.PAUSE) {
                failure.of(
                        ErrorCode.GATE_FAILED,
                        subject.name(),
                        node.step().id(),
                        wait.describe(),
                        Math.max(-1, last.exit()),
                        "this check has not passed in " + wait.timeout().toSeconds() + " s; " + output(),
                        Remedies.manual("fix the cause, or change the check or its timeout in "
                                        + GateCall.setting(wait))
                                .and(", then ", Remedy.RETRY.as("apply again"), ", which resumes at this node"));
                end(1, () -> {});
            } else {
                var pause = Duration.ofMillis(Math.clamp(left().toMillis() + 1, 1, job.isPresent() ? 2000 : 5000));
                slept = slept.plus(pause);
                connections.afterPause(node.host(), pause, this::attempt);
            }
        }

        /** A try that is under way or was cut short says less than one that has ended. */
        private void note(OpResult result) {
            boolean first = last.exit() == PENDING;
            if (first || result.exit() != PENDING && result.exit() != CommandAnswer.NO_TIME) {
                last = result;
            }
            if (first && result.exit() != PENDING) {
                listener.accept(new Event.Warned(
                        node.host().name(),
                        node.step().id(),
                        wait.gate() + " does not pass yet; " + output().replace('\n', ' ')));
            }
        }

        private String output() {
            var own = last.err().isBlank() ? last.out() : last.err();
            var said = failure.clean(own).strip();
            return said.isEmpty() ? "it has no output" : "its output:\n" + said;
        }

        private void end(int exit, Runnable then) {
            listener.accept(new Event.Ended(
                    node.host().name(), node.step().id(), wait.describe(), exit, Duration.between(began, clock.get())));
            job.ifPresentOrElse(it -> survey.outages().submit(Fleet.API, it.deletion(), (_, _) -> then.run()), then);
        }
    }
}
