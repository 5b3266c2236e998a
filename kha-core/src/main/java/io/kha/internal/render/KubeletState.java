package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The files in which the kubelet's managers of CPUs and of memory keep their state. A kubelet does not start if its settings do not fit them. */
public final class KubeletState {
    /** Exists only while a drained node gets other settings. */
    public static final String DROP_IN = "/etc/systemd/system/kubelet.service.d/20-kha-state.conf";

    private KubeletState() {}

    public static List<String> files(Cluster cluster) {
        var folder = Optional.ofNullable(
                        cluster.kubeadm().extraArgs(Kubeadm.Component.KUBELET).get("root-dir"))
                .filter(given -> given.startsWith("/"))
                .orElse("/var/lib/kubelet");
        return List.of(folder + "/cpu_manager_state", folder + "/memory_manager_state");
    }

    /** Deletes them before each start, so also when the earlier settings are put back, and after a power cut. */
    public static String dropIn(Cluster cluster) {
        return files(cluster).stream()
                .map(SystemdText::argument)
                .collect(Collectors.joining(" ", "[Service]\nExecStartPre=/bin/rm -f ", "\n"));
    }
}
