package io.kha.internal.model;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Whether kubelets serve with certificates of the cluster's authority, and the settings that follow from that. */
public final class KubeletServing {
    public static final String SETTING = "pki.kubeletServingCertificates";

    /** Certificate and key in one file, so that a renewal replaces both or neither. */
    public static final String FILE = "/var/lib/kubelet/pki/kubelet-serving.pem";

    /** The apiserver's flag. */
    public static final String FLAG = "kubelet-certificate-authority";

    private KubeletServing() {}

    /** Whether the definition asks for the certificates, by name or by its hardening. */
    public static boolean isOn(Cluster cluster) {
        return cluster.pki().hasKubeletServingCertificates()
                || cluster.hardening().isPresent();
    }

    /** The same before the definition is checked. */
    public static boolean isOn(Draft draft) {
        return draft.pki().hasKubeletServingCertificates() || draft.hardening() != null;
    }

    /** Whether kha has to add anything for it. A cluster from binaries always has such certificates. */
    public static boolean isAdded(Cluster cluster) {
        return isOn(cluster) && cluster.binaries().isEmpty();
    }

    /** Whether a kubelet of kubeadm requests its serving certificate from the API. */
    public static boolean isRequested(Cluster cluster, Host node) {
        if (cluster.binaries().isPresent()
                || !(cluster.masters().contains(node) || cluster.workers().contains(node))) {
            return false;
        }
        var settings = cluster.node(node);
        return String.valueOf(settings.kubelet().get("serverTLSBootstrap")).equals("true")
                || "true".equals(settings.kubeletArgs().get("rotate-server-certificates"));
    }

    /** The value of {@link #FLAG}. The apiserver's pod sees only kubeadm's own folder of certificates. */
    public static String authority(Cluster cluster) {
        return cluster.kubeadm().certificatesDir().orElse("/etc/kubernetes/pki") + "/ca.crt";
    }

    /** The fields of the KubeletConfiguration. */
    public static Map<String, Object> fields() {
        return new TreeMap<>(Map.of("tlsCertFile", FILE, "tlsPrivateKeyFile", FILE));
    }

    /** The addresses and the name under which the definition has a kubelet reached. */
    public static List<String> names(Cluster cluster, Host node) {
        var given = Stream.of(cluster.node(node)
                        .kubeletArgs()
                        .getOrDefault("node-ip", "")
                        .split(","))
                .filter(address -> Ip.address(address).isPresent())
                .map(Ip::canonical)
                .toList();
        return Lists.concat(IpFamily.addresses(cluster, node), given, List.of(node.name()));
    }
}
