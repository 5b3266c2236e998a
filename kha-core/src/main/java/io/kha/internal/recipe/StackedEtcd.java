package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.Templates;
import io.kha.step.Fleet;
import io.kha.step.Placement;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What differs where kubeadm runs etcd, and the chapters of the standard recipe for that. */
final class StackedEtcd {
    static final Read.File MANIFEST = Apiservers.manifest("etcd");

    /** How a master runs a program of its running member's image; the program's name follows. */
    static final List<String> TOOLS = List.of("sh", "-c", Templates.text("etcd-pod"), "etcd-pod");

    private StackedEtcd() {}

    /** Selects hosts only if etcd is stacked. */
    static Function<Cluster, List<Host>> only(Function<Cluster, List<Host>> hosts) {
        return BinariesRecipe.when(cluster -> cluster.etcd().isStacked(), hosts);
    }

    /** Selects hosts unless etcd is stacked. */
    static Function<Cluster, List<Host>> unless(Function<Cluster, List<Host>> hosts) {
        return BinariesRecipe.when(cluster -> !cluster.etcd().isStacked(), hosts);
    }

    /** The steps before all others, which would take the nodes of a cluster that is being adopted for bare hosts. */
    static List<Placement> first(boolean api) {
        return List.of(
                Placement.on(only(cluster -> api ? List.of(Fleet.API) : List.of()), new KubeProxyAdopted()),
                Placement.on(only(StandardRecipe::nodes), new NodeAdopted()).after("adopt/kube-proxy"),
                Placement.on(BinariesRecipe.kubeadm(Cluster::masters), new StackedEtcdKept())
                        .after("adopt/node"));
    }

    /** Masters join one at a time, because etcd takes one new member at a time. */
    static List<Placement> joins(String... settled) {
        return List.of(
                Placement.on(only(Cluster::masters), new StackedJoin())
                        .after(settled)
                        .after("stacked/dead-members")
                        .rolling(""),
                Placement.on(only(Cluster::masters), new StackedEtcdHealthy()).after("kubeadm/join-stacked"));
    }

    /**
     * Removes a leaving master's own member. The drain comes before, because the kubelet may use the apiserver beside it. The kubelet is switched off
     * afterwards, because nothing else would start a member that the quorum needs.
     */
    static List<Op> leave(Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        return cluster.etcd().isStacked() && Leaving.isLiveMember(host, fleet)
                ? List.of(etcdctl.awaitHealthy(cluster.masters()), etcdctl.change("remove", host, cluster.masters()))
                : List.of();
    }

    /** The preflight checks that fail on what an interrupted run of kubeadm has left of a member. */
    static List<String> leftovers(Cluster cluster) {
        return cluster.etcd().isStacked()
                ? List.of(
                        "DirAvailable-" + cluster.etcd().dataDir().replace('/', '-'),
                        "FileAvailable-" + MANIFEST.path().replace('/', '-'),
                        "Port-2379",
                        "Port-2380")
                : List.of();
    }

    /** The certificates that kubeadm makes for a member. */
    static Stream<Read.Certificates> certificates(Cluster cluster) {
        return Stream.of(PkiFiles.ETCD_SERVER, PkiFiles.ETCD_PEER, PkiFiles.ETCD_CLIENT)
                .filter(path -> cluster.etcd().isStacked())
                .map(path -> new Read.Certificates(path + PkiFiles.CERTIFICATE));
    }
}
