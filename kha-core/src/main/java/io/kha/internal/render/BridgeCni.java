package io.kha.internal.render;

import io.kha.internal.util.JsonTrees;
import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;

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

    /** Adds the plugins that others have chained into a host's file. A file that says the same stays as they wrote it. */
    public static String withChained(String own, String existing) {
        var has = JsonTrees.orMissing(existing);
        var wanted = JsonTrees.orMissing(own);
        ArrayNode plugins = wanted.withArray("/plugins");
        var types = Lists.stream(plugins).map(plugin -> plugin.path("type")).toList();
        int at = 0;
        for (var plugin : has.path("plugins")) {
            if (plugin.has("type") && !types.contains(plugin.path("type"))) {
                plugins.insert(Math.max(at, 1), plugin); // the bridge makes the interface, so it is first
            }
            at++;
        }
        if (plugins.size() == types.size()) {
            return own;
        }
        return wanted.equals(has) ? existing : Yaml.json(new Tree().over(Yaml.tree(wanted)));
    }
}
