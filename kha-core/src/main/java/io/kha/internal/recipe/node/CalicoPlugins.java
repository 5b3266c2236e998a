package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Set;

/** Calico writes its own builds of some CNI plugins whenever its pod starts. Were they replaced, no plan would stay empty. */
public final class CalicoPlugins {
    private static final Read.File CALICO = Read.file("/opt/cni/bin/calico");
    private static final Set<String> NAMES =
            Set.of("cni/bandwidth", "cni/flannel", "cni/host-local", "cni/loopback", "cni/portmap", "cni/tuning");

    private CalicoPlugins() {}

    private static boolean applies(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.NONE;
    }

    public static List<Read<?>> reads(Cluster cluster) {
        return applies(cluster) ? List.of(CALICO) : List.of();
    }

    /** Whether a host has this program of the inventory, at this path, from Calico. */
    public static boolean has(Seen seen, Cluster cluster, String name, String path) {
        return applies(cluster)
                && NAMES.contains(name)
                && seen.get(CALICO).exists()
                && seen.file(path).exists();
    }
}
