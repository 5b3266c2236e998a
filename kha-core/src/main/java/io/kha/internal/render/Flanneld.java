package io.kha.internal.render;

import io.kha.Binaries;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import java.util.Map;

/** flanneld as a unit: its flags, and its network as etcd keeps it. */
public final class Flanneld {
    /** The prefix of flanneld's keys in etcd. */
    public static final String PREFIX = "/coreos.com/network";

    /** The file with the host's subnet. Outside of /run, so that flanneld asks for the same subnet after its lease has ended. */
    public static final String SUBNET = "/var/lib/kha/flannel.env";

    private Flanneld() {}

    public static boolean isUsed(Cluster cluster) {
        return cluster.binaries().flatMap(Binaries::flanneld).isPresent();
    }

    /** Whether the cluster has a flanneld that reads etcd's API v2 (flannel#1191). */
    public static boolean readsV2(Cluster cluster) {
        return cluster.binaries()
                .flatMap(Binaries::flanneld)
                .filter(version -> !Version.parse(version).atLeast(0, 18))
                .isPresent();
    }

    static Map<String, String> flags(Cluster cluster, Host host) {
        return new FlagSet(cluster)
                .etcd("etcd-endpoints", UnitProgram.FLANNELD.pair())
                .set("etcd-prefix", PREFIX)
                .set("iface", host.address())
                .set("ip-masq", true)
                .set("subnet-file", SUBNET)
                .all();
    }

    /** The value of the key {@code config}, in one line. */
    public static String network(Cluster cluster) {
        var network = cluster.network();
        return Yaml.json(new Tree()
                        .set("Network", network.podSubnet())
                        .set("SubnetLen", network.nodePrefix())
                        .set("Backend", Map.of("Type", network.backend())))
                .replaceAll("\\s", "");
    }
}
