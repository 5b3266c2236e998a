package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Pool;
import io.kha.Taint;
import io.kha.internal.model.ProtectiveValues;
import io.kha.internal.nodes.Taints;
import io.kha.internal.util.Given;
import io.kha.internal.util.TextDigest;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a kubelet gets from its pool. kubeadm writes the cluster's fields anew at each upgrade, so those of a pool are in a drop-in. Its
 * folder is named after its content: other fields are another flag, which is put in force and taken back like any other.
 */
public final class PoolKubelet {
    public static final String TAINTS = "register-with-taints";
    public static final String DROP_INS = "config-dir";

    /** Begins the name of each folder. It is among the notes of settings, which a reset deletes. */
    public static final String FOLDER = "/var/lib/kha/settings/pool-";

    private PoolKubelet() {}

    private static Map<String, Object> own(Cluster cluster, Host host) {
        return cluster.node(host).pool().map(Pool::kubelet).orElse(Map.of());
    }

    /** The text of a node's drop-in; empty if it needs none. */
    public static Optional<String> dropIn(Cluster cluster, Host host) {
        return Optional.of(own(cluster, host))
                .filter(fields -> !fields.isEmpty() && cluster.binaries().isEmpty())
                .map(fields -> Yaml.write(Tree.of("kubelet.config.k8s.io/v1beta1", "KubeletConfiguration")
                        .over(fields)));
    }

    public static String folder(String dropIn) {
        return FOLDER + TextDigest.of(dropIn).substring(0, 12);
    }

    /** The drop-in in a folder. The kubelet reads only files with this ending. */
    public static String file(String folder) {
        return folder + "/pool.conf";
    }

    /**
     * The flags for a node's taints and drop-in.
     *
     * @param others the kubelet's other flags, whose taints stay
     */
    public static Map<String, String> flags(Cluster cluster, Host host, Map<String, String> others) {
        var flags = new TreeMap<String, String>();
        var taints = cluster.node(host).taints();
        if (!taints.isEmpty()) {
            var given = Stream.of(others.getOrDefault(TAINTS, "").split(","))
                    .filter(text -> !text.isEmpty())
                    .map(Taint::of)
                    .filter(other -> !Taints.isReplacedBy(other, taints));
            flags.put(
                    TAINTS,
                    Stream.concat(given, taints.stream())
                            .map(taint -> taint.key() + "=" + taint.value() + ":" + taint.effect())
                            .collect(Collectors.joining(",")));
        }
        dropIn(cluster, host).ifPresent(text -> flags.put(DROP_INS, folder(text)));
        return flags;
    }

    /** The definition's fields for a kubelet that has them all in one file. */
    static Map<String, Object> fields(Cluster cluster, Host host) {
        var fields = new Tree();
        var shared = ProtectiveValues.kubelet(cluster);
        var eviction = ProtectiveValues.EVICTION;
        // A file with one of the thresholds would switch the others off. A drop-in does not.
        if (own(cluster, host).containsKey(eviction) && !shared.containsKey(eviction)) {
            fields.set(eviction, new TreeMap<>(ProtectiveValues.THRESHOLDS));
        }
        return fields.over(Given.merged(shared, own(cluster, host))).fields();
    }
}
