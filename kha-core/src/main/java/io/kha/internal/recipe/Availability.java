package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.step.Placement;
import io.kha.step.Step;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which etcd members and apiservers are alive at each step of a plan. A host that is absent or out for repair is not, a leaving member is
 * until its removal, and a new master from its join on. A member whose host answers counts, because every restart first waits for it,
 * and {@link DamagedHosts} postpones those that would wait in vain. An apiserver that does not serve counts once the plan has waited for it.
 */
final class Availability {
    /**
     * A disruption that a planned step declares.
     *
     * @param voters the number of etcd's voting members at that step
     * @param alive how many of them are alive, with the step's own
     * @param stopsApi whether too few members or apiservers are left meanwhile
     */
    record Disruption(String step, Host host, Outage outage, int voters, int alive, boolean stopsApi) {}

    private final Cluster cluster;
    private final Set<Host> apiservers;
    private final Set<Host> notServing = new HashSet<>();
    private final boolean hasApi;

    // Members go by their peer URLs, since etcd may have some that the definition lacks.
    private final Set<String> voters = new HashSet<>();
    private final Set<String> alive = new HashSet<>();

    /** A user's own recipe may not read all this; then the definition tells. */
    private Availability(Fleet fleet) {
        cluster = fleet.cluster();
        apiservers = new HashSet<>(apiservers(fleet));
        if (apiservers.isEmpty()) {
            fleet.answering(cluster.masters()).stream()
                    .filter(master -> Roles.hasControlPlane(fleet.seen(master))
                            || Known.orElse(() -> Roles.isUnadopted(fleet.seen(master)), false))
                    .forEach(apiservers::add);
        }
        hasApi = !apiservers.isEmpty();
        apiservers.stream()
                .filter(master ->
                        cluster.binaries().isEmpty() && !Known.orElse(() -> Apiservers.runs(master, fleet), true))
                .forEach(notServing::add);
        for (var member : cluster.etcdMembers()) {
            if (!fleet.answers(member)) {
                voters.add(peer(member));
            } else if (Known.orElse(
                    () -> fleet.seen(member).get(EtcdFolder.read(cluster)).exists(), true)) {
                alive.add(peer(member));
            }
        }
        cluster.leaving().stream()
                .filter(host -> Known.orElse(() -> EtcdMember.isLive(host, fleet), false))
                .forEach(host -> alive.add(peer(host)));
        voters.addAll(alive);
        fleet.answering(cluster.etcdMembers()).stream()
                .map(host -> Known.orElse(
                        () -> EtcdMember.of(host, fleet)
                                .membership(fleet.seen(host))
                                .voters(),
                        List.<String>of()))
                .filter(listed -> !listed.isEmpty())
                .findFirst()
                .ifPresent(listed -> {
                    voters.clear();
                    voters.addAll(listed);
                    alive.retainAll(listed);
                });
    }

    static List<Host> apiservers(Fleet fleet) {
        return Known.orElse(
                () -> Apiservers.existing(fleet),
                fleet.answering(fleet.cluster().masters()));
    }

    /** Whether no apiserver serves before the plan. */
    static boolean isApiDown(Fleet fleet) {
        var now = new Availability(fleet);
        return now.hasApi && now.notServing.containsAll(now.apiservers);
    }

    /** In the order of the plan. */
    static List<Disruption> of(Draft plan) {
        var now = new Availability(plan.fleet());
        var hosts = new PlanHosts(plan.fleet());
        var steps = plan.recipe().placements().stream()
                .map(Placement::step)
                .collect(Collectors.toMap(Step::id, step -> step));
        var all = new ArrayList<Disruption>();
        for (var planned : plan.steps()) {
            var host = hosts.named(planned.host());
            var ops = plan.ops().apply(planned);
            now.notServing.removeIf(master -> ops.contains(Apiservers.awaitReady(master, now.cluster)));
            if (steps.get(planned.id()) instanceof Disruptive step) {
                step.outages(host, now.cluster, ops)
                        .forEach(outage -> all.add(new Disruption(
                                planned.id(),
                                host,
                                outage,
                                now.voters.size(),
                                now.alive.size(),
                                now.stopsApi(outage, host))));
            }
            now.pass(planned, host, ops);
        }
        return all;
    }

    private boolean stopsApi(Outage outage, Host host) {
        int others = alive.size() - (alive.contains(peer(host)) ? 1 : 0);
        return hasApi
                && switch (outage) {
                    case APISERVER_RESTART ->
                        apiservers.contains(host)
                                && apiservers.stream()
                                        .allMatch(master -> master.equals(host) || notServing.contains(master));
                    case ETCD_RESTART, ETCD_DEFRAGMENTED -> 2 * others <= voters.size();
                    default -> false;
                };
    }

    private void pass(PlannedStep step, Host host, List<Op> ops) {
        voters.removeAll(Etcdctl.removed(ops));
        alive.retainAll(voters);
        if (StepId.KUBEADM_JOIN_STACKED.is(step) || StepId.ETCD_JOINED.is(step) || StepId.ETCD_FORMED.is(step)) {
            voters.add(peer(host));
            alive.add(peer(host));
        }
        if (Trait.JOINS.isOf(step.id()) && cluster.masters().contains(host)) {
            apiservers.add(host);
        }
    }

    private String peer(Host host) {
        return EtcdMembership.peer(host, cluster);
    }
}
