package io.kha.internal.recipe.etcdmember;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.releases.Release;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.render.Templates;
import io.kha.internal.step.Fleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** What differs where kubeadm runs etcd. */
public final class StackedEtcd {
    public static final Read.File MANIFEST = Apiservers.manifest("etcd");

    /** How a master runs a program of its running member's image; the program's name follows. */
    static final List<String> TOOLS = List.of("sh", "-c", Templates.text("etcd-pod"), "etcd-pod");

    private StackedEtcd() {}

    /**
     * Removes a leaving master's own member. The drain comes before, because the kubelet may use the apiserver beside it. The kubelet is switched off
     * afterwards, because nothing else would start a member that the quorum needs.
     */
    public static List<Op> leave(Host host, Fleet fleet) {
        var cluster = fleet.cluster();
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        return cluster.etcd().isStacked() && EtcdMember.isLive(host, fleet)
                ? List.of(etcdctl.awaitHealthy(cluster.masters()), etcdctl.change("remove", host, cluster.masters()))
                : List.of();
    }

    /** The minor version of the members. Only kubeadm knows the patch release. */
    public static Semver version(Cluster cluster) {
        return new Semver(Release.of(cluster).stackedEtcd() + ".0");
    }

    /** The preflight checks that fail on what an interrupted run of kubeadm has left of a member. */
    public static List<String> leftovers(Cluster cluster) {
        return cluster.etcd().isStacked()
                ? List.of(
                        "DirAvailable-" + cluster.etcd().dataDir().replace('/', '-'),
                        "FileAvailable-" + MANIFEST.path().replace('/', '-'),
                        "Port-2379",
                        "Port-2380")
                : List.of();
    }

    /** The certificates that kubeadm makes for a member. */
    public static Stream<Read.Certificates> certificates(Cluster cluster) {
        return Stream.of(PkiFiles.ETCD_SERVER, PkiFiles.ETCD_PEER, PkiFiles.ETCD_CLIENT)
                .filter(_ -> cluster.etcd().isStacked())
                .map(path -> new Read.Certificates(path + PkiFiles.CERTIFICATE));
    }

    /** How a master runs a program of etcd's image while its member may not run; the program's name follows. */
    public static List<String> imageTools(Cluster cluster) {
        return List.of(
                "sh",
                "-c",
                Templates.text("etcd-image"),
                "etcd-image",
                cluster.runtime().toString(),
                cluster.etcd().dataDir(),
                "v" + cluster.kubernetes(),
                cluster.images().repository().orElse(""));
    }
}
