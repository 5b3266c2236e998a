package io.kha.internal.simulation.scripts;

import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** kha-pod-routes: sets the routes that are written in it, except to the host's own subnets, and takes away all others. */
final class RoutesScript {
    private static final String BRIDGE = "/etc/cni/net.d/10-kha.conflist";
    private static final Pattern SUBNET = Pattern.compile("\"subnet\" *: *\"([^\"]*)\"");
    private static final String ROUTE = "route replace ";

    private RoutesScript() {}

    static CommandAnswer run(SimulatedHost host, List<String> argv, byte[] input) {
        var subnets = SUBNET.matcher(host.text(BRIDGE))
                .results()
                .map(found -> ROUTE + found.group(1) + " via ")
                .toList();
        var own = subnets.isEmpty()
                ? host.addresses().stream()
                        .map(address -> " via " + address + " ")
                        .toList()
                : subnets;
        var script = host.text(argv.getFirst());
        var ownLines = own.stream()
                .map(script::indexOf)
                .filter(at -> at >= 0)
                .map(at -> script.lastIndexOf(ROUTE, at))
                .toList();
        var tables = new TreeMap<String, StringBuilder>();
        var device = " dev " + FleetParts.of(host).networkInterface + " \n";
        for (int at = script.indexOf(ROUTE); at >= 0; at = script.indexOf(ROUTE, at + 1)) {
            var route = script.substring(at + ROUTE.length(), script.indexOf(" proto ", at));
            if (!ownLines.contains(at)) {
                tables.computeIfAbsent(family(route), _ -> new StringBuilder())
                        .append(route)
                        .append(device);
            }
        }
        boolean unreachable = tables.keySet()
                .retainAll(host.addresses().stream().map(RoutesScript::family).toList());
        HostParts.of(host).routes.clear();
        tables.forEach((family, table) -> HostParts.of(host).routes.put(family, table.toString()));
        return unreachable ? Program.failed(1, "RTNETLINK answers: No route to host\n") : Program.ok("");
    }

    private static String family(String address) {
        return address.indexOf(':') < 0 ? "-4" : "-6";
    }
}
