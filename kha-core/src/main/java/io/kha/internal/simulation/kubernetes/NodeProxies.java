package io.kha.internal.simulation.kubernetes;

import io.kha.internal.render.NginxConfig;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.util.Ip;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.Optional;

/** kha's proxy for the API on a node. It leads only to the apiservers that the node knows. */
public final class NodeProxies {
    public static final String ADDRESS = "127.0.0.1";

    private NodeProxies() {}

    /** Whether kha has set up proxies with this port. Otherwise somebody else's proxy may have it. */
    static boolean exist(SimulatedFleet fleet, int port) {
        return fleet.hosts().stream().anyMatch(host -> port(host).equals(Optional.of(port)));
    }

    private static Optional<Integer> port(SimulatedHost host) {
        return NginxConfig.proxyPort(host.text(NginxConfig.PATH));
    }

    /** Whether a host's proxy runs and knows an apiserver. nginx learns of other masters only through kha-apiservers. */
    static boolean leads(SimulatedHost host, int port, ApiServer server) {
        var apiserver = Ip.bracketed(server.host().address()) + ":" + server.port();
        var told = Processes.of(host, "kha-apiservers").stream().findFirst();
        return host.reachable()
                && Vips.balances(host, port)
                && told.map(launch -> launch.argv().contains(apiserver))
                        .orElseGet(() -> host.text(NginxConfig.ALL).contains("server " + apiserver + " "));
    }

    /** Whether a host's kubelet uses its proxy, and that leads to no apiserver. */
    static boolean cutOff(SimulatedHost host) {
        return port(host)
                .filter(port -> host.text(Kubelet.KUBECONFIG).contains("//" + ADDRESS + ":" + port))
                .filter(port ->
                        ApiServers.in(host.fleet()).at(host, ADDRESS, port).isEmpty())
                .isPresent();
    }
}
