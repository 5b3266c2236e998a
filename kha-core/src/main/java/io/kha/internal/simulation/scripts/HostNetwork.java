package io.kha.internal.simulation.scripts;

import io.kha.internal.render.PodRoutes;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;

/** What ip(8) shows of a host's interface and routes. */
final class HostNetwork {
    private HostNetwork() {}

    /** Its MTU is in the same file as on a real host. */
    static String link(SimulatedHost host) {
        var device = FleetParts.of(host).networkInterface;
        var mtu = host.text("/sys/class/net/" + device + "/mtu").strip();
        return "2: " + device + ": <BROADCAST,MULTICAST,UP,LOWER_UP> mtu " + (mtu.isEmpty() ? "1500" : mtu)
                + " state UP mode DEFAULT\n";
    }

    static CommandAnswer routes(SimulatedHost host, String unless) {
        var routes = String.join("", HostParts.of(host).routes.values());
        return Program.ok(
                host.file(unless).exists() ? "" : routes.replace(" \n", " proto " + PodRoutes.PROTOCOL + " \n"));
    }
}
