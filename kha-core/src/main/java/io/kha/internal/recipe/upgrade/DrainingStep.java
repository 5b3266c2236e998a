package io.kha.internal.recipe.upgrade;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.ProgramsPlaced;
import io.kha.internal.recipe.components.Components;
import io.kha.internal.recipe.network.NodesAgent;
import io.kha.internal.recipe.node.KubeletRuns;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.workloads.DrainGates;
import io.kha.internal.recipe.workloads.Workloads;
import io.kha.internal.releases.Release;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Drain;
import io.kha.internal.step.EvictingStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reboot;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Work on a host while its node is drained: masters and etcd members one at a time, then a first worker, then workers in batches. */
public abstract class DrainingStep extends NamedStep implements BatchedStep, EvictingStep, Disruptive {
    private final Unfinished unfinished;
    private final DrainGates gates;

    DrainingStep(StepId id, String title, String work) {
        super(id, title);
        unfinished = new Unfinished(work);
        gates = new DrainGates(new Unfinished(work + "-gates"));
    }

    /** Why the host needs the work; empty if it does not. */
    abstract Optional<String> reason(Seen seen, Fleet fleet);

    /** The work. After an interruption it is done again from the start. */
    abstract List<Op> work(Seen seen, Fleet fleet);

    /** One of these exists from the beginning of a drain until the node has passed its gates. */
    public final Stream<Unfinished> markers() {
        return Stream.of(unfinished, gates.marker());
    }

    /** Without a reason the work is called off, or has got past the drain. Then the node only has to come back. */
    boolean needsDrain(Seen seen, Fleet fleet) {
        return reason(seen, fleet).isPresent();
    }

    /** All hosts in the order of their turns. */
    public static List<Host> hosts(Cluster cluster) {
        return Release.of(cluster).isMaintained() ? cluster.hosts() : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(Roles.reads(), List.of(unfinished.read()), gates.reads(scope.cluster()));
    }

    final Optional<String> due(Seen seen, Fleet fleet) {
        return unfinished.or(seen, reason(seen, fleet));
    }

    /** Whether a node still needs the work, or its gates. */
    public final boolean isDue(List<Host> nodes, Fleet fleet) {
        return fleet.answering(nodes).stream()
                .map(fleet::seen)
                .anyMatch(seen ->
                        due(seen, fleet).isPresent() || !openGates(seen, fleet).isEmpty());
    }

    /** The nodes that one of these steps still has to drain, after those that go out for repair. */
    public static List<Host> due(List<DrainingStep> steps, Fleet fleet) {
        var due = fleet.answering(steps.isEmpty() ? List.of() : hosts(fleet.cluster())).stream()
                .filter(host -> fleet.seen(host).get(Roles.KUBELET).exists())
                .filter(host -> steps.stream()
                        .anyMatch(step -> step.due(fleet.seen(host), fleet).isPresent()))
                .toList();
        return steps.isEmpty() ? due : Lists.concat(Repairs.toDrain(fleet), due);
    }

