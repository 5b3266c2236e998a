package io.kha.internal.recipe.renewal;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.certificates.KubeadmExpired;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.Unrepaired;
import io.kha.internal.recipe.drift.FilesFirst;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Renews certificates and does nothing else. Its steps go by what the hosts have, and not by what the definition wants, so that no pending
 * edit takes effect.
 */
public final class RenewalRecipe {
    private RenewalRecipe() {}

    /**
     * Puts the renewal's own steps among those standard ones that declare {@link Trait#IN_RENEWAL}.
     *
     * @param leaving the names of the leaving hosts that are still in the cluster, and need their certificates until they have left
     */
    public static Recipe of(List<Placement> standard, List<String> leaving) {
        var hosts = with(leaving, Cluster::hosts);
        var units = Where.when(cluster -> cluster.binaries().isPresent(), Cluster::masters);
        var steps = new ArrayList<>(List.of(
                Placement.on(hosts, new RenewalAllowed()), Placement.on(Cluster::etcdMembers, new RestoreFinished())));
        for (var it : standard) {
            var step = it.step() instanceof Unrepaired.Renewing own ? own.inRenewal(FilesFirst.FOR_RENEWAL) : it.step();
            if (step instanceof KubeadmExpired) { // the first that starts programs again
                steps.add(Order.oneAtATime(hosts, new LeavesRenewed()));
            }
            if (Trait.IN_RENEWAL.isOf(step.id())) {
                var where = with(leaving, cluster -> List.copyOf(it.where().apply(cluster)));
                steps.add(new Placement(step, where, Set.of(), it.rolling(), ""));
            }
            if (step instanceof KubeadmRenewed) {
                steps.add(Order.oneAtATime(with(leaving, units), RenewalRead.CONTROL_PLANE));
                steps.add(Order.oneAtATime(with(leaving, Where::nodes), RenewalRead.NODE));
            }
        }
        return Recipe.of(Order.inTurn(List.of(), steps));
    }

    public static boolean is(Recipe recipe) {
        return recipe.placements().stream().anyMatch(it -> it.step() instanceof RenewalAllowed);
    }

    private static Function<Cluster, List<Host>> with(List<String> leaving, Function<Cluster, List<Host>> hosts) {
        return cluster -> Lists.concat(
                hosts.apply(cluster),
                cluster.leaving().stream()
                        .filter(host -> leaving.contains(host.name())
                                && !hosts.apply(cluster).isEmpty())
                        .toList());
    }

    /** The programs that a host may run as units. The definition no longer tells the role of one that leaves. */
    static List<UnitProgram> programs(Host host, Cluster cluster) {
        return HostUnit.programs(
                cluster.leaving().contains(host) ? cluster.masters().getFirst() : host, cluster);
    }
}
