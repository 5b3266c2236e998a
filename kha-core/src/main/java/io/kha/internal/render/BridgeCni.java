package io.kha.internal.render;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configuration of the bridge plugin on a node. */
public final class BridgeCni {
    /** The path of the configuration on the host. */
    public static final String PATH = "/etc/cni/net.d/10-kha.conflist";

    private BridgeCni() {}

    /** Connects pods to a bridge and gives them addresses from the node's subnet of each family. */
    public static String conflist(List<String> nodeSubnets, Optional<Integer> mtu) {
        var ranges = nodeSubnets.stream().map(subnet -> List.of(Map.of("subnet", subnet)));
        var routes = nodeSubnets.stream().map(subnet -> Map.of("dst", subnet.contains(":") ? "::/0" : "0.0.0.0/0"));
        var ipam = new Tree()
                .set("type", "host-local")
                .set("ranges", ranges.toList())
                .set("routes", routes.toList());
        var bridge = new Tree()
                .set("type", "bridge")
                .set("bridge", "cni0")
                .set("isGateway", true)
                .set("hairpinMode", true)
                .set("mtu", mtu)
                .set("ipam", ipam);
        var ports = new Tree().set("type", "portmap").set("capabilities", Map.of("portMappings", true));
        return Yaml.json(new Tree()
                .set("cniVersion", "0.3.1")
                .set("name", "kha")
                .set("plugins", List.of(bridge.fields(), ports.fields())));
    }
}
