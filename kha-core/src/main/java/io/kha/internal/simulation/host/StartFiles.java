package io.kha.internal.simulation.host;

import io.kha.testing.Launch;
import io.kha.testing.SimulatedHost;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files that Kubernetes' components and etcd load as they start. One that cannot load them after a boot keeps failing until it can.
 * One that runs does not notice what happens to them. Guarded by the fleet's lock.
 */
public final class StartFiles {
    private static final String PKI = Trust.PKI;
    private static final String KUBELET_CLIENT = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    /** The flags with files that kubeadm gives each component, and that the simulated manifests and configuration leave out. */
    private static final Map<String, Map<String, String>> KUBEADMS = Map.of(
            "kube-apiserver",
            Map.of(
                    "client-ca-file", PKI + "ca.crt",
                    "tls-cert-file", PKI + "apiserver.crt",
                    "tls-private-key-file", PKI + "apiserver.key",
                    "kubelet-client-certificate", PKI + "apiserver-kubelet-client.crt",
                    "kubelet-client-key", PKI + "apiserver-kubelet-client.key",
                    "proxy-client-cert-file", PKI + "front-proxy-client.crt",
                    "proxy-client-key-file", PKI + "front-proxy-client.key",
                    "requestheader-client-ca-file", PKI + "front-proxy-ca.crt",
                    "service-account-key-file", PKI + "sa.pub",
                    "service-account-signing-key-file", PKI + "sa.key"),
            "kube-controller-manager",
            Map.of(
                    "root-ca-file", PKI + "ca.crt",
                    "cluster-signing-cert-file", PKI + "ca.crt",
                    "cluster-signing-key-file", PKI + "ca.key",
                    "service-account-private-key-file", PKI + "sa.key"),
            "kube-scheduler",
            Map.of(),
            "kube-proxy",
            Map.of(),
            "etcd",
            Map.of(
                    "trusted-ca-file", PKI + "etcd/ca.crt",
                    "cert-file", PKI + "etcd/server.crt",
                    "key-file", PKI + "etcd/server.key",
                    "peer-cert-file", PKI + "etcd/peer.crt",
                    "peer-key-file", PKI + "etcd/peer.key"),
            "kubelet",
            Map.of(
                    "client-ca-file",
                    PKI + "ca.crt",
                    "client-pem-file",
                    KUBELET_CLIENT,
                    "kubeconfig",
                    "/etc/kubernetes/kubelet.conf",
                    "config",
                    "/var/lib/kubelet/config.yaml"));

    /** The flags of certificates, each with that of its key. */
    private static final Map<String, String> PAIRS = Map.of(
            "tls-cert-file", "tls-private-key-file",
            "etcd-certfile", "etcd-keyfile",
            "kubelet-client-certificate", "kubelet-client-key",
            "proxy-client-cert-file", "proxy-client-key-file",
            "cluster-signing-cert-file", "cluster-signing-key-file",
            "cert-file", "key-file",
            "peer-cert-file", "peer-key-file",
            "client-pem-file", "client-pem-file");

    private static final String READ =
            "(?!bootstrap-|cni-)[a-z-]*(ca-?file|cert-?file|key-?file|certificate|-key|authority|config|policy-file)";

    private final Set<String> failing = new HashSet<>();

    /** What the host starts at a boot, whether that runs or not. */
    public static List<Launch> components(SimulatedHost host) {
        var parts = HostParts.of(host);
        return Stream.of(parts.units.started(), parts.containers.created(), parts.pods.defined(host))
                .flatMap(List::stream)
                .filter(launch -> !launch.argv().isEmpty() && KUBEADMS.containsKey(Processes.name(launch)))
                .toList();
    }

    /** The files that a component loads, by their flags. */
    public static Map<String, String> of(SimulatedHost host, Launch launch) {
        var program = Processes.name(launch);
        var flags = new TreeMap<String, String>();
        if (program.equals("kubelet")
                ? host.file(KUBELET_CLIENT).exists()
                : HostParts.of(host).pods.defined(host).contains(launch)) {
            flags.putAll(KUBEADMS.getOrDefault(program, Map.of()));
        }
        var variables = launch.environment().entrySet().stream()
                .filter(it -> it.getKey().startsWith("ETCD_"))
                .map(it -> "--"
                        + it.getKey().substring(5).toLowerCase(Locale.ROOT).replace('_', '-') + "=" + it.getValue());
        Stream.concat(variables, launch.argv().stream())
                .filter(word -> word.matches("--" + READ + "=/[^=]+"))
                .map(word -> word.substring(2).split("=", 2))
                .forEach(flag -> flags.put(flag[0], launch.onHost(flag[1])));
        return flags;
    }

    void boot(SimulatedHost host) {
        failing.clear();
        components(host).stream().filter(it -> !loads(host, it)).forEach(it -> failing.add(Processes.name(it)));
    }

    /** Whether a process has not come up since the boot. */
    boolean fails(SimulatedHost host, Launch launch) {
        return !failing.isEmpty()
                && !launch.argv().isEmpty()
                && failing.contains(Processes.name(launch))
                && !loads(host, launch);
    }

    private static boolean loads(SimulatedHost host, Launch launch) {
        var files = of(host, launch);
        return files.keySet().stream().allMatch(flag -> loads(host, flag, files));
    }

    private static boolean loads(SimulatedHost host, String flag, Map<String, String> files) {
        var parts = HostParts.of(host);
        var path = files.getOrDefault(flag, "");
        var text = parts.files.followed(path);
        if (flag.endsWith("kubeconfig")) {
            var pem = parts.validity.pem(path);
            // A kubelet without a kubeconfig bootstraps.
            return host.file(path).exists()
                    ? text.contains("server") && (pem.certificates().isEmpty() || pem.opens(pem))
                    : path.endsWith("/kubelet.conf");
        }
        if (flag.matches(".*(config|policy-file)")) {
            return flag.equals("encryption-provider-config") ? text.contains("EncryptionConfig") : !text.isBlank();
        }
        var pem = parts.validity.pem(path);
        if (PAIRS.containsKey(flag)) {
            return parts.validity.pem(files.getOrDefault(PAIRS.get(flag), "")).opens(pem);
        }
        if (flag.equals("service-account-key-file")) {
            return !pem.publicKeys().isEmpty()
                    || !pem.certificates().isEmpty()
                    || pem.key().isPresent();
        }
        return flag.contains("key")
                ? pem.key().isPresent()
                : !pem.certificates().isEmpty();
    }
}
