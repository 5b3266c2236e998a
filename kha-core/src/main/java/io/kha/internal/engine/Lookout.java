package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Relapses;
import io.kha.internal.model.PodWatch;
import io.kha.internal.step.Area;
import io.kha.internal.step.AwaitedRelease;
import io.kha.internal.step.CommandNote;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import io.kha.transport.Reply;
import io.kha.transport.TransportException;
import io.kha.transport.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the logs of the programs that a batch waits for. Ends a wait when one of them, or a pod of an add-on, fails for good, and finds the
 * cause of a failed operation. Works on the thread of the batch.
 *
 * @param going whether the run has not failed yet
 */
record Lookout(Cluster cluster, Job job, Connections connections, Supplier<Instant> clock, BooleanSupplier going) {
    /** Most waits are over before the first look, and cost nothing. */
    private static final Duration FIRST = Duration.ofSeconds(12);

    /** A detached command gives a sign of life every ten seconds, and none is to be missed. */
    private static final Duration EVERY = Duration.ofSeconds(8);

    /** An earlier operation may have started the program. */
    private static final Duration BEFORE = Duration.ofSeconds(30);

    /** A wait on the API may be for all nodes, and one cause is enough. */
    private static final int NODES = 3;

    private static final String WHY = "a component keeps failing";

    /** The pods of these are the run's own work. A user's pods get all the time that the definition gives them. */
    private static final Set<Area> OWN_PODS = Set.of(Area.ADDON, Area.NETWORK, Area.DNS, Area.KUBE_PROXY);

    /** The default timeout of add-ons. A user who sets a longer one expects a slow start, perhaps with crashes. */
    private static final Duration USUAL = Duration.ofMinutes(10);

    /** Returns the work of a batch, which leaves in the batch what the logs say of a failure. */
    Tasks.Work<Reply> over(
            Host host,
            StepBatch batch,
            Tasks.Work<Long> epoch,
            Watch watch,
            Function<Watch, Tasks.Work<Reply>> execution) {
        var looking = new Looking(host, batch, epoch, watch);
        var work = execution.apply(looking);
        return () -> {
            try {
                var reply = work.run();
                if (going.getAsBoolean() && !reply.results().stream().allMatch(OpResult::ok)) {
                    batch.cause = looking.cause();
                }
                return reply;
            } finally {
                looking.forget();
            }
        };
    }

    private final class Looking extends ForwardingWatch {
        private final Host host;
        private final StepBatch batch;
        private final Tasks.Work<Long> epoch;
        private final Map<Host, HostLogs> logs = new LinkedHashMap<>();
        private Map<String, String> objects = Map.of();
        private Instant began = clock.get();
        private Instant next = began;
        private Cause found = Cause.NONE;
        private @Nullable PodWatch hooks;

        Looking(Host host, StepBatch batch, Tasks.Work<Long> epoch, Watch watch) {
            super(watch);
            this.host = host;
            this.batch = batch;
            this.epoch = epoch;
        }

        @Override
        public void begin(int index) {
            super.begin(index);
            forget();
            objects = Map.of();
            hooks = null;
            began = clock.get();
            next = began.plus(FIRST);
            found = Cause.NONE;
        }

        void forget() {
            logs.values().forEach(HostLogs::close);
            logs.clear();
        }

        private Op op() {
            return batch.ops.get(batch.current());
        }

        @Override
        public String hopeless(Map<String, String> lacking) throws InterruptedException {
            objects = lacking;
            if (!found.equals(Cause.NONE) || clock.get().isBefore(next)) {
                return "";
            }
            if (op() instanceof Op.Await && !going.getAsBoolean()) {
                return "the run has failed";
            }
            if (op() instanceof Op.Exec exec
                    && exec.run() != null
                    && CommandNote.of(exec, AwaitedRelease.class).isEmpty()) {
                sees(logs(host).awaitedBy(exec.run()));
            }
            var lasting = new StringBuilder();
            for (var place : places().entrySet()) {
                lasting.append(logs(place.getKey()).failingForGood(place.getValue()));
            }
            var why = !lasting.isEmpty()
                    ? giveUp(
                            WHY, lasting.toString(), job.suspects(op(), cluster).stoppable())
                    : releaseFails() ? giveUp(PodWatch.WHY, found.text(), true) : "";
            next = clock.get().plus(EVERY);
            return why;
        }

