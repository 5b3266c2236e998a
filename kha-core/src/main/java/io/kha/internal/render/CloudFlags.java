package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The flags with which a kubelet leaves its new node to a cloud's controller. They count only when the node registers. */
public final class CloudFlags {
    public static final String PROVIDER = "cloud-provider";
    public static final String EXTERNAL = "external";
    public static final String ID = "provider-id";

    private CloudFlags() {}

    /** None in a cluster without a cloud provider. */
    public static Map<String, String> of(Cluster cluster, Host host) {
        var flags = new TreeMap<String, String>();
        cluster.cloudProvider().ifPresent(cloud -> {
            flags.put(PROVIDER, EXTERNAL);
            Optional.ofNullable(cloud.providerIds().get(host.name())).ifPresent(id -> flags.put(ID, id));
        });
        return flags;
    }
}