    @Override
    public final boolean hasBegun(Seen seen) {
        return seen.get(unfinished.read()).exists();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var reason = due(seen, fleet);
        if (reason.isEmpty()) {
            var forget = gates.forget(seen, fleet.cluster());
            return !forget.isEmpty() && DrainGates.arePostponed(seen.host(), fleet)
                    ? Decision.change("the node's gates run when its repair is finished", forget)
                    : gates.rest(seen, fleet.cluster());
        }
        var host = seen.host();
        var cluster = fleet.cluster();
        var ops = new ArrayList<>(work(seen, fleet));
        if (Roles.isNode(seen)) {
            if (needsDrain(seen, fleet)) {
                ops.addFirst(drain(host, cluster));
            }
            if (cluster.binaries().isEmpty()) {
                ops.add(KubeletRuns.STAYS_UP);
            }
            var endpoint = cluster.endpoint().hostPort();
            var kubelet = cluster.binaries().isEmpty()
                    ? "kubelet"
                    : ProgramsPlaced.path(UnitProgram.KUBELET, seen, cluster, fleet.inventory());
            ops.add(HostScript.of(
                            "await-node",
                            host.name(),
                            endpoint,
                            cluster.runtime().toString())
                    .awaiting(cluster.binaries().isEmpty() ? Awaiting.MASTER : Awaiting.NODE)
                    .defining("kubelet", List.of("command", kubelet))
                    .detached(Duration.ofMinutes(11), ApiLists.DISTURBED));
            ops.addAll(NodesAgent.await(host, cluster));
            // Not detached: left over from a run that was cut off, it could undo the next run's drain.
            ops.add(HostScript.of("uncordon", host.name(), endpoint)
                    .attached(Duration.ofMinutes(3), ApiLists.DISTURBED));
        }
        if (Roles.isMaster(seen)) {
            ops.addAll(0, Components.awaitOthers(seen, fleet));
            ops.add(Apiservers.awaitReady(host, cluster));
        }
        var all = ordered(unfinished.around(ops));
        if (DrainGates.arePostponed(host, fleet)) {
            return Decision.change(reason.get(), Lists.concat(all, gates.forget(seen, cluster)));
        }
        return Roles.isNode(seen)
                ? gates.around(reason.get(), all, hasBegunBefore(seen, fleet), cluster)
                : Decision.change(reason.get(), all);
    }

    private boolean hasBegunBefore(Seen seen, Fleet fleet) {
        return hasBegun(fleet.advisory().seen(seen.host()));
    }

    /** Lets a step move operations of its work behind the node's return. */
    List<Op> ordered(List<Op> ops) {
        return ops;
    }

    @Override
    public final List<Op> openGates(Seen seen, Fleet fleet) {
        return Known.orElse(
                () -> hasBegun(seen)
                                || gates.open(seen, fleet.cluster()).isEmpty()
                                || DrainGates.arePostponed(seen.host(), fleet)
                        ? List.of()
                        : gates.open(seen, fleet.cluster()),
                List.of());
    }

    @Override
    public final List<Loss> losses(Seen seen, Fleet fleet) {
        var back = (hasBegun(seen) || !openGates(seen, fleet).isEmpty()) && !needsDrain(seen, fleet);
        return Roles.isNode(seen) && !back ? new Workloads(fleet).evicted(id(), seen.host()) : List.of();
    }

    public static Op drain(Host node, Cluster cluster) {
        return drain(node, cluster, script -> script);
    }

    static Op drain(Host node, Cluster cluster, UnaryOperator<HostScript> change) {
        var time = cluster.maintenance().drainTimeout();
        var script = HostScript.of(
                "drain",
                node.name(),
                cluster.endpoint().hostPort(),
                String.valueOf(time.toSeconds()),
                Release.of(cluster).previous().evictions(),
                Workloads.SYSTEM);
        return new Drain().on(change.apply(script).detached(time.plusMinutes(6), ApiLists.DISTURBED));
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        var outages = EnumSet.noneOf(Outage.class);
        boolean drains = !HostScript.subjects("drain", ops).isEmpty();
        boolean restarts = ops.stream()
                .anyMatch(op -> op instanceof Op.Unit
                        || (op instanceof Op.Exec exec
                                && HostScript.effect(exec).isPresent()));
        if (!restarts) {
            return outages;
        }
        if (cluster.masters().contains(host)) {
            outages.add(Outage.APISERVER_RESTART);
        }
        if (drains
                && (Where.takingPods(cluster).contains(host)
                        || cluster.workers().isEmpty())) {
            outages.add(Outage.EVICTION);
        }
        boolean inContainer = cluster.etcd().isStacked() || Runtimes.runsEtcd(cluster);
        if (cluster.etcdMembers().contains(host)
                && (inContainer || !HostScript.subjects(Reboot.SCRIPT, ops).isEmpty())) {
            outages.add(Outage.ETCD_RESTART);
        }
        return outages;
    }
}
