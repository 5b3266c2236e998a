package io.kha.testing;

import io.kha.transport.CommandAnswer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The programs of a cluster from binaries. They take every flag, and run while the certificates and kubeconfigs that these name exist and have not expired. */
final class UnitPrograms {
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    private UnitPrograms() {}

    static void register(SimulatedFleet fleet) {
        for (var name : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy")) {
            fleet.programWhenInstalled(name, UnitPrograms::version);
            fleet.daemon(name, UnitPrograms::state);
        }
        List.of("kubelet", "flanneld", "etcd").forEach(name -> fleet.programWhenInstalled(name, UnitPrograms::version));
        fleet.daemon("flanneld", new FlannelDaemon());
        fleet.program("openssl", Openssl::publicKey);
    }

    /** The version that the program's file carries, else that of the folder which kha has made for it. */
    static String version(SimulatedHost host, String path) {
        return VERSION.matcher(host.text(path) + " " + path)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("1.36.2");
    }

    /** The versions that the member's program and another one carry in their files. Without one, a program is 3.5.36. */
    static CommandAnswer etcdVersions(SimulatedHost host, String next) {
        UnaryOperator<String> version = path -> EtcdReleases.in(host.text(path)).orElse("3.5.36");
        var old = (host.unit("kha-etcd.service").isActive() ? "running " : "stopped ")
                + version.apply("/usr/local/bin/etcd") + "\n";
        if (next.isEmpty()) {
            return Program.ok(old);
        }
        return host.file(next).exists()
                ? Program.ok(old + "new " + version.apply(next) + "\n")
                : Program.failed(127, next + ": No such file or directory");
    }

    private static CommandAnswer version(SimulatedHost host, List<String> argv, byte[] input) {
        var program = argv.get(0);
        return argv.contains("--version")
                ? Program.ok("Kubernetes v"
                        + (program.startsWith("/") ? version(host, program) : KubernetesPrograms.version(host, program))
                        + "\n")
                : Defaults.unknown(argv);
    }

    private static Daemon.State state(SimulatedHost host, Launch launch) {
        return launch.argv().stream()
                        .filter(flag -> flag.matches("--[a-z-]+=/.*\\.(crt|key|pub|conf|yaml)"))
                        .map(flag -> flag.substring(flag.indexOf('=') + 1))
                        .allMatch(path -> host.file(path).isFile()
                                && !host.parts().validity.expired(path))
                ? Daemon.State.ACTIVE
                : Daemon.State.ACTIVATING;
    }

    /** kha's script {@code kubeconfig FILE PAIR SERVER CLUSTER USER}. */
    static void kubeconfig(SimulatedHost host, List<String> arguments) {
        var pair = arguments.get(1);
        var values = Map.of(
                "server",
                arguments.get(2),
                "cluster",
                arguments.get(3),
                "user",
                arguments.get(4),
                "ca",
                KubeadmNode.base64(host.text(KubeadmNode.PKI + "ca.crt")),
                "certificate",
                KubeadmNode.base64(host.text(pair + ".crt")),
                "key",
                KubeadmNode.base64(host.text(pair + ".key")));
        host.write(
                arguments.get(0),
                "0600",
                "root:root",
                Json.text("kubeconfig.yaml", values).getBytes(StandardCharsets.UTF_8));
    }
}
