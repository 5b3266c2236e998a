package io.kha.internal.simulation.scripts;

import io.kha.internal.recipe.diagnosis.Probe;
import io.kha.internal.simulation.host.Defaults;
import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.HostParts;
import io.kha.testing.Program;
import io.kha.testing.SimulatedHost;
import io.kha.transport.CommandAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the script {@code probe} answers: disks are fast, and no firewall is between hosts. Called with the fleet's lock held. */
final class ProbeScript {
    private record Listener(SimulatedHost host, StringBuilder arrived) {}

    /** By the name of the run and an address. */
    private final Map<String, Listener> listeners = new HashMap<>();

    CommandAnswer run(SimulatedHost host, List<String> words) {
        var out = new StringBuilder();
        switch (words.get(0)) {
            case "disk" -> {
                if (HostParts.of(host).files.full()) {
                    return Program.failed(1, "dd: error writing '/dev/fd/3': No space left on device\n");
                }
                out.append("0.001\n".repeat(200));
            }
            case "mtu" -> {
                if (!host.addresses().contains(words.get(1))) {
                    return Program.failed(1, "this host lacks the address " + words.get(1) + "\n");
                }
                out.append(mtu(host)).append('\n');
            }
            case "listen" -> {
                var listener = new Listener(host, new StringBuilder());
                host.addresses().forEach(address -> listeners.put(words.get(1) + address, listener));
            }
            case "send" -> words.subList(3, words.size()).forEach(link -> send(words.get(1), link.split(" ", -1), out));
            case "collect" -> {
                var listener = listeners.get(words.get(1) + host.address());
                if (listener == null) {
                    return Program.failed(1, "the listener has ended before it was asked\n");
                }
                host.addresses().forEach(address -> listeners.remove(words.get(1) + address));
                out.append(listener.arrived());
            }
            default -> Defaults.unknown(words);
        }
        return Program.ok(out + Probe.END + "\n");
    }

    private void send(String run, String[] link, StringBuilder out) {
        var listener = listeners.get(run + link[1]);
        for (int i = 2; i < link.length && listener != null && listener.host().reachable(); i++) {
            int slash = link[i].lastIndexOf('/');
            var key = " " + link[i].substring(0, slash) + " ";
            int size = Math.min(Integer.parseInt(link[i].substring(slash + 1)), mtu(listener.host()));
            listener.arrived().append(link[0] + key + Math.max(60, size) + "\n");
            out.append(key.startsWith(" 6/") ? link[1] + key + "refused\n" : "");
        }
    }

    private static int mtu(SimulatedHost host) {
        var fleet = FleetParts.of(host);
        var link =
                fleet.runProgram(host, List.of("ip", "-o", "link", "show", "dev", fleet.networkInterface), new byte[0]);
        return Integer.parseInt(link.out().replaceFirst("(?s).* mtu (\\d+) .*", "$1"));
    }
}
