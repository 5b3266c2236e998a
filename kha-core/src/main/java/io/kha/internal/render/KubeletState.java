package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.step.Decision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The files in which the kubelet's managers of CPUs and of memory keep their state. A kubelet does not start if its settings do not fit them. */
public final class KubeletState {
    /** Exists only while a drained node gets other settings. */
    public static final String DROP_IN = "/etc/systemd/system/kubelet.service.d/20-kha-state.conf";

    /** The flags with the folders of pods' volumes and of the kubelet's certificates, and their defaults. */
    private static final Map<String, String> FOLDERS =
            Map.of("root-dir", "/var/lib/kubelet", "cert-dir", "/var/lib/kubelet/pki");

    private KubeletState() {}

    private static String folder(String flag, Optional<String> given) {
        return given.map(path -> path.replaceFirst("/+$", "")).orElse(FOLDERS.getOrDefault(flag, ""));
    }

    /** The definition's {@code root-dir}, unless that is the default. */
    public static Optional<String> otherRoot(Cluster cluster) {
        return Optional.of(folder(
                        "root-dir",
                        Optional.ofNullable(cluster.kubeadm()
                                .extraArgs(Kubeadm.Component.KUBELET)
                                .get("root-dir"))))
                .filter(folder -> !folder.equals(FOLDERS.get("root-dir")));
    }

    /** Refuses other folders for the kubelet of a node, whose flags {@code running} tells. */
    public static Optional<Decision> moved(Host node, Cluster cluster, Function<String, Optional<String>> running) {
        var wanted = cluster.node(node).kubeletArgs();
        var kept = FOLDERS.keySet().stream()
                .sorted()
                .filter(flag ->
                        !folder(flag, running.apply(flag)).equals(folder(flag, Optional.ofNullable(wanted.get(flag)))))
                .map(flag -> "--" + flag + "=" + folder(flag, running.apply(flag)))
                .toList();
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Decision.refused(
                                node.name(),
                                "the definition changes a kubelet directory that holds a running node's pod volumes or certificates: "
                                        + String.join(", ", kept),
                                "keep the flag as it was, because the directory can change only when the host is reset and joins again"));
    }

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
