package io.kha.internal.releases;

import io.kha.Cluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fields of a KubeProxyConfiguration as flags, for releases before 1.9. */
public final class KubeProxyFlags {
    /** The flag of each field of a KubeProxyConfiguration. */
    private static final Map<String, String> FLAGS = Map.ofEntries(
            Map.entry("bindAddress", "bind-address"),
            Map.entry("clusterCIDR", "cluster-cidr"),
            Map.entry("configSyncPeriod", "config-sync-period"),
            Map.entry("enableProfiling", "profiling"),
            Map.entry("healthzBindAddress", "healthz-bind-address"),
            Map.entry("mode", "proxy-mode"),
            Map.entry("oomScoreAdj", "oom-score-adj"),
            Map.entry("portRange", "proxy-port-range"),
            Map.entry("clientConnection.burst", "kube-api-burst"),
            Map.entry("clientConnection.contentType", "kube-api-content-type"),
            Map.entry("clientConnection.qps", "kube-api-qps"),
            Map.entry("conntrack.max", "conntrack-max"),
            Map.entry("conntrack.maxPerCore", "conntrack-max-per-core"),
            Map.entry("conntrack.min", "conntrack-min"),
            Map.entry("conntrack.tcpCloseWaitTimeout", "conntrack-tcp-timeout-close-wait"),
            Map.entry("conntrack.tcpEstablishedTimeout", "conntrack-tcp-timeout-established"),
            Map.entry("iptables.masqueradeAll", "masquerade-all"),
            Map.entry("iptables.masqueradeBit", "iptables-masquerade-bit"),
            Map.entry("iptables.minSyncPeriod", "iptables-min-sync-period"),
            Map.entry("iptables.syncPeriod", "iptables-sync-period"));

    private KubeProxyFlags() {}

    /** The flags of a cluster's kube-proxy, without those that name its host and its kubeconfig. */
    public static Map<String, String> of(Cluster cluster) {
        var flags = new TreeMap<>(Map.of("cluster-cidr", cluster.network().podSubnet()));
        fields("", cluster.kubeadm().kubeProxy())
                .forEach((field, value) -> flags.put(FLAGS.getOrDefault(field, field), value));
        return flags;
    }

    /** The fields that have no flag. */
    public static List<String> unknown(Map<String, Object> configuration) {
        return fields("", configuration).keySet().stream()
                .filter(field -> !FLAGS.containsKey(field))
                .toList();
    }

    /** The values by the paths of their fields: {@code conntrack.maxPerCore}. */
    private static Map<String, String> fields(String at, Map<?, ?> tree) {
        var fields = new TreeMap<String, String>();
        tree.forEach((name, value) -> {
            if (value instanceof Map<?, ?> deeper) {
                fields.putAll(fields(at + name + ".", deeper));
            } else {
                fields.put(at + name, String.valueOf(value));
            }
        });
        return fields;
    }
}
