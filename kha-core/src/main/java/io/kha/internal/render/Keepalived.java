package io.kha.internal.render;

import inet.ipaddr.IPAddress;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.Vip;
import io.kha.internal.util.Ip;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** keepalived's configuration on a master. keepalived keeps the VIP on one of the masters. */
public final class Keepalived {
    /** The path of the configuration on the host. */
    public static final String CONFIG = "/etc/kha/keepalived.conf";

    /** The path of the check on the host; 0755 and owned by root. */
    public static final String CHECK = "/etc/kha/keepalived-check";

    /** kha's own unit, separate from the package's unit. */
    public static final String UNIT = "kha-keepalived.service";

    /** The path of {@link #unit} on the host. */
    public static final String UNIT_PATH = "/etc/systemd/system/" + UNIT;

    /** The configuration of the package's unit, which kha used before it had its own unit. */
    public static final String PACKAGES_CONFIG = "/etc/keepalived/keepalived.conf";

    /** The check that kha used with the package's unit. */
    public static final String PACKAGES_CHECK = "/etc/keepalived/kha-check";

    private static final Pattern PEERS = Pattern.compile("unicast_peer\\s*\\{([^}]*)}");

    private static final Pattern INSTANCE =
            Pattern.compile("(?s)virtual_router_id (\\d{1,3})\\s.*?virtual_ipaddress \\{\\s*([0-9a-f.:/]+)");

    private Keepalived() {}

    /**
     * The configuration for a master of a cluster whose endpoint is a {@link io.kha.Vip}.
     *
     * @param device the network interface for the VIP
     * @param present the configuration that the master has now. Its peers are kept, also those that the definition no longer has: a
     *     peer that still runs and hears nothing would take the VIP too
     */
    public static String config(Cluster cluster, Host master, String device, String present) {
        return config(cluster, cluster.masters(), master, device, present, Map.of());
    }

    /** The same with the masters in an order, which gives their priorities, and with {@link #former} VIPs, which stay until all nodes have left them. */
    public static String config(
            Cluster cluster,
            List<Host> masters,
            Host master,
            String device,
            String present,
            Map<Integer, String> former) {
        var vip = cluster.endpoint().vip().orElseThrow();
        // With a shorter prefix, IPv6 uses the VIP as the source address of connections.
        var own = vip.address() + "/" + (vip.address().contains(":") ? 128 : vip.prefix());
        var instances = Stream.concat(Stream.of(Map.entry(vip.routerId(), own)), former.entrySet().stream())
                .map(instance -> Map.of("routerId", instance.getKey(), "vip", instance.getValue()))
                .toList();
        var peers = masters.stream()
                .filter(m -> !m.equals(master))
                .map(Host::address)
                .toList();
        return Text.KEEPALIVED.with(Map.of(
                "host",
                master.name(),
                "check",
                CHECK,
                "interface",
                device,
                "instances",
                instances,
                "priority",
                200 - masters.indexOf(master),
                "address",
                master.address(),
                "peers",
                peers,
                "retired",
                retired(present, cluster)));
    }

    /** The other VIPs in kha's configuration than the definition's, with their prefixes, by router id. */
    public static Map<Integer, String> former(String present, Vip vip) {
        var former = new TreeMap<Integer, String>();
        INSTANCE.matcher(ours(present) ? present : "")
                .results()
                .filter(found -> !has(found.group(2), vip.address()))
                .forEach(found -> former.put(Integer.valueOf(found.group(1)), found.group(2)));
        return former;
    }

    /** The unit's text: runs the distribution's keepalived with {@link #config}. */
    public static String unit() {
        return Text.KEEPALIVED_UNIT.with(Map.of("config", CONFIG));
    }

    /** Whether kha wrote a configuration. */
    public static boolean ours(String present) {
        return present.startsWith("# Written by kha.");
    }

    /** Whether a configuration contains an address. */
    public static boolean has(String config, String address) {
        return config.lines()
                .map(line -> line.replaceFirst("[#!].*", ""))
                .flatMap(line -> Stream.of(line.split("[\\s{}/]+")))
                .flatMap(word -> Ip.address(word).stream())
                .anyMatch(own -> own.toCanonicalString().equals(address));
    }

    /** Whether an address is one of a configuration's VIPs. */
    public static boolean holds(String config, String address) {
        return INSTANCE.matcher(config).results().anyMatch(found -> has(found.group(2), address));
    }

    /** The peers in kha's configuration that are no longer masters, and are not leaving. */
    public static List<String> retired(String present, Cluster cluster) {
        var masters = Stream.concat(cluster.masters().stream(), cluster.leaving().stream())
                .map(Host::address)
                .toList();
        var peers = ours(present) ? PEERS.matcher(present).results() : Stream.<MatchResult>of();
        return peers.flatMap(block -> block.group(1).lines())
                .flatMap(line -> Ip.address(line.strip()).stream())
                .map(IPAddress::toCanonicalString)
                .filter(address -> !masters.contains(address))
                .filter(address -> address.contains(":")
                        == masters.getFirst().contains(":")) // keepalived refuses peers of two families
                .distinct()
                .toList();
    }

    /** The program that checks the load balancer on the same host. */
    public static String check(Cluster cluster) {
        var vip = cluster.endpoint().vip().orElseThrow();
        return Text.KEEPALIVED_CHECK.with(Map.of("healthPort", vip.healthPort()));
    }
}
