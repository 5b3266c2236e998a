package io.kha.internal.render;

import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.util.Matches;
import java.util.List;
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

    private static final Pattern ROUTE = Pattern.compile("(?m)^(?:\\$ip )?route replace \\S+ via (\\S+) ");

    private PodRoutes() {}

    /**
     * The program's text, which is the same on all nodes.
     *
     * @param shares every node's subnet of the pod network in each family, see {@link PodSubnets}
     */
    public static String script(Map<IpFamily, Map<Host, String>> shares) {
        var families = shares.entrySet().stream()
                .map(family -> family(family.getKey(), family.getValue()))
                .toList();
        return Text.POD_ROUTES.with(Map.of("families", families, "protocol", PROTOCOL, "bridge", BridgeCni.PATH));
    }

    private static Map<String, Object> family(IpFamily family, Map<Host, String> shares) {
        var routes = shares.entrySet().stream()
                .map(e -> Map.of(
                        "subnet",
                        e.getValue(),
                        "address",
                        family.address(e.getKey()).orElseThrow()))
                .toList();
        return Map.of(
                "ip",
                family.isV6() ? "'ip -6'" : "'ip -4'",
                "iptables",
                family.isV6() ? "ip6tables" : "iptables",
                "podSubnet",
                family.podSubnet(),
                "apiService",
                family.apiService(),
                "routes",
                routes);
    }

    /** The subnet of the node with an address, according to another node's program; empty without a route to the node. */
    public static Optional<String> share(String script, String address) {
        if (!script.contains(" via " + address + " ")) { // a fast test first: most programs have no route to a new node
            return Optional.empty();
        }
        var route = Pattern.compile(
                "^(?:\\$ip )?route replace (\\S+) via " + Pattern.quote(address) + " ", Pattern.MULTILINE);
        return Matches.of(route, script).findFirst();
    }

    /** The addresses of the nodes to which a program has routes. */
    public static List<String> addresses(String script) {
        return Matches.of(ROUTE, script).toList();
    }

    /** The unit's text. */
    public static String unit() {
        return Text.POD_ROUTES_UNIT.with(Map.of("script", SCRIPT));
    }
}
