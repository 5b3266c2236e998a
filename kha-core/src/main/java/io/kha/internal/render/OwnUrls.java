package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * URLs with each master's own address in the flags of a stacked etcd. kubeadm's configuration is for all masters, so it has these flags
 * without such URLs. A patch repeats them in full, and etcd takes the last. So etcd also starts if kubeadm was not given the patch.
 */
public final class OwnUrls {
    public static final String ADDRESS = "{address}";

    static final String PATCH = "etcd-address" + Patches.OWN;

    private OwnUrls() {}

    /** A value with {@link #ADDRESS} for a master's address. The first URL stays, because kubeadm makes the probes from it. */
    public static String portable(String value, Host master) {
        return value.replaceAll("(,https?://)\\Q" + Ip.bracketed(master.address()) + "\\E:", "$1" + ADDRESS + ":");
    }

    /** A value without the URLs that have {@link #ADDRESS}. */
    public static String common(String value) {
        return value.replaceAll(",https?://\\Q" + ADDRESS + "\\E:\\d+", "");
    }

    /** etcd's flags for kubeadm's configuration. */
    public static Map<String, String> common(Cluster cluster) {
        var flags = new TreeMap<>(cluster.etcd().extraArgs());
        flags.replaceAll((flag, value) -> common(value));
        return flags;
    }

    /** A value as a master has it. */
    public static String on(Host master, String value) {
        return value.replace(ADDRESS, Ip.bracketed(master.address()));
    }

    static Optional<String> patch(Cluster cluster) {
        var args = new TreeMap<>(cluster.etcd().extraArgs())
                .entrySet().stream()
                        .filter(flag -> flag.getValue().contains(ADDRESS))
                        .map(flag -> "--" + flag.getKey() + "=" + flag.getValue())
                        .toList();
        var container = new Tree().set("name", "etcd").set("args", args).fields();
        return args.isEmpty()
                ? Optional.empty()
                : Optional.of(Yaml.write(Map.of("spec", Map.of("containers", List.of(container)))));
    }
}
