package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.nodes.Taints;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.removal.RemovedHosts;
import io.kha.internal.recipe.state.Providers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Warns of the outages that a plan's steps declare, unless other hosts take over meanwhile. */
public final class Outages {
    private Outages() {}

    public static List<Diagnostic> warnings(Draft plan) {
        Providers.ofFormer(plan.fleet()).ifPresent(Providers::ask); // steps read only for the definition's endpoint
        var felt = felt(plan);
        if (!felt.isEmpty() && RemovedHosts.areCutOff(plan)) {
            return List.of(); // they were counted without the hosts that the definition lacks
        }
        return felt.stream()
                .map(outage -> outage.warning(plan.fleet().cluster()))
                .toList();
    }

    static Set<Outage> felt(Draft plan) {
        var fleet = plan.fleet();
        var cluster = fleet.cluster();
        var felt = EnumSet.noneOf(Outage.class);
        var former = Providers.ofFormer(fleet);
        var providers = former.orElseGet(() -> Providers.of(fleet));
        for (var it : Availability.of(plan)) {
            if (it.outage() == Outage.ENDPOINT_MOVED && !felt.contains(it.outage())) {
                providers = Providers.of(fleet);
            }
            if (!felt.contains(it.outage()) && isFelt(it, cluster)) {
                felt.add(it.outage());
            }
            if (it.outage() == Outage.APISERVER_RESTART
                    && !Trait.KEEPS_STATIC_PODS.isOf(it.step())
                    && providers.needs(it.host(), StepId.UPGRADE_HOST.id().equals(it.step()))) {
                felt.add(Outage.ENDPOINT_RESTART);
            }
        }
        if (former.filter(Providers::isMasterItself).isPresent() && felt.remove(Outage.ENDPOINT_MOVED)) {
            felt.add(Outage.MASTER_STILL_USED);
        }
        if (StepId.REPAIR_DRAINED.isAmong(plan.steps())
                && Repairs.toDrain(fleet).stream()
                        .anyMatch(
                                host -> Where.takingPods(cluster).contains(host) && isLastForItsPods(host, cluster))) {
            felt.add(Outage.EVICTION);
        }
        if (felt.contains(Outage.APISERVER_RESTART) || felt.contains(Outage.RESTORE)) {
            felt.remove(Outage.ETCD_RESTART); // the plan already says that the API is away
            felt.remove(Outage.ENDPOINT_RESTART);
        }
        if (felt.contains(Outage.RESTORE)) {
            felt.remove(Outage.APISERVER_RESTART);
        }
        if (felt.contains(Outage.RESTORE) && Availability.apiservers(fleet).isEmpty()) {
            felt.remove(Outage.RESTORE);
            felt.add(Outage.RESTORE_WITHOUT_API);
        }
        return felt;
    }

    private static boolean isFelt(Availability.Disruption it, Cluster cluster) {
        return switch (it.outage()) {
            case EVICTION -> isLastForItsPods(it.host(), cluster);
            case APISERVER_RESTART, ETCD_RESTART, ETCD_DEFRAGMENTED ->
                it.stopsApi() && !Trait.KEEPS_STATIC_PODS.isOf(it.step());
            default -> true;
        };
    }

    private static boolean isLastForItsPods(Host host, Cluster cluster) {
        return Where.takingPods(cluster).stream()
                .filter(other -> !other.equals(host) && !cluster.outForRepair().contains(other))
                .noneMatch(other -> cluster.node(other).taints().stream()
                        .filter(Taints::isStrict)
                        .allMatch(cluster.node(host).taints()::contains));
    }
}
