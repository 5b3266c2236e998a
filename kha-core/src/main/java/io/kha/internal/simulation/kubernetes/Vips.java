package io.kha.internal.simulation.kubernetes;

import io.kha.internal.simulation.host.FleetParts;
import io.kha.internal.simulation.host.Processes;
import io.kha.internal.util.Ip;
import io.kha.testing.Launch;
import io.kha.testing.SimulatedFleet;
import io.kha.testing.SimulatedHost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Addresses that keepalived moves between hosts: each stays where it is as long as it can. Guarded by the fleet's lock. */
public final class Vips {
    private static final String USUAL = "/etc/keepalived/keepalived.conf";
    private static final Pattern ADDRESS = Pattern.compile("virtual_ipaddress\\s*\\{\\s*([0-9a-fA-F.:]+)(/\\d+)?");
    private static final Pattern SCRIPT = Pattern.compile("\\bscript\\s+\"([^\" ]+)");
    private static final Pattern PORT = Pattern.compile("/dev/tcp/127\\.0\\.0\\.1/(\\d+)");
    private final transient SimulatedFleet fleet;
    private final Map<String, String> holders = new TreeMap<>();

    public Vips(SimulatedFleet fleet) {
        this.fleet = fleet;
    }

    public static Vips in(SimulatedFleet fleet) {
        return FleetParts.of(fleet).service(Vips.class);
    }

    /** The host that has an address now. */
    public Optional<SimulatedHost> holder(String address) {
        var able = new LinkedHashMap<String, SimulatedHost>();
        FleetParts.of(fleet).hosts.of("keepalived").stream()
                .filter(h -> able(h, address))
                .forEach(h -> able.put(h.name(), h));
        var holder = able.containsKey(holders.getOrDefault(address, ""))
                ? holders.get(address)
                : able.keySet().stream().findFirst().orElse("");
        holders.put(address, holder == null ? "" : holder);
        return Optional.ofNullable(able.get(holders.getOrDefault(address, "")));
    }

    /** Whether a load balancer takes connections at an address that keepalived has given to its host. */
    public boolean answers(String address, int port) {
        return known(address)
                && holder(address).filter(host -> balances(host, port)).isPresent();
    }

    /** Whether a host's load balancer may lead to an apiserver. kha-apiservers tells it only of those that it was given. */
    static boolean leads(SimulatedHost host, ApiServer server) {
        var apiserver = Ip.bracketed(server.host().address()) + ":" + server.port();
        return Processes.of(host, "kha-apiservers").stream()
                .allMatch(launch -> launch.argv().contains(apiserver));
    }

    /** Whether the keepalived of any host is or was told of an address, also one that does not run. */
    boolean known(String address) {
        return holders.containsKey(address)
                || fleet.hosts().stream()
                        .flatMap(h -> Stream.of(h.text("/etc/kha/keepalived.conf"), h.text(USUAL)))
                        .anyMatch(config -> addresses(config).contains(address));
    }

    /** The configuration of each keepalived that runs on a host. */
    private static List<String> configs(SimulatedHost host) {
        return Processes.of(host, "keepalived").stream()
                .map(launch -> host.text(config(launch)))
                .toList();
    }

    /** The configuration that a keepalived is started with: the one that it is given, or else the usual one. */
    public static String config(Launch launch) {
        var given = launch.flag("use-file");
        return launch.onHost(given.isEmpty() ? USUAL : given);
    }

    private static List<String> addresses(String config) {
        return ADDRESS.matcher(config).results().map(m -> m.group(1)).toList();
    }

    /** The addresses with prefix lengths that a host has beside its own. */
    public Map<String, String> on(SimulatedHost host) {
        var all = new TreeMap<String, String>();
        var matcher = ADDRESS.matcher(String.join("\n", configs(host)));
        while (matcher.find()) {
            if (holder(matcher.group(1)).filter(h -> h == host).isPresent()) {
                all.put(matcher.group(1), matcher.group(2) == null ? "/32" : matcher.group(2));
            }
        }
        return all;
    }

    /** Whether a load balancer runs on a host and listens on a port. */
    static boolean balances(SimulatedHost host, int port) {
        var listens = Pattern.compile("(listen|bind)\\s+(\\S*:)?" + port + "\\b");
        return Stream.concat(
                        configs(host, "nginx", "-c", "/etc/nginx/nginx.conf"),
                        configs(host, "haproxy", "-f", "/etc/haproxy/haproxy.cfg"))
                .anyMatch(config -> listens.matcher(config).find());
    }

    /** The configurations of a program's processes: the file that each was given, or the usual file. */
    private static Stream<String> configs(SimulatedHost host, String program, String flag, String usual) {
        return Processes.of(host, program).stream().map(launch -> {
            int given = launch.argv().indexOf(flag) + 1;
            return host.text(launch.onHost(given > 0 ? launch.argv().get(given) : usual));
        });
    }

    private static boolean able(SimulatedHost host, String address) {
        return host.reachable()
                && configs(host).stream()
                        .anyMatch(config -> addresses(config).contains(address) && checked(host, config));
    }

    /** Whether the checks that keepalived makes succeed. */
    public static boolean checked(SimulatedHost host) {
        return configs(host).stream().allMatch(config -> checked(host, config));
    }

    /** The script is a program, and asks a port that the load balancer has. */
    private static boolean checked(SimulatedHost host, String config) {
        var script = SCRIPT.matcher(config);
        if (!script.find()) {
            return true;
        }
        var path = script.group(1);
        var port = PORT.matcher(host.text(path));
        return host.file(path).mode().endsWith("5") && port.find() && balances(host, Integer.parseInt(port.group(1)));
    }
}
