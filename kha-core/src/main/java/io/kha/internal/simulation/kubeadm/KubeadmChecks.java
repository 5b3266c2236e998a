package io.kha.internal.simulation.kubeadm;

import io.kha.internal.simulation.faults.OpFailure;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.simulation.host.StaticPods;
import io.kha.internal.simulation.kubernetes.Kubelet;
import io.kha.testing.SimulatedHost;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** kubeadm's preflight checks: each failure has a name by which it can be ignored. */
final class KubeadmChecks {
    private final SimulatedHost host;
    private final Map<String, String> errors = new LinkedHashMap<>();

    KubeadmChecks(SimulatedHost host) {
        this.host = host;
    }

    /** Requirements for a host to become a node. */
    KubeadmChecks node() {
        check(
                "FileContent--proc-sys-net-ipv4-ip_forward",
                host.sysctl("net.ipv4.ip_forward").equals("1"),
                "/proc/sys/net/ipv4/ip_forward contents are not set to 1");
        check(
                "FileContent--proc-sys-net-ipv6-conf-default-forwarding",
                !host.address().contains(":")
                        || host.sysctl("net.ipv6.conf.default.forwarding").equals("1"),
                "/proc/sys/net/ipv6/conf/default/forwarding contents are not set to 1");
        check(
                "Swap",
                host.text("/proc/swaps").lines().count() <= 1
                        || KubernetesPrograms.kubeadm(host) >= 23, // which warns of swap
                "running with swap on is not supported. Please disable swap");
        check(
                "FileExisting-conntrack",
                HostParts.of(host).hasProgram("conntrack"),
                "conntrack not found in system path");
        check("CRI", Kubelet.runtime(host).isPresent(), "container runtime is not running");
        return free("Port-10250", "kubelet.service");
    }

    private KubeadmChecks free(String check, String unit) {
        return check(check, !host.unit(unit).isActive(), "Port " + check.substring(5) + " is in use");
    }

    /** Nothing listens on the port. */
    KubeadmChecks port(int port, String program) {
        return check("Port-" + port, !Processes.runs(host, program), "Port " + port + " is in use");
    }

    /** The file does not exist yet. */
    KubeadmChecks available(String path) {
        return check("FileAvailable-" + path.replace('/', '-'), !host.file(path).exists(), path + " already exists");
    }

    /** The control plane's manifests do not exist yet. */
    KubeadmChecks noControlPlane() {
        StaticPods.CONTROL_PLANE.forEach(pod -> available(StaticPods.FOLDER + "/" + pod + ".yaml"));
        return this;
    }

    /** The folder is empty or absent. */
    KubeadmChecks empty(String path) {
        return check("DirAvailable-" + path.replace('/', '-'), host.below(path).isEmpty(), path + " is not empty");
    }

    KubeadmChecks check(String name, boolean good, String error) {
        if (!good) {
            errors.put(name, error);
        }
        return this;
    }

    /** Fails with all that is wrong and not ignored. */
    void orFail(Set<String> ignored) {
        var said = new StringBuilder();
        errors.forEach((name, error) -> {
            if (ignored.stream().noneMatch(i -> i.equalsIgnoreCase(name) || i.equals("all"))) {
                said.append("\t[ERROR ")
                        .append(name)
                        .append("]: ")
                        .append(error)
                        .append('\n');
            }
        });
        if (!said.isEmpty()) {
            throw new OpFailure(1, "[preflight] Some fatal errors occurred:\n" + said);
        }
    }
}
