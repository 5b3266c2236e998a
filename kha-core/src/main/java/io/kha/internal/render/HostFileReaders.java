package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.ConfigFile;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.Kubeadm.Volume;
import io.kha.internal.util.FlagValues;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Which of the files that the definition gives to hosts a program of Kubernetes reads, as far as its settings tell. */
public final class HostFileReaders {
    private HostFileReaders() {}

    /** Those of {@code system.files} that are for a host. */
    public static Map<String, ConfigFile> files(Host host, Cluster cluster) {
        var files = new TreeMap<>(cluster.system().files());
        files.values()
                .removeIf(file -> file.isMastersOnly() && !cluster.masters().contains(host));
        return files;
    }

    /** The paths that the program's flags or fields name, or that its volumes show it. None where the program does not run. */
    public static List<String> paths(Cluster cluster, Host host, Component program) {
        return files(host, cluster).keySet().stream()
                .filter(path -> runs(cluster, host, program) && reads(path, cluster, host, program))
                .toList();
    }

    public static boolean runs(Cluster cluster, Host host, Component program) {
        return cluster.masters().contains(host)
                || (program == Component.KUBELET && cluster.workers().contains(host));
    }

    /** Where the host has a file that a pod sees at a path; empty if none of its volumes has it. */
    public static Optional<String> onHost(String path, List<Volume> volumes) {
        return volumes.stream()
                .filter(volume -> (path + "/").startsWith(bare(volume.mountPath()) + "/"))
                .max(Comparator.comparingInt(volume -> bare(volume.mountPath()).length()))
                .map(volume -> bare(volume.hostPath())
                        + path.substring(bare(volume.mountPath()).length()));
    }

    /** The same for a path in a program's flag. */
    public static String onHost(String path, Cluster cluster, Component program) {
        return onHost(path, cluster.kubeadm().extraVolumes(program)).orElse(path);
    }

    private static String bare(String folder) {
        return folder.replaceFirst("/+$", "");
    }

    private static boolean reads(String path, Cluster cluster, Host host, Component program) {
        var node = cluster.node(host);
        var values = program == Component.KUBELET
                ? Stream.concat(node.kubeletArgs().values().stream(), node.kubelet().values().stream())
                : cluster.kubeadm().extraArgs(program).values().stream();
        var mounted = cluster.kubeadm().extraVolumes(program).stream()
                .anyMatch(volume -> (path + "/").startsWith(volume.hostPath().replaceFirst("/*$", "/")));
        return mounted
                || values.anyMatch(value -> FlagValues.parts(value.toString()).anyMatch(path::equals));
    }
}
