package io.kha.internal.recipe.network;

import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.step.Seen;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The routes to all nodes' subnets in one family. Every node is compared with all of them, so they are indexed. */
final class NodeRoutes {
    private static final String VIA = " via ";

    private final IpFamily family;
    private final Map<Host, String> shares;
    private final List<Host> nodes;
    private final Map<String, Integer> positions = new HashMap<>();

    NodeRoutes(IpFamily family, Map<Host, String> shares) {
        this.family = family;
        this.shares = shares;
        this.nodes = List.copyOf(shares.keySet());
        for (int i = 0; i < nodes.size(); i++) {
            var node = nodes.get(i);
            positions.put(shares.get(node) + VIA + family.address(node).orElseThrow(), i);
        }
    }

    IpFamily family() {
        return family;
    }

    /** The subnet of each node. */
    Map<Host, String> shares() {
        return shares;
    }

    /** The other nodes to whose subnets a host's kernel has no route. */
    List<Host> missing(Seen seen) {
        var missing = new BitSet();
        missing.set(0, nodes.size());
        seen.get(BridgeNetwork.routes(family)).out().lines().forEach(line -> {
            int end = line.indexOf(' ', line.indexOf(' ') + VIA.length());
            var position = positions.get(end < 0 ? line : line.substring(0, end));
            if (position != null) {
                missing.clear(position);
            }
        });
        return missing.stream()
                .mapToObj(nodes::get)
                .filter(node -> !node.equals(seen.host()))
                .toList();
    }
}
