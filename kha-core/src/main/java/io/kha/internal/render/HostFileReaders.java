package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import java.util.List;
import java.util.stream.Stream;

/** Which of the files that the definition gives to hosts a program of Kubernetes reads, as far as its settings tell. */
public final class HostFileReaders {
    private HostFileReaders() {}

    /** The paths that the program's flags or fields name, or that its volumes show it. None where the program does not run. */
    public static List<String> paths(Cluster cluster, Host host, Component program) {
        var runs = cluster.masters().contains(host)
                || (program == Component.KUBELET && cluster.workers().contains(host));
        return cluster.system().files().keySet().stream()
                .filter(path -> runs && reads(path, cluster, host, program))
                .toList();
    }

    private static boolean reads(String path, Cluster cluster, Host host, Component program) {
        var node = cluster.node(host);
        var values = program == Component.KUBELET
                ? Stream.concat(node.kubeletArgs().values().stream(), node.kubelet().values().stream())
                : cluster.kubeadm().extraArgs(program).values().stream();
        var mounted = cluster.kubeadm().extraVolumes(program).stream()
                .anyMatch(volume -> (path + "/").startsWith(volume.hostPath().replaceFirst("/*$", "/")));
        return mounted
                || values.anyMatch(
                        value -> List.of(value.toString().split("[,:]")).contains(path));
    }
}
