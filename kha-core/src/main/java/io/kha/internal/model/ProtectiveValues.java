package io.kha.internal.model;

import io.kha.Cluster;
import io.kha.Kubeadm.Component;
import io.kha.internal.util.Given;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Completes the settings in which a user's value replaces all defaults, also those that it does not name. Each is a {@link SafeDefault}.
 */
public final class ProtectiveValues {
    public static final String EVICTION = "evictionHard";

    /** The kubelet's own thresholds. It has this merge itself only from 1.33 on, as {@code mergeDefaultEvictionSettings}. */
    public static final Map<String, String> THRESHOLDS = Map.of(
            "memory.available", "100Mi",
            "nodefs.available", "10%",
            "nodefs.inodesFree", "5%",
            "imagefs.available", "15%",
            "imagefs.inodesFree", "5%");

    private static final String EVICTION_FLAG = "eviction-hard";
    private static final String GATES = "feature-gates";
    private static final String CORRUPTION_CHECK = "InitialCorruptCheck";

    private ProtectiveValues() {}

    /** The fields that all kubelets get. */
    public static Map<String, Object> kubelet(Cluster cluster) {
        var given = cluster.kubeadm().kubelet();
        return thresholds(cluster)
                .filter(_ -> SafeDefault.EVICTION_THRESHOLDS.isOn(cluster))
                .map(all -> Given.merged(given, Map.of(EVICTION, all)))
                .orElse(given);
    }

    /** The flags that a kubelet gets for those that the definition gives it. */
    public static Map<String, String> kubeletArgs(Cluster cluster, Map<String, String> given) {
        return evictionFlag(cluster, given)
                .filter(_ -> SafeDefault.EVICTION_THRESHOLDS.isOn(cluster))
                .map(all -> Given.plus(EVICTION_FLAG, given, Map.of(EVICTION_FLAG, all)))
                .orElse(given);
    }

    /** The flags that etcd gets. */
    public static Map<String, String> etcd(Cluster cluster) {
        var flags = new TreeMap<>(cluster.etcd().extraArgs());
        gates(cluster)
                .filter(_ -> SafeDefault.ETCD_CORRUPTION_CHECK.isOn(cluster))
                .ifPresent(all -> flags.put(GATES, all));
        return flags;
    }

    /** The completed value of each field and flag that leaves out thresholds, by its path in the definition. */
    static Map<String, Object> completedThresholds(Cluster cluster) {
        var values = new TreeMap<String, Object>();
        thresholds(cluster).ifPresent(all -> values.put("kubeadm.kubelet." + EVICTION, all));
        evictionFlag(cluster, cluster.kubeadm().extraArgs(Component.KUBELET))
                .ifPresent(all -> values.put("kubeadm.extraArgs.kubelet." + EVICTION_FLAG, all));
        for (var pool : cluster.pools()) {
            evictionFlag(cluster, pool.kubeletArgs())
                    .ifPresent(all -> values.put("pools." + pool.name() + ".kubeletArgs." + EVICTION_FLAG, all));
        }
        return values;
    }

    /** The definition's thresholds with the missing ones; empty if none is missing, or if the definition leaves that to the kubelet. */
    private static Optional<Map<String, Object>> thresholds(Cluster cluster) {
        var fields = cluster.kubeadm().kubelet();
        if (!(fields.get(EVICTION) instanceof Map<?, ?> given)
                || given.isEmpty()
                || fields.containsKey("mergeDefaultEvictionSettings")) {
            return Optional.empty();
        }
        return Optional.of(Given.merged(defaults(cluster), given)).filter(all -> all.size() > given.size());
    }

    /** The same for the flag. It replaces the whole field, even a merged one, so the field's values go before the defaults. */
    private static Optional<String> evictionFlag(Cluster cluster, Map<String, String> flags) {
        var given = flags.getOrDefault(EVICTION_FLAG, "");
        if (given.isBlank()) {
            return Optional.empty();
        }
        var field = cluster.kubeadm().kubelet().get(EVICTION) instanceof Map<?, ?> values ? values : Map.of();
        var missing = defaults(cluster);
        Stream.of(given.split(","))
                .forEach(it -> missing.remove(it.replaceFirst("<.*", "").strip()));
        var all = new StringBuilder(given);
        missing.forEach((signal, value) ->
                all.append("," + signal + "<" + (field.containsKey(signal) ? field.get(signal) : value)));
        return Optional.of(all.toString()).filter(_ -> !missing.isEmpty());
    }

    private static Map<String, String> defaults(Cluster cluster) {
        var defaults = new TreeMap<>(THRESHOLDS);
        if (reservesMemory(cluster)) {
            defaults.remove("memory.available");
        }
        return defaults;
    }

    /** Such a kubelet starts only if the reserved memory equals a sum that includes the threshold. */
    private static boolean reservesMemory(Cluster cluster) {
        return Stream.concat(cluster.masters().stream(), cluster.workers().stream())
                .map(cluster::node)
                .anyMatch(node -> node.kubelet().containsKey("reservedMemory")
                        || node.kubeletArgs().containsKey("reserved-memory"));
    }

    /** The definition's gates with the one that kubeadm gives its etcd; empty if they replace none. etcd refuses it beside the older flag. */
    static Optional<String> gates(Cluster cluster) {
        var flags = cluster.etcd().extraArgs();
        return Optional.ofNullable(flags.get(GATES))
                .filter(_ -> cluster.etcd().isStacked() && !flags.containsKey("experimental-initial-corrupt-check"))
                .filter(given -> !given.isBlank() && !given.contains(CORRUPTION_CHECK))
                .map(given -> given + "," + CORRUPTION_CHECK + "=true");
    }
}
