package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Flags with each master's own address: URLs of a stacked etcd, and where the control plane listens. kubeadm's configuration is for all
 * masters, so it has these flags without the address. A patch repeats them in full, and a component takes the last. So it also starts if
 * kubeadm was not given the patch.
 */
public final class OwnUrls {
    public static final String ADDRESS = "{address}";
    public static final String BIND = "bind-address";

    /** With this value kubeadm has the kubelet probe the node's IP, and not loopback. */
    public static final String ANY = "0.0.0.0";

    private static final String LISTENS = """
            - {op: add, path: /spec/containers/0/command/-, value: "--bind-address={address}"}
            """;

    /** The node's IP may be another address. The API server needs none of this: it is probed at the address that it advertises. */
    private static final String PROBED = """
            - {op: add, path: /spec/containers/0/livenessProbe/httpGet/host, value: "{address}"}
            - {op: add, path: /spec/containers/0/startupProbe/httpGet/host, value: "{address}"}
            """;

    /** Only newer kubeadms give the scheduler this probe, and a patch fails on a missing path, so it sets the whole probe. */
    private static final String READY = """
            - {op: add, path: /spec/containers/0/readinessProbe, value: {failureThreshold: 3, periodSeconds: 1, timeoutSeconds: 15}}
            - {op: copy, from: /spec/containers/0/livenessProbe/httpGet, path: /spec/containers/0/readinessProbe/httpGet}
            """;

    private OwnUrls() {}

    /** A flag's value with {@link #ADDRESS} for a master's address. A first URL stays, because kubeadm makes the probes from it. */
    public static String portable(String flag, String value, Host master) {
        if (flag.equals(BIND)) {
            return value.equals(master.address()) ? ADDRESS : value;
        }
        var url = "(,https?://)\\Q" + Ip.bracketed(master.address()) + "\\E:";
        return flag.endsWith("-urls") ? value.replaceAll(url, "$1" + ADDRESS + ":") : value;
    }

    /** A value without {@link #ADDRESS}, for all masters. */
    public static String common(String value) {
        return value.equals(ADDRESS) ? ANY : value.replaceAll(",https?://\\Q" + ADDRESS + "\\E:\\d+", "");
    }

    /** Flags for kubeadm's configuration. */
    public static Map<String, String> common(Map<String, String> given) {
        var flags = new TreeMap<>(given);
        flags.replaceAll((_, value) -> common(value));
        return flags;
    }

    /** The same for etcd's. */
    public static Map<String, String> common(Cluster cluster) {
        return common(cluster.etcd().extraArgs());
    }

    /** A value as a master has it. */
    public static String on(Host master, String value) {
        return value.replace("//" + ADDRESS, "//" + Ip.bracketed(master.address()))
                .replace(ADDRESS, master.address());
    }

    /** The components that listen on each master's own address. */
    public static List<Component> bound(Cluster cluster) {
        return ControlPlaneFiles.PROGRAMS.stream()
                .filter(it -> ADDRESS.equals(cluster.kubeadm().extraArgs(it).get(BIND)))
                .toList();
    }

    /** The texts of the patches, by their names. */
    static Map<String, String> patches(Cluster cluster) {
        var patches = new TreeMap<String, String>();
        var args = new TreeMap<>(cluster.etcd().extraArgs())
                .entrySet().stream()
                        .filter(flag -> flag.getValue().contains(ADDRESS))
                        .map(flag -> "--" + flag.getKey() + "=" + flag.getValue())
                        .toList();
        if (!args.isEmpty()) {
            var container = new Tree().set("name", "etcd").set("args", args).fields();
            patches.put(
                    "etcd-address" + Patches.OWN, Yaml.write(Map.of("spec", Map.of("containers", List.of(container)))));
        }
        // kubeadm waits for a component at the address in its command, and ignores its args.
        // The % sorts the patch first, before another can add a container.
        bound(cluster)
                .forEach(component -> patches.put(
                        UnitProgram.valueOf(component.name()) + "%address~kha+json.yaml",
                        LISTENS
                                + (component == Component.APISERVER ? "" : PROBED)
                                + (component == Component.SCHEDULER ? READY : "")));
        return patches;
    }
}