        /** Helm says nothing while it waits for a hook, so kha looks at the release's pods itself. */
        private boolean releaseFails() {
            var release = CommandNote.of(op(), AwaitedRelease.class);
            if (release.isEmpty()) {
                return false;
            }
            if (hooks == null) {
                hooks = new PodWatch(logs(host)::get, this, began);
            }
            return hooks.ends(release.get(), clock.get());
        }

        @Override
        public boolean givesUp(String why) {
            var id = batch.owners.get(batch.current()).step().id();
            // Nodes become Ready through the pods of the network.
            var area = id.equals(StepId.NODES_READY.id())
                    ? Area.NETWORK
                    : Declaration.of(id).area();
            var limit = CommandNote.of(op(), AwaitedRelease.class)
                    .map(AwaitedRelease::timeout)
                    .orElse(op().timeout());
            if (!OWN_PODS.contains(area) || limit.compareTo(USUAL) > 0) {
                return false;
            }
            var longer = "\nif the pods only need more time, set the add-on's timeout to more than 10 minutes";
            found = new Cause(why + (area == Area.ADDON ? longer : "") + "\n", true, "");
            return true;
        }

        /** A command that is asked to end is waited for, because it may have something to take back. */
        private String giveUp(String why, String lasting, boolean stoppable) throws InterruptedException {
            var run = op() instanceof Op.Exec exec ? exec.run() : null;
            var stopped = run != null && stoppable && stop(run);
            found = new Cause(
                    (stopped ? "kha stopped the command: " + why + "\n" : "") + lasting,
                    true,
                    run == null || stopped ? "" : HostLogs.unit(run));
            return stopped ? "" : why;
        }

        private boolean stop(String run) throws InterruptedException {
            try {
                return logs(host).stop(run, epoch.run());
            } catch (TransportException _) {
                return false; // the failure says that the command goes on
            }
        }

        Cause cause() throws InterruptedException {
            if (!found.equals(Cause.NONE)) {
                return found;
            }
            var cause = Cause.NONE;
            for (var place : places().entrySet()) {
                cause = cause.and(logs(place.getKey()).since(began.minus(BEFORE), place.getValue()));
            }
            return cause;
        }

        private HostLogs logs(Host of) {
            return logs.computeIfAbsent(of, h -> {
                var relapses = new Relapses(h.name(), op() instanceof Op.AwaitCondition);
                return new HostLogs(h, connections, clock, began, relapses);
            });
        }

        /** The programs that the operation waits for, by their host. */
        private Map<Host, List<String>> places() {
            var suspects = job.suspects(op(), cluster);
            var places = new LinkedHashMap<Host, List<String>>();
            if (!(op() instanceof Op.AwaitCondition)) {
                var programs = new LinkedHashSet<>(suspects.programs());
                if (op() instanceof Op.Await) {
                    programs.addAll(batch.startedBefore());
                }
                return programs.isEmpty() ? places : Map.of(host, List.copyOf(programs));
            }
            for (var node : cluster.hosts()) {
                var there = objects.keySet().stream()
                        .filter(name -> isOn(name, node))
                        .toList();
                if (places.size() < NODES && !there.isEmpty() && connections.connected(node)) {
                    var pods = there.stream().filter(name -> !name.equals(node.name()));
                    places.put(node, Lists.concat(pods.toList(), suspects.programs()));
                }
            }
            return places;
        }

        /** A static pod that the API does not have yet is named after its node. */
        private boolean isOn(String object, Host node) {
            var on = objects.getOrDefault(object, "");
            return on.isEmpty() ? object.endsWith("-" + node.name()) : on.equals(node.name());
        }
    }
}
