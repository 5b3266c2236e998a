package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.Host;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The routes from a node to the pods of all other nodes. A unit sets them again every few seconds. */
public final class PodRoutes {
    /** The unit's name. */
    public static final String UNIT = "kha-pod-routes.service";

    /** The path of the unit on the host. */
    public static final String UNIT_PATH = "/etc/systemd/system/" + UNIT;

    /** The path of the program on the host; 0755. */
    public static final String SCRIPT = "/usr/local/sbin/kha-pod-routes";

    /** The protocol number that marks kha's routes in the kernel. */
    public static final int PROTOCOL = 107;

    private PodRoutes() {}

    /**
     * The program's text.
     *
     * @param shares every node's subnet of the pod network, see {@link PodSubnets}
     */
    public static String script(Cluster cluster, Host node, Map<Host, String> shares) {
        var pods = cluster.network().podSubnet();
        var routes = shares.entrySet().stream()
                .filter(e -> !e.getKey().equals(node))
                .map(e -> Map.of("subnet", e.getValue(), "address", e.getKey().address()))
                .toList();
        var v6 = pods.contains(":");
        return Text.POD_ROUTES.with(Map.of(
                "ip",
                v6 ? "'ip -6'" : "'ip -4'",
                "iptables",
                v6 ? "ip6tables" : "iptables",
                "podSubnet",
                pods,
                "protocol",
                PROTOCOL,
                "routes",
                routes));
    }

    /** A node's subnet according to another node's program; empty without a route to the node. */
    public static Optional<String> share(String script, Host node) {
        if (!script.contains(
                " via " + node.address() + " ")) { // a fast test first: most programs have no route to a new node
            return Optional.empty();
        }
        return Pattern.compile(
                        "^(?:\\$ip )?route replace (\\S+) via " + Pattern.quote(node.address()) + " ",
                        Pattern.MULTILINE)
                .matcher(script)
                .results()
                .map(route -> route.group(1))
                .findFirst();
    }

    /** The unit's text. */
    public static String unit() {
        return Text.POD_ROUTES_UNIT.with(Map.of("script", SCRIPT));
    }
}
