package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Kubeadm;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The feature gates of the programs on nodes. These print their version without looking at their gates, so the scheduler is asked in their
 * place: all programs of a release have the same gates.
 */
public final class FeatureGates {
    public static final String FLAG = "feature-gates";

    private FeatureGates() {}

    /** The definition's gates as the value of {@link #FLAG}, for each program that has some. */
    public static SortedMap<String, String> ofNodes(Cluster cluster) {
        var kubeadm = cluster.kubeadm();
        var gates = new TreeMap<>(Map.of(
                "kubelet",
                Stream.concat(
                                Stream.of(value(kubeadm.extraArgs(Kubeadm.Component.KUBELET), kubeadm.kubelet())),
                                cluster.pools().stream().map(pool -> value(pool.kubeletArgs(), pool.kubelet())))
                        .filter(some -> !some.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(",")),
                "kube-proxy",
                value(Map.of(), kubeadm.kubeProxy())));
        gates.values().removeIf(String::isEmpty);
        return gates;
    }

    private static String value(Map<String, String> flags, Map<String, Object> fields) {
        var named = fields.get("featureGates") instanceof Map<?, ?> gates ? gates : Map.of();
        return Stream.concat(
                        Stream.ofNullable(flags.get(FLAG)),
                        named.entrySet().stream()
                                .map(gate -> gate.getKey() + "=" + gate.getValue())
                                .sorted())
                .collect(Collectors.joining(","));
    }
}
