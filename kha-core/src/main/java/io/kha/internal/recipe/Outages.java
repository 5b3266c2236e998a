package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.Problem;
import io.kha.Taint;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.step.Step;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Warns of the outages that a plan's steps declare, unless other hosts take over meanwhile. */
public final class Outages {
    private Outages() {}

    public static List<Problem> warnings(Draft plan) {
        return felt(plan).stream()
                .map(outage -> outage.warning(plan.fleet().cluster()))
                .toList();
    }

    /** Takes the hosts without the plan's changes: masters that join later do not help while the first restarts. */
    static Set<Outage> felt(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var byId = plan.recipe().placements().stream()
                .map(Placement::step)
                .collect(Collectors.toMap(Step::id, step -> step));
        var hosts =
                Where.withLeaving(cluster).stream().collect(Collectors.toMap(Host::name, host -> host, (a, b) -> a));
        var felt = EnumSet.noneOf(Outage.class);
        for (var planned : plan.steps()) {
            if (byId.get(planned.id()) instanceof Disruptive step) {
                var host = hosts.getOrDefault(planned.host(), Fleet.API);
                for (var outage : step.outages(host, cluster, plan.ops().apply(planned))) {
                    if (!felt.contains(outage) && isFelt(outage, host, fleet)) {
                        felt.add(outage);
                    }
                }
            }
        }
        if (StepId.REPAIR_DRAINED.isAmong(plan.steps())
                && Repairs.toDrain(fleet).stream()
                        .anyMatch(host ->
                                Where.takingPods(cluster).contains(host) && isFelt(Outage.EVICTION, host, fleet))) {
            felt.add(Outage.EVICTION);
        }
        if (felt.contains(Outage.APISERVER_RESTART) || felt.contains(Outage.RESTORE)) {
            felt.remove(Outage.ETCD_RESTART); // the plan already says that the API is away
        }
        if (felt.contains(Outage.RESTORE)) {
            felt.remove(Outage.APISERVER_RESTART);
        }
        if (felt.contains(Outage.RESTORE) && apiservers(fleet).isEmpty()) {
            felt.remove(Outage.RESTORE);
            felt.add(Outage.RESTORE_WITHOUT_API);
        }
        return felt;
    }

    private static boolean isFelt(Outage outage, Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        return switch (outage) {
            case EVICTION ->
                Where.takingPods(cluster).stream()
                        .filter(other ->
                                !other.equals(host) && !cluster.outForRepair().contains(other))
                        .noneMatch(other -> cluster.node(other).taints().stream()
                                .filter(Taint::isStrict)
                                .allMatch(cluster.node(host).taints()::contains));
            case APISERVER_RESTART -> apiservers(fleet).equals(List.of(host));
            case ETCD_RESTART, ETCD_DEFRAGMENTED ->
                cluster.etcdMembers().size() < 3 && !apiservers(fleet).isEmpty();
            default -> true;
        };
    }

    /** A user's own recipe may not read which masters have a control plane; then the definition tells. */
    private static List<Host> apiservers(Fleet fleet) {
        return Known.orElse(() -> Apiservers.existing(fleet), fleet.cluster().masters());
    }
}
