package io.kha.internal.engine;

import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Plan;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.KuredLock;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Interrupting;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Batch;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds kured's lock while steps take nodes out of service, and holds those steps while kured reboots a node. A node whose work has failed may
 * still be down, so its lock stays until a later run finds all masters ready, or its TTL is over.
 */
final class KuredTurns {
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final int RELEASE_TRIES = 3;

    private final Plan plan;
    private final Job job;
    private final GateTries run;
    private final Schedule schedule;
    private final boolean announced;
    private final Set<Graph.Node> asking = new LinkedHashSet<>();
    private final Set<Graph.Node> admitted = new HashSet<>();
    private final Set<Graph.Node> working = new HashSet<>();
    private boolean busy;
    private boolean held;

    /** Whether the lock may still have the entry of an earlier run. */
    private volatile boolean inherited;

    private int tries;
    private String told = "";
    private volatile Batch request = Batch.reading(List.of());
    private volatile @Nullable KuredLock lock;

    KuredTurns(Plan plan, Job job, GateTries run, Schedule schedule) {
        this.plan = plan;
        this.job = job;
        this.run = run;
        this.schedule = schedule;
        announced = PlanInternals.touchesKured(plan);
        inherited = announced;
    }

    /** Whether a step has to wait for the lock before these operations. Its host is woken when it may go on. */
    boolean holds(Graph.Node node, List<Op> ops) {
        if (!announced || working.contains(node) || !Interrupting.is(node.step(), node.host(), plan.cluster(), ops)) {
            return false;
        }
        if (admitted.remove(node)) {
            working.add(node);
            return false;
        }
        asking.add(node);
        return true;
    }

    /** Takes or releases the lock as the steps need it. To be called when all woken hosts have decided. */
    void settle(boolean going) {
        working.removeIf(schedule::isDone);
        // A step that has not begun although its host is idle has changed its mind, and asks anew.
        admitted.removeIf(node -> !run.connections().tasks().busy(node.host()));
        if (!going) {
            asking.clear();
        }
        if (busy) {
            return;
        }
        // The release comes first, so that kured can have a turn between two nodes.
        if ((held || (inherited && going && schedule.complete())) && working.isEmpty() && admitted.isEmpty()) {
            submit(api -> () -> release(api), this::released);
        } else if (!asking.isEmpty()) {
            submit(api -> () -> take(api), this::taken);
        }
    }

    /** The work returns what stands in its way, or an empty text. */
    private void submit(Function<Tasks.Work<Reply>, Tasks.Work<String>> work, Consumer<String> then) {
        busy = true;
        var api = run.survey().execution(Fleet.API, () -> request, Watch.NONE);
        run.survey().outages().submit(Fleet.API, work.apply(api), (obstacle, trouble) -> {
            busy = false;
            then.accept(obstacle != null ? obstacle : "the API does not answer: " + trouble);
        });
    }

    private void taken(String obstacle) {
        var first = asking.stream().findFirst();
        if (obstacle.isEmpty() || first.isEmpty()) {
            held |= obstacle.isEmpty();
            tries = 0;
            told = "";
            admitted.addAll(asking);
            asking.forEach(node -> schedule.wake(node.host()));
            asking.clear();
            return;
        }
        var node = first.get();
        if (PAUSE.multipliedBy(tries++).compareTo(PATIENCE) >= 0) {
            var remedies = Remedies.of("wait for the node, and ", Remedy.RETRY.as("apply again"));
            var it = lock;
            if (it != null) {
                remedies = remedies.or("or, if no node is rebooting, run ", Remedies.command(List.of(), it.removal()));
            }
            var what = "kha could not acquire kured's lock in " + PATIENCE.toMinutes() + " minutes: " + obstacle;
            run.failure().of(ErrorCode.GATE_FAILED, node, "take kured's lock", what, remedies);
            return;
        }
        if (!obstacle.equals(told)) {
            told = obstacle;
            var what = "waiting for kured's lock: " + run.failure().clean(obstacle);
            run.listener()
                    .accept(new Event.Warned(node.host().name(), node.step().id(), what));
        }
        if (ClosingTime.applies(node.step()) && run.closing().holds()) {
            asking.remove(node);
        }
        pause(node.host());
    }

