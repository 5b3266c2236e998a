package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Kubeadm.Component;
import io.kha.internal.model.IpFamily;
import io.kha.internal.releases.Release;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Who assigns subnets of the pod network to nodes, and their size, as kube-controller-manager's flags say.
 *
 * @param allocated whether Kubernetes assigns them; with the bridge network kha does
 * @param prefix the prefix length of a node's subnet in each family
 */
public record NodeShares(boolean allocated, String prefix) {
    private static final String ALLOCATE = "allocate-node-cidrs";
    private static final String SIZE = "node-cidr-mask-size";

    /** The flags for this. The size has a common flag, and one for each family. */
    static final Set<String> FLAGS = Set.of(ALLOCATE, SIZE, SIZE + "-ipv4", SIZE + "-ipv6");

    /**
     * The flags for a cluster. If the definition sets a size flag, kha adds none, because kube-controller-manager refuses two. From
     * 1.21 on kubeadm reads only the family's flag; with a single family, kube-controller-manager accepts that flag from 1.23 on
     * (kubernetes#104691).
     */
    static Map<String, String> flags(Cluster cluster) {
        if (cluster.network().kind() == Cni.Kind.BRIDGE) {
            return Map.of(ALLOCATE, "false");
        }
        if (cluster.network().podSubnet().isEmpty()) {
            return Map.of(); // kubeadm then has no subnets assigned
        }
        var said = new TreeSet<>(
                cluster.kubeadm().extraArgs(Component.CONTROLLER_MANAGER).keySet());
        if (cluster.dualStack().isPresent()) {
            var flags = new TreeMap<String, String>();
            IpFamily.of(cluster).forEach(family -> flags.put(size(family), String.valueOf(family.nodePrefix())));
            flags.keySet().removeAll(said);
            return Collections.unmodifiableMap(flags);
        }
        said.remove(ALLOCATE);
        said.retainAll(FLAGS);
        var name =
                Release.of(cluster).sizesByFamily() ? size(IpFamily.of(cluster).getFirst()) : SIZE;
        return said.isEmpty() ? Map.of(name, String.valueOf(cluster.network().nodePrefix())) : Map.of();
    }

    /** Renames the common size flag of a definition to the family's flag, which kubeadm reads. Both mean the same. */
    static void name(Map<String, String> flags, Cluster cluster) {
        var size = Release.of(cluster).sizesByFamily() ? flags.remove(SIZE) : null;
        if (size != null) {
            flags.putIfAbsent(size(IpFamily.of(cluster).getFirst()), size);
        }
    }

    static NodeShares of(Map<String, String> flags, Cluster cluster) {
        var own = IpFamily.joined(cluster, family -> flags.getOrDefault(size(family), family.isV6() ? "64" : "24"));
        return new NodeShares(!"false".equals(flags.get(ALLOCATE)), flags.getOrDefault(SIZE, own));
    }

    /** What the flags do, whichever of them gives the size. kube-controller-manager refuses the size of a family that the cluster lacks. */
    public static String effect(Map<String, String> flags, Cluster cluster) {
        var shares = of(flags, cluster);
        var foreign = new TreeSet<>(Set.of(SIZE + "-ipv4", SIZE + "-ipv6"));
        foreign.retainAll(flags.keySet());
        IpFamily.of(cluster).forEach(family -> foreign.remove(size(family)));
        return shares.allocated ? shares.prefix + foreign : "none";
    }

    private static String size(IpFamily family) {
        return SIZE + (family.isV6() ? "-ipv6" : "-ipv4");
    }
}
