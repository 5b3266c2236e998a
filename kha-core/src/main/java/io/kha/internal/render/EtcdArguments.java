package io.kha.internal.render;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The arguments of an etcd member, the same for a container and a unit.
 *
 * @param lasting the flags that a running member depends on; a change needs a restart
 * @param members the flag {@code initial-cluster}
 * @param state {@code new} or {@code existing}
 * @param token the flag {@code initial-cluster-token}, which only new members use
 */
public record EtcdArguments(List<String> lasting, String members, String state, String token) {

    public EtcdArguments {
        lasting = List.copyOf(lasting);
    }

    /**
     * The arguments of a member.
     *
     * @param initial the members at the time when the new member enters the cluster, including the new member
     * @param existing whether the new member enters an existing cluster
     */
    public static EtcdArguments of(Cluster cluster, Host member, List<Host> initial, boolean existing) {
        var etcd = cluster.etcd();
        var client = url(cluster, member.address(), etcd.clientPort());
        var peer = url(cluster, member.address(), etcd.peerPort());
        var local = url(cluster, member.address().contains(":") ? "::1" : "127.0.0.1", etcd.clientPort());
        var flags = new LinkedHashMap<String, String>();
        flags.put("name", member.name());
        flags.put("data-dir", etcd.dataDir());
        flags.put("listen-client-urls", client + "," + local);
        flags.put("advertise-client-urls", client);
        flags.put("listen-peer-urls", peer);
        flags.put("initial-advertise-peer-urls", peer);
        if (!isPlain(cluster)) {
            flags.put("cert-file", PkiFiles.ETCD_SERVER + PkiFiles.CERTIFICATE);
            flags.put("key-file", PkiFiles.ETCD_SERVER + PkiFiles.KEY);
            flags.put("trusted-ca-file", PkiFiles.ETCD_CA + PkiFiles.CERTIFICATE);
            flags.put("client-cert-auth", "true");
            flags.put("peer-cert-file", PkiFiles.ETCD_PEER + PkiFiles.CERTIFICATE);
            flags.put("peer-key-file", PkiFiles.ETCD_PEER + PkiFiles.KEY);
            flags.put("peer-trusted-ca-file", PkiFiles.ETCD_CA + PkiFiles.CERTIFICATE);
            flags.put("peer-client-cert-auth", "true");
        }
        flags.putAll(further(cluster));
        var members = initial.stream()
                .map(m -> m.name() + "=" + url(cluster, m.address(), etcd.peerPort()))
                .collect(Collectors.joining(","));
        return new EtcdArguments(list(flags), members, existing ? "existing" : "new", "kha-" + cluster.name());
    }

    /** The flags that not every etcd takes: the definition's own, and the one for an old flanneld. */
    public static Map<String, String> further(Cluster cluster) {
        var flags = new LinkedHashMap<String, String>();
        if (Flanneld.readsV2(cluster)) {
            flags.put("enable-v2", "true");
        }
        flags.putAll(OwnUrls.common(cluster));
        return flags;
    }

    /**
     * The same arguments in each order that the first release may have used. That release kept the order of the definition's map, and
     * the order of Map.of begins at another place in each JVM, and goes backwards in some.
     */
    public List<EtcdArguments> unsorted(Cluster cluster) {
        var further = new ArrayList<>(list(cluster.etcd().extraArgs()));
        var own = lasting.subList(0, lasting.size() - further.size());
        var all = new ArrayList<EtcdArguments>();
        for (int i = 0; i < 2 * further.size(); i++) {
            if (i == further.size()) {
                Collections.reverse(further);
            }
            Collections.rotate(further, 1);
            var flags = new ArrayList<>(own);
            flags.addAll(further);
            all.add(new EtcdArguments(flags, members, state, token));
        }
        return all;
    }

    /** All arguments as flags, for a container, which has no environment file. etcd ignores the last three once it has data. */
    public List<String> all() {
        return Lists.with(
                lasting,
                "--initial-cluster=" + members,
                "--initial-cluster-state=" + state,
                "--initial-cluster-token=" + token);
    }

    private static List<String> list(Map<String, String> flags) {
        return flags.entrySet().stream()
                .map(e -> "--" + e.getKey() + "=" + e.getValue())
                .toList();
    }

    /** Whether etcd runs without TLS. */
    public static boolean isPlain(Cluster cluster) {
        return cluster.binaries().filter(Binaries::isPlainHttp).isPresent();
    }

    /** The URL of a port of a member. */
    public static String url(Cluster cluster, String address, int port) {
        return (isPlain(cluster) ? "http://" : "https://") + Ip.bracketed(address) + ":" + port;
    }
}