    private void released(String obstacle) {
        if (!obstacle.isEmpty() && ++tries < RELEASE_TRIES) {
            pause(Fleet.API);
            return;
        }
        if (!obstacle.isEmpty()) {
            var what = "kured's lock stays until it expires: " + run.failure().clean(obstacle);
            run.listener().accept(new Event.Warned(Fleet.API.name(), "", what));
        }
        tries = 0;
        held = false;
        if (obstacle.isEmpty() || schedule.complete()) { // otherwise a later step may bring the master back
            inherited = false;
        }
    }

    private void pause(Host host) {
        busy = true;
        run.connections().afterPause(host, PAUSE, () -> busy = false);
    }

    private String take(Tasks.Work<Reply> api) throws InterruptedException {
        return change(api, (it, daemonSet) -> {
            if (it.released(daemonSet).isEmpty()) {
                inherited = false;
            }
            var now = run.clock().get();
            var rebooting = new ArrayList<String>();
            for (var holder : it.holders(daemonSet, now)) {
                if (isNodeInService(api, holder)) {
                    rebooting.add(holder);
                }
            }
            var ttl = plan.cluster().maintenance().drainTimeout().plusHours(1);
            return rebooting.isEmpty()
                    ? send(api, it, it.taken(daemonSet, now, ttl))
                    : "kured is rebooting " + Shown.visible(Lists.few(rebooting));
        });
    }

    private String release(Tasks.Work<Reply> api) throws InterruptedException {
        return change(api, (it, daemonSet) -> {
            var patch = it.released(daemonSet);
            if (inherited && patch.isPresent()) {
                for (var master : plan.cluster().masters()) {
                    if (!isReady(master)) {
                        return "the API server of " + master.name() + " is not known to be ready";
                    }
                }
            }
            return send(api, it, patch);
        });
    }

    /** Asks on a connection of its own, because a step may be using the run's. Another run may be at work on a master that is not locked. */
    private boolean isReady(Host master) throws InterruptedException {
        if (!run.connections().leased(master)) {
            return false;
        }
        var read = job.readiness(master, plan.cluster());
        try (var connection = run.connections().separate(master)) {
            var reply = connection.execute(Batch.reading(List.of(read)), Watch.NONE);
            return reply.answers().get(read) instanceof CommandAnswer answer && answer.ok();
        } catch (TransportException _) {
            return false; // the warning names the master
        }
    }

    /** People stop kured with a lock for a node that does not exist. A node that is being replaced or repaired may never release its own. */
    private boolean isNodeInService(Tasks.Work<Reply> api, String name) throws InterruptedException {
        return name.matches("[a-z0-9][a-z0-9.-]*")
                && Stream.concat(plan.cluster().leaving().stream(), plan.cluster().outForRepair().stream())
                        .noneMatch(host -> host.name().equals(name))
                && get(api, "/api/v1/nodes/" + name).status() != 404;
    }

    private interface Change {
        String of(KuredLock lock, Doc daemonSet) throws InterruptedException;
    }

    /** There is nothing to do if kured has been removed. */
    private String change(Tasks.Work<Reply> api, Change change) throws InterruptedException {
        if (lock == null) {
            var sets = get(api, KuredLock.DAEMON_SETS);
            if (!sets.found()) {
                return "the API answers " + sets.status();
            }
            lock = KuredLock.among(Doc.parse(sets.body()).at("items").items()).orElse(null);
        }
        var it = lock;
        if (it == null) {
            return "";
        }
        var answer = get(api, it.path());
        return answer.found()
                ? change.of(it, Doc.parse(answer.body()))
                : answer.status() == 404 ? "" : "the API answers " + answer.status();
    }

    private String send(Tasks.Work<Reply> api, KuredLock it, Optional<String> patch) throws InterruptedException {
        if (patch.isEmpty()) {
            return "";
        }
        var op = new Op.Api(
                "set kured's lock",
                "PATCH",
                it.path(),
                "application/merge-patch+json",
                Content.of(patch.get()),
                Map.of());
        request = new Batch(List.of(op), List.of(), 1);
        var result = api.run().results().getFirst();
        return result.ok() ? "" : "the API refuses the change: " + result.err();
    }

    private ApiAnswer get(Tasks.Work<Reply> api, String path) throws InterruptedException {
        var read = new Read.Api(path);
        request = Batch.reading(List.of(read));
        return api.run().answers().get(read) instanceof ApiAnswer answer ? answer : new ApiAnswer(0, "");
    }
}
