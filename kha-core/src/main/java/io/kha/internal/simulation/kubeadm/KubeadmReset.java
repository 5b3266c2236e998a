package io.kha.internal.simulation.kubeadm;

import io.kha.internal.simulation.base.Flags;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;

/**
 * {@code kubeadm reset}: the kubelet stops, and what init and join have written goes. From 1.26 on so do the data in etcd's default folder,
 * whoever's they are, unless that phase is skipped.
 */
public final class KubeadmReset implements Program {
    private static final String ETCD = "/var/lib/etcd";
    private static final List<String> FOLDERS = List.of(StaticPods.FOLDER, "/etc/kubernetes/pki", "/var/lib/kubelet");
    private static final List<String> FILES = List.of(
            "/etc/kubernetes/admin.conf",
            "/etc/kubernetes/super-admin.conf",
            Kubelet.KUBECONFIG,
            Kubelet.BOOTSTRAP,
            "/etc/kubernetes/controller-manager.conf",
            "/etc/kubernetes/scheduler.conf");

    @Override
    public CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var skipped = List.of(Flags.value(argv, "--skip-phases").split(","));
        var said = new StringBuilder();
        if (!skipped.contains("remove-etcd-member") && KubernetesPrograms.kubeadm(host) >= 26) {
            host.below(ETCD).forEach(host::delete);
            said.append("[reset] Deleted contents of the etcd data directory: " + ETCD + "\n");
        }
        if (!skipped.contains("cleanup-node")) {
            host.stop("kubelet.service");
            FOLDERS.forEach(folder -> host.below(folder).forEach(host::delete));
            FILES.forEach(host::delete);
            said.append("[reset] Deleting contents of directories: " + FOLDERS + "\n");
        }
        return Program.ok(said.toString());
    }
}
