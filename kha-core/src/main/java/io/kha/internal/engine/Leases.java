package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Event;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Failures;
import io.kha.step.Fleet;
import io.kha.transport.Lease;
import io.kha.transport.TransportException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Locks hosts before a run writes to them. */
final class Leases {
    static final String STEP = "lock";

    /** How many silent hosts are tried one after the other. Each can take as long as the transport waits. */
    private static final int ALONE = 3;

    /** A host waits 100 s each time, and the longest commands that hold its lock may take 65 minutes. */
    static final int BUSY_TRIES = 40;

    private Leases() {}

    /**
     * Locks every host that the plan changes. For changes through the API, also locks the masters. For a step that changes one host at a
     * time, also locks all hosts of the step. So no two runs can change one cluster, or stop two members of one service, at the same time.
     *
     * <p>Of the additional hosts, a majority must be locked. Hosts that may be absent count towards the total; of two hosts that a step
     * changes in turn, the one that answers suffices. A host that does not answer is silent from now on. The first host is locked alone,
     * and the others together: if two runs start at the same time, one gets the lock, and the other blocks nobody.
     *
     * @param more further hosts to lock if they answer
     * @return the reason if another run holds a lock, or if the plan does not belong to the recipe; then no host is locked
     */
    static Optional<Diagnostic> take(
            Plan plan,
            Graph graph,
            List<Host> more,
            Connections connections,
            Outages outages,
            Facts facts,
            Consumer<Event> listener)
            throws InterruptedException {
        var missing = MissingSteps.refusal(plan, step -> graph.has(step.id()));
        if (missing.isPresent()) {
            return missing;
        }
        var named = plan.steps().stream().map(s -> s.host()).collect(Collectors.toSet());
        var hosts = new LinkedHashSet<>(more);
        graph.hosts().stream()
                .filter(h -> named.contains(h.name()) && !h.equals(Fleet.API))
                .forEach(hosts::add);
        var groups = groups(plan, graph);
        groups.forEach(group -> hosts.addAll(group.hosts()));
        hosts.removeIf(host -> facts.leftOut(host) != null);
        return take(hosts, plan.cluster(), connections, outages, facts, listener)
                .or(() -> groups.stream()
                        .filter(Group::most)
                        .flatMap(group -> withoutMajority(group, connections, facts, plan.cluster()).stream())
                        .findFirst());
    }

    /** Locks those of some hosts that answer. */
    static Optional<Diagnostic> take(
            Collection<Host> hosts,
            Cluster cluster,
            Connections connections,
            Outages outages,
            Facts facts,
            Consumer<Event> listener)
            throws InterruptedException {
        var failures = new ArrayList<Diagnostic>();
        var locking = new Locking(cluster, connections, outages, facts, listener, failures);
        var left = inOrder(hosts, cluster).iterator();
        for (int tries = 0; left.hasNext() && failures.isEmpty(); tries++) {
            locking.take(left.next(), 1);
            if (tries == ALONE || connections.leases() > 0) {
                left.forEachRemaining(host -> locking.take(host, 1));
            }
            connections.tasks().drain();
        }
        return failures.stream().findFirst();
    }

    /** Puts masters first, because most runs lock them. */
    private static List<Host> inOrder(Collection<Host> hosts, Cluster cluster) {
        return Stream.concat(cluster.masters().stream().filter(hosts::contains), hosts.stream())
                .distinct()
                .toList();
    }

    private record Locking(
            Cluster cluster,
            Connections connections,
            Outages outages,
            Facts facts,
            Consumer<Event> listener,
            List<Diagnostic> failures) {
        /** Waits for the command that a cancelled or killed run has left. */
        void take(Host host, int tries) {
            outages.submit(host, connections.epoch(host), (_, trouble) -> {
                if (trouble == null) {
                    return;
                }
                if (trouble.kind() == TransportException.Kind.BUSY && tries < BUSY_TRIES && failures.isEmpty()) {
                    listener.accept(new Event.Warned(host.name(), STEP, "waiting for a command of an earlier run"));
                    take(host, tries + 1);
                } else if (isHeld(trouble)) {
                    failures.add(held(trouble.code(), host, trouble, cluster));
                } else {
                    facts.silent(host, trouble);
                }
            });
        }
    }

