package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Version;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.releases.Release;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;

/** An adopted node keeps the Kubernetes binaries that it has, until the definition has another version. */
public final class KeptPrograms {
    public static final Read.Command KUBELET = Read.command("kubelet", "--version");
    public static final Read.Command KUBEADM = Read.command("kubeadm", "version", "-o", "short");
    public static final List<Read<?>> READS =
            Lists.with(Roles.reads(), KubeletSkew.ADOPTED, Read.text(Notes.CLUSTER), new Read.Unit(Names.KUBELET));
    public static final List<Read.File> KUBECTL =
            List.of(Read.file("/usr/bin/kubectl"), Read.file("/usr/local/bin/kubectl"));

    private KeptPrograms() {}

    /** The reads for all methods, for a caller that cannot ask twice. */
    public static List<Read<?>> allReads() {
        return Lists.concat(READS, KUBECTL, List.of(KUBELET, KUBEADM));
    }

    /** Also before the adoption, which so needs no download. A node that has lost its kubelet gets kha's binaries. */
    public static boolean on(Seen seen, Cluster cluster) {
        return (KubeletSkew.isKept(seen, cluster) || (Roles.isUnadopted(seen) && !Roles.isNode(seen)))
                && cluster.binaries().isEmpty()
                && !isReleased(seen, cluster)
                && (runs(seen) || seen.get(KUBELET).ok());
    }

    /** False also if an earlier step repairs the kubelet: then its binary tells. */
    private static boolean runs(Seen seen) {
        return Known.asked(() -> seen.unit(Names.KUBELET).isActive()).orElse(false);
    }

    /** An upgrade through the cluster's own version gives that version to the kubelets that have another. */
    public static boolean isReleased(Seen seen, Cluster cluster) {
        return cluster.maintenance().upgradeThrough().stream()
                        .map(Version::parse)
                        .anyMatch(cluster.kubernetes()::equals)
                && !seen.get(KUBELET).out().strip().endsWith("v" + cluster.kubernetes());
    }

    /** Ends the keeping. */
    public static List<Op> forget(Seen seen) {
        return KubeletSkew.wasAdopted(seen) ? List.of(new Op.Remove(KubeletSkew.ADOPTED.path())) : List.of();
    }

    /** A worker's kubeadm has to read the cluster's documents. A master's writes manifests, with its own version of etcd. */
    public static boolean lacksKubeadm(Seen seen, Cluster cluster) {
        return KubeletSkew.version(seen.get(KUBEADM).out().strip())
                .filter(has -> has.minor() < cluster.kubernetes().minor())
                .filter(has -> cluster.masters().contains(seen.host())
                        || !new Release(has)
                                .documents()
                                .equals(Release.of(cluster).documents()))
                .isPresent();
    }

    /** Workers often do, and kha's scripts need it. */
    public static boolean lacksKubectl(Seen seen) {
        return KUBECTL.stream().noneMatch(file -> seen.get(file).exists());
    }
}
