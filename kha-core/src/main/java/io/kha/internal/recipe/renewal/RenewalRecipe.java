package io.kha.internal.recipe.renewal;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Order;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.binaries.HostUnit;
import io.kha.internal.recipe.certificates.KubeadmExpired;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.KubectlUsers;
import io.kha.internal.recipe.certificates.KubeletExpired;
import io.kha.internal.recipe.certificates.NodeBack;
import io.kha.internal.recipe.drift.FilesFirst;
import io.kha.internal.recipe.node.NodeFilesWhole;
import io.kha.internal.recipe.restore.RestoreFinished;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.util.Lists;
import io.kha.step.Placement;
import io.kha.step.Recipe;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Renews certificates and does nothing else. Its steps go by what the hosts have, and not by what the definition wants, so that no pending
 * edit takes effect.
 */
public final class RenewalRecipe {
    private RenewalRecipe() {}

    /** Takes the names of the leaving hosts that are still in the cluster, and need their certificates until they have left */
    public static Recipe of(List<String> leaving) {
        var hosts = with(leaving, Cluster::hosts);
        var nodes = with(leaving, Where::nodes);
        var masters = with(leaving, Cluster::masters);
        Predicate<Cluster> units = cluster -> cluster.binaries().isPresent();
        var steps = List.of(
                Placement.on(hosts, new RenewalAllowed()),
                Placement.on(Cluster::etcdMembers, new RestoreFinished()),
                Placement.on(nodes, new NodeFilesWhole()),
                Order.oneAtATime(hosts, new LeavesRenewed()),
                Placement.on(Where.kubeadm(masters), new KubeadmExpired()),
                Placement.on(Where.kubeadm(nodes), new KubeletExpired(FilesFirst.FOR_RENEWAL)),
                Placement.on(Where.kubeadm(nodes), new NodeBack(FilesFirst.FOR_RENEWAL)),
                Order.oneAtATime(Where.kubeadm(masters), new KubeadmRenewed(FilesFirst.FOR_RENEWAL)),
                Order.oneAtATime(Where.when(units, masters), RenewalRead.CONTROL_PLANE),
                Order.oneAtATime(nodes, RenewalRead.NODE),
                Placement.on(masters, KubectlUsers.renewing()));
        return Recipe.of(Order.inTurn(List.of(), steps));
    }

    public static boolean is(Recipe recipe) {
        return recipe.placements().stream().anyMatch(it -> it.step() instanceof RenewalAllowed);
    }

    private static Function<Cluster, List<Host>> with(List<String> leaving, Function<Cluster, List<Host>> hosts) {
        return cluster -> Lists.concat(
                hosts.apply(cluster),
                cluster.leaving().stream()
                        .filter(host -> leaving.contains(host.name()))
                        .toList());
    }

    /** The programs that a host may run as units. The definition no longer tells the role of one that leaves. */
    static List<UnitProgram> programs(Host host, Cluster cluster) {
        return HostUnit.programs(
                cluster.leaving().contains(host) ? cluster.masters().get(0) : host, cluster);
    }
}
