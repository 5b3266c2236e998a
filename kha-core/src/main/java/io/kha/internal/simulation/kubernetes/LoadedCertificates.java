package io.kha.internal.simulation.kubernetes;

import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.testing.SimulatedHost;
import java.util.List;
import java.util.stream.Collectors;

/** The certificates that static pods still use after their files were renewed. A restart or a boot ends that. */
public final class LoadedCertificates {
    private static final String COPY = "/run/simulated-certificate-";

    /** The apiserver and etcd read their certificates again by themselves. */
    private static final List<String> PROGRAMS = List.of("kube-controller-manager", "kube-scheduler");

    private LoadedCertificates() {}

    /** Call it before {@code kubeadm certs renew NAME} writes. */
    public static void keep(SimulatedHost host, String name) {
        for (var program : PROGRAMS) {
            if ((name.equals("all") || file(program).endsWith("/" + name)) && Processes.runs(host, program)) {
                host.write(COPY + program, host.text(inUse(host, program)));
            }
        }
    }

    public static void restarted(SimulatedHost host, List<String> programs) {
        programs.stream().filter(program -> isStale(host, program)).forEach(program -> host.delete(COPY + program));
    }

    public static boolean expired(SimulatedHost host, String program) {
        return HostParts.of(host).validity.expired(inUse(host, program));
    }

    /** What kha's {@code stale-processes} prints. */
    public static String stale(SimulatedHost host) {
        return PROGRAMS.stream()
                .filter(program -> isStale(host, program) && Processes.runs(host, program))
                .map(program -> (expired(host, program) ? "rejected " : "stale ") + program + "\n")
                .collect(Collectors.joining());
    }

    private static boolean isStale(SimulatedHost host, String program) {
        return HostParts.of(host).files.isFile(COPY + program);
    }

    private static String inUse(SimulatedHost host, String program) {
        return isStale(host, program) ? COPY + program : file(program);
    }

    private static String file(String program) {
        return "/etc/kubernetes/" + program.replace("kube-", "") + ".conf";
    }
}
