package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Has a firewalld that runs, or will after a boot, let in what the cluster needs: everything from the cluster's hosts and pods, and from elsewhere the Kubernetes
 * API. The pods' network needs the hosts' addresses too, because apiservers call pods on other nodes. If the definition says so, firewalld
 * and ufw are switched off instead.
 */
public final class Firewall extends NamedStep {
    public static final String FIREWALLD = "firewalld.service";
    public static final String UFW = "ufw.service";
    public static final List<String> ALL = List.of(FIREWALLD, UFW);

    /** The permanent configuration. What runs is the same: kha changes both, and a reload makes them equal. */
    public static final Read.Command ZONES = Read.command(
            "grep", "-rhs", "--include=*.xml", "=", "/etc/firewalld/zones"); // beside them are earlier ones

    private static final Pattern SOURCE = Pattern.compile("source address=\"([^\"]*)\"");
    private static final Pattern PORT = Pattern.compile("<port [^>]*\\bport=\"(\\d{1,5})(?:-(\\d{1,5}))?\"[^>]*>");

    public Firewall() {
        super(StepId.HOST_FIREWALL, "the firewall lets the cluster's traffic in");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().system().isFirewallOff()
                ? Stream.<Read<?>>concat(ALL.stream().map(Read.Unit::new), Stream.of(Roles.KUBELET))
                        .toList()
                : List.of(new Read.Unit(FIREWALLD), ZONES);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (fleet.cluster().leaving().contains(seen.host()) && !Ownership.isOurs(seen.host(), fleet)) {
            return Decision.satisfied();
        }
        if (fleet.cluster().system().isFirewallOff()) {
            return off(seen);
        }
        var unit = seen.unit(FIREWALLD);
        if (unit.isActive()) {
            return Decision.of("firewalld refuses traffic that the cluster needs", opening(seen, fleet));
        }
        // As a package leaves it that depends on firewalld.
        return unit.enabled().equals("enabled") && unit.active().equals("inactive")
                ? Decision.of(
                        "after a boot, firewalld would refuse traffic that the cluster needs", opening(seen, fleet))
                : Decision.satisfied();
    }

    /** Only the step that starts firewalld changes its zones earlier, and that adds all rules. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var opened =
                unknown.why() == UnknownRead.Why.UNSETTLED && unknown.read().equals(ZONES);
        return opened ? Decision.satisfied() : super.bound(seen, fleet, unknown);
    }

    /** Adds the rules that firewalld lacks, whether it runs or not. */
    public static List<Op> opening(Seen seen, Fleet fleet) {
        var tools = seen.unit(FIREWALLD).isActive()
                ? List.of(List.of("firewall-cmd", "-q"), List.of("firewall-cmd", "-q", "--permanent"))
                : List.of(List.of("firewall-offline-cmd", "-q"));
        var zones = seen.get(ZONES).out();
        var untrusted = sources(fleet);
        untrusted.removeAll(trusted(seen));
        var ops = new ArrayList<>(added(tools, untrusted.stream().map("--add-source="::concat), "--zone=trusted"));
        ops.addAll(added(
                tools,
                ports(seen.host(), fleet.cluster()).stream()
                        .filter(port -> !isOpen(port, zones))
                        .map(port -> "--add-port=" + port + "/tcp")));
        return ops;
    }

    /** Whether kha itself opens a host's firewall, or switches it off. */
    static boolean isOpened(Fleet fleet, Host host) {
        try {
            var seen = fleet.seen(host);
            return seen.unit(FIREWALLD).isActive()
                    || fleet.cluster().system().isFirewallOff()
                            && ALL.stream().anyMatch(name -> seen.unit(name).isActive());
        } catch (UnknownRead _) {
            return false; // the recipe has no such step
        }
    }

    public static boolean trusts(Seen seen, String source) {
        return trusted(seen).contains(source);
    }

    private static Set<String> trusted(Seen seen) {
        return Matches.of(SOURCE, seen.get(ZONES).out()).collect(Collectors.toSet());
    }

    /**
     * Ends the trust in the addresses that hosts have given up.
     *
     * @param known the addresses that this host has known so far, by the hosts' names
     */
    static List<Op> distrustFormer(List<Host> hosts, Map<String, String> known, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var former = fleet.answering(hosts).stream()
                .filter(host -> known.containsKey(host.name()))
                .flatMap(host -> Stream.of(known.get(host.name())).filter(address -> hasGivenUp(host, address, fleet)))
                .filter(address -> !cluster.system().isFirewallOff()
                        && seen.unit(FIREWALLD).isActive()
                        && trusts(seen, address)
                        && !sources(fleet).contains(address))
                .toList();
        // ZONES stays settled: no later step asks for these addresses.
        return former.isEmpty()
                ? List.of()
                : List.of(HostScript.of("distrust").with(former).attached(Duration.ofMinutes(10), Map.of()));
    }

    /** A host that has both addresses may go on sending from the former one. */
    private static boolean hasGivenUp(Host host, String address, Fleet fleet) {
        if (address.equals(host.address())) {
            return false;
        }
        var answer = fleet.seen(host).get(HostAddresses.READ);
        return answer.ok()
                && Ip.address(address)
                        .filter(ip -> !HostAddresses.of(answer).has(ip))
                        .isPresent();
    }

    private static Set<String> sources(Fleet fleet) {
        var cluster = fleet.cluster();
        var sources = new TreeSet<String>();
        cluster.leaving().stream()
                .filter(host -> Ownership.isOurs(host, fleet))
                .forEach(host -> sources.addAll(IpFamily.addresses(cluster, host)));
        cluster.hosts().forEach(host -> sources.addAll(IpFamily.addresses(cluster, host)));
        sources.addAll(IpFamily.pods(cluster));
        return sources;
    }

    /** The ports of the Kubernetes API on a host. */
    public static Set<Integer> ports(Host host, Cluster cluster) {
        var ports = new TreeSet<Integer>();
        if (cluster.masters().contains(host)) {
            ports.add(cluster.kubeadm().bindPort());
            cluster.endpoint().vip().ifPresent(vip -> ports.add(vip.port()));
        }
        return ports;
    }

    /** Whether a zone has the port, by itself or in a range: firewalld adds no port that is in a range. */
    private static boolean isOpen(int port, String zones) {
        return PORT.matcher(zones).results().anyMatch(found -> {
            int first = Integer.parseInt(found.group(1));
            int last = found.group(2) == null ? first : Integer.parseInt(found.group(2));
            return first <= port && port <= last && found.group().contains("\"tcp\"");
        });
    }

    /** Adds what the configuration lacks, to what runs and then for good: after a crash between them both are done again. */
    private static List<Op> added(List<List<String>> tools, Stream<String> options, String... where) {
        var missing = options.toList();
        if (missing.isEmpty()) {
            return List.of();
        }
        var ops = new ArrayList<Op>();
        for (var tool : tools) {
            var argv = Lists.concat(tool, List.of(where), missing);
            ops.add(NeededOps.command(argv, Duration.ofMinutes(1), Map.of(ZONES, Op.Unsettled.UNSETTLED)));
        }
        return List.copyOf(ops);
    }

    private static Decision off(Seen seen) {
        var ops = new ArrayList<Op>();
        ALL.forEach(name -> ops.addAll(NeededOps.off(seen, name)));
        return Decision.of(
                "these firewalls are on: "
                        + ops.stream()
                                .map(op -> ((Op.Unit) op).name())
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + (seen.get(Roles.KUBELET).exists()
                                ? "; stopping a firewall flushes iptables, so the node's services may not answer for half a minute"
                                : ""),
                ops);
    }
}