    /** Hosts that are locked together, their name in messages, and whether a majority of them is required. */
    private record Group(List<Host> hosts, String name, boolean most) {}

    private static List<Group> groups(Plan plan, Graph graph) {
        var all = new ArrayList<Group>();
        if (plan.steps().stream().anyMatch(s -> s.host().equals(Fleet.API.name()))) {
            all.add(new Group(plan.cluster().masters(), "masters", true));
        }
        plan.steps().stream()
                .map(PlannedStep::id)
                .distinct()
                .filter(graph::rolls)
                .forEach(step -> {
                    var hosts = graph.at(step).stream()
                            .map(Graph.Node::host)
                            .filter(host -> !plan.cluster().leaving().contains(host))
                            .toList();
                    all.add(new Group(hosts, "hosts of " + step, hosts.size() > 2));
                });
        return all;
    }

    /** Fails unless this run holds the locks of most masters. Lost locks can be taken again. */
    static void requireMajority(List<Host> masters, Map<Host, Lease> leases) throws TransportException {
        var alive = masters.stream()
                .map(leases::get)
                .filter(lease -> lease != null && lease.alive())
                .count();
        if (alive <= masters.size() / 2) {
            throw new TransportException(
                    TransportException.Kind.UNREACHABLE,
                    Fleet.API.name(),
                    "this run holds the locks of only " + alive + " of " + masters.size() + " masters");
        }
    }

    /**
     * The hosts to lock again before the result of a lost operation is read: the host itself, or for the API the masters whose locks were
     * lost.
     */
    static Iterator<Host> toRetake(Host host, Cluster cluster, Connections connections) {
        return host.equals(Fleet.API)
                ? cluster.masters().stream().filter(connections::lockLost).iterator()
                : List.of(host).iterator();
    }

    static Optional<Host> firstBroken(Map<Host, Lease> leases) {
        return leases.entrySet().stream()
                .filter(held -> !held.getValue().alive())
                .map(Map.Entry::getKey)
                .min(Comparator.comparing(Host::name));
    }

    /** Whether another run, or an operation that it left, blocks the host. */
    static boolean isHeld(TransportException trouble) {
        return trouble.kind() == TransportException.Kind.HELD || trouble.kind() == TransportException.Kind.BUSY;
    }

    /** The failure if another run blocks the host. */
    static Diagnostic held(ErrorCode code, Host host, TransportException trouble, Cluster cluster) {
        var busy = trouble.kind() == TransportException.Kind.BUSY;
        var remedy = busy
                ? FailureRemedies.thenPlanAgain(
                        "wait until the operation has finished (an installation may take 15 minutes)")
                : Remedies.manual(
                                "wait until the other run has finished (the lock of a dead run expires within a minute)")
                        .orAfter(", ", "or stop that run with ", Remedy.TAKE_OVER);
        return Failures.of(code, host.name(), STEP, String.valueOf(trouble.getMessage()), remedy, cluster.wording());
    }

    /** The same for a run that had the lock. A retry would work against whoever has stopped it. */
    static Diagnostic takenOver(Host host, TransportException trouble, Cluster cluster) {
        return held(
                trouble.code().equals(ErrorCode.LOCKED) ? ErrorCode.TAKEN_OVER : trouble.code(),
                host,
                trouble,
                cluster);
    }

    private static Optional<Diagnostic> withoutMajority(
            Group group, Connections connections, Facts facts, Cluster cluster) {
        var hosts = group.hosts();
        var missing = hosts.stream().filter(m -> !connections.leased(m)).toList();
        if (hosts.size() - missing.size() > hosts.size() / 2) {
            return Optional.empty();
        }
        var what = "only " + (hosts.size() - missing.size()) + " of " + hosts.size() + " " + group.name()
                + " could be locked: " + reasons(missing, facts);
        var remedy = Remedies.of(missing.stream().map(facts::remedy).toArray())
                .as(
                        "make more than half of them reachable, so that no other run can change the cluster at the same time");
        return missing.stream()
                .findFirst()
                .map(m -> Failures.of(facts.trouble(m).code(), m.name(), STEP, what, remedy, cluster.wording()));
    }

    private static String reasons(List<Host> missing, Facts facts) {
        return missing.stream().map(m -> m.name() + ": " + facts.silence(m)).collect(Collectors.joining("; "));
    }
}
