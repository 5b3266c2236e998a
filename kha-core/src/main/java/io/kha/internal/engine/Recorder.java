package io.kha.internal.engine;

import io.kha.Event;
import io.kha.Host;
import io.kha.Outcome;
import io.kha.Plan;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.step.Fleet;
import io.kha.transport.Batch;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Read;
import io.kha.transport.Watch;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes a run into the cluster's history: before its first change, and after its last. Like the lock, that is no step of a plan. The
 * history only informs, so a write that fails is a warning.
 */
final class Recorder {
    private static final String STEP = "history";
    private static final String WRITE = "the history to be written";

    private final Plan plan;
    private final Job job;
    private final Connections connections;
    private final Survey survey;
    private final Fleet fleet;
    private final Job.Origin origin;
    private final EventReporter listener;
    private final Set<Host> told = new HashSet<>();
    private Optional<Job.Recording> recording = Optional.empty();

    Recorder(
            Plan plan,
            Job job,
            Connections connections,
            Survey survey,
            Fleet fleet,
            Job.Origin origin,
            EventReporter listener) {
        this.plan = plan;
        this.job = job;
        this.connections = connections;
        this.survey = survey;
        this.fleet = fleet;
        this.origin = origin;
        this.listener = listener;
    }

    /** The masters to lock at the beginning, so that two runs do not take the same number, and none releases kured's lock under another. */
    List<Host> keepers() {
        return !plan.updatesHistory() && !PlanInternals.touchesKured(plan)
                ? List.of()
                : plan.cluster().masters().stream()
                        .filter(master -> !job.absent().contains(master.name()))
                        .filter(master -> !plan.cluster().outForRepair().contains(master))
                        .toList();
    }

    /** To be called when the masters are locked and read. */
    void begin(boolean changes) throws InterruptedException {
        recording = plan.updatesHistory() ? job.recording(fleet, changes, origin) : Optional.empty();
        if (changes && recording.isPresent()) {
            survey.complete(job.recordingReads(fleet));
            recording.ifPresent(
                    it -> it.writes(fleet, false, List.of()).forEach((master, ops) -> write(master, ops, true)));
            connections.tasks().drain();
        }
    }

    /** After a failure, only masters that the run has claimed since its beginning still lack the record. */
    void end(boolean applied) throws InterruptedException {
        if (applied && recording.isPresent()) {
            survey.complete(job.recordingReads(fleet));
        }
        recording.ifPresent(it -> it.writes(fleet, applied, listener.operations())
                .forEach((master, ops) -> {
                    if (applied
                            || (!told.contains(master)
                                    && connections.leased(master)
                                    && !connections.lockLost(master))) {
                        write(master, ops, applied);
                    }
                }));
        connections.tasks().drain();
    }

    /** Applies a plan without steps, for which only the masters are needed. */
    Outcome alone(Facts facts) throws InterruptedException {
        int before = connections.executions();
        var refusal = Leases.take(keepers(), plan.cluster(), connections, survey.outages(), facts, listener);
        if (refusal.isEmpty()) {
            var reads = new LinkedHashMap<Host, List<Read<?>>>();
            plan.cluster().masters().forEach(master -> reads.put(master, job.historyReads()));
            survey.read(reads);
            refusal = job.otherCluster(plan, fleet).or(() -> job.overtaken(plan, fleet));
        }
        if (refusal.isEmpty()) {
            begin(false);
            end(true);
        }
        refusal.ifPresent(why -> warn(why.host(), why.output()));
        return new Outcome.Applied(0, connections.executions() - before);
    }

    private void write(Host master, List<Op.WriteFile> ops, boolean again) {
        told.add(master);
        var epoch = connections.epoch(master);
        Consumer<String> failed = again ? _ -> writeAgain(master, ops) : why -> warn(master.name(), why);
        connections
                .tasks()
                .submit(master, new Tasks.Named<>(WRITE, () -> execute(master, ops, epoch.run())), onFailure(failed));
    }

    /** Locks the host anew, which may have rebooted. If only the answer was lost, nothing is written twice. */
    private void writeAgain(Host master, List<Op.WriteFile> ops) {
        var retaken = connections.epochRetaken(master);
        var files = ops.stream().<Read<?>>map(op -> Read.file(op.path())).toList();
        Tasks.Work<OpResult> work = () -> {
            long epoch = retaken.run();
            var found = connections.execute(master, Batch.reading(files), Watch.NONE);
            var lost = ops.stream()
                    .filter(op -> !(found.answers().get(Read.file(op.path())) instanceof FileState there
                            && there.sha256().equals(op.content().sha256())))
                    .toList();
            return lost.isEmpty() ? new OpResult(0, "", "") : execute(master, lost, epoch);
        };
        survey.outages().submit(master, new Tasks.Named<>(WRITE, work), onFailure(why -> warn(master.name(), why)));
    }

    private OpResult execute(Host master, List<Op.WriteFile> ops, long epoch) throws InterruptedException {
        var reply = connections.execute(master, new Batch(List.<Op>copyOf(ops), List.of(), epoch), Watch.NONE);
        return reply.results().stream()
                .reduce((earlier, later) -> earlier.ok() ? later : earlier)
                .orElse(new OpResult(-1, "", "the operation did not start"));
    }

    private static Tasks.Done<OpResult> onFailure(Consumer<String> failed) {
        return (result, trouble) -> {
            if (trouble != null) {
                failed.accept(String.valueOf(trouble.getMessage()));
            } else if (result != null && !result.ok()) {
                failed.accept(result.err().strip());
            }
        };
    }

    private void warn(String host, String why) {
        listener.accept(new Event.Warned(
                host,
                STEP,
                "the cluster's history could not be fully written on this host, and the next apply tries again: "
                        + why));
    }
}
