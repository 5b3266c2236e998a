package io.kha.internal.simulation.kubernetes;

import io.kha.internal.simulation.base.Json;
import io.kha.internal.simulation.etcd.EtcdReleases;
import io.kha.internal.simulation.etcd.FlannelDaemon;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.HostParts;
import io.kha.internal.simulation.host.KubernetesPrograms;
import io.kha.internal.simulation.host.Trust;
import io.kha.internal.util.Base64Text;
import io.kha.testing.Daemon;
import io.kha.testing.Launch;
import io.kha.testing.Program;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The programs of a cluster from binaries. They take every flag, and run while the certificates and kubeconfigs that these name exist and have not expired. */
public final class UnitPrograms {
    private UnitPrograms() {}

    public static void register(SimulatedFleet fleet) {
        for (var name : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy")) {
            fleet.programWhenInstalled(name, UnitPrograms::version);
            fleet.daemon(name, UnitPrograms::state);
        }
        List.of("kubelet", "flanneld").forEach(name -> fleet.programWhenInstalled(name, UnitPrograms::version));
        fleet.programWhenInstalled(
                "etcd",
                (host, argv, _) -> argv.contains("--version")
                        ? Program.ok("etcd Version: " + etcdAt(host, argv.getFirst()) + "\n")
                        : Defaults.unknown(argv));
        fleet.daemon("flanneld", new FlannelDaemon());
        fleet.program("openssl", Openssl::publicKey);
    }

    /** The version that a binary carries in its file. Without one, it is 3.5.36. */
    private static String etcdAt(SimulatedHost host, String path) {
        return EtcdReleases.in(host.text(path)).orElse("3.5.36");
    }

    /** The versions of the member's binary and another one. */
    public static CommandAnswer etcdVersions(SimulatedHost host, String next) {
        var old = (host.unit("kha-etcd.service").isActive() ? "running " : "stopped ")
                + etcdAt(host, "/usr/local/bin/etcd") + "\n";
        if (next.isEmpty()) {
            return Program.ok(old);
        }
        return host.file(next).exists()
                ? Program.ok(old + "new " + etcdAt(host, next) + "\n")
                : Program.failed(127, next + ": No such file or directory");
    }

    private static CommandAnswer version(SimulatedHost host, List<String> argv, byte[] input) {
        var program = argv.getFirst();
        return argv.contains("--version")
                ? Program.ok("Kubernetes v"
                        + (program.startsWith("/")
                                ? KubernetesPrograms.versionAt(host, program)
                                : KubernetesPrograms.version(host, program))
                        + "\n")
                : Defaults.unknown(argv);
    }

    private static Daemon.State state(SimulatedHost host, Launch launch) {
        return launch.argv().stream()
                        .filter(flag -> flag.matches("--[a-z-]+=/.*\\.(crt|key|pub|conf|yaml)"))
                        .map(flag -> flag.substring(flag.indexOf('=') + 1))
                        .allMatch(path -> host.file(path).isFile()
                                && !HostParts.of(host).validity.expired(path))
                ? Daemon.State.ACTIVE
                : Daemon.State.ACTIVATING;
    }

    /** kha's script {@code kubeconfig FILE PAIR SERVER CLUSTER USER}. */
    public static void kubeconfig(SimulatedHost host, List<String> arguments) {
        var pair = arguments.get(1);
        var values = Map.of(
                "server",
                arguments.get(2),
                "cluster",
                arguments.get(3),
                "user",
                arguments.get(4),
                "ca",
                Base64Text.encode(host.text(Trust.PKI + "ca.crt")),
                "certificate",
                Base64Text.encode(host.text(pair + ".crt")),
                "key",
                Base64Text.encode(host.text(pair + ".key")));
        host.write(
                arguments.get(0),
                "0600",
                "root:root",
                Json.text("kubeconfig.yaml", values).getBytes(StandardCharsets.UTF_8));
    }
}
