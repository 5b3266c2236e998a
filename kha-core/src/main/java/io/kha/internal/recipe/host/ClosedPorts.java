package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.NeededTraffic;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns of ports that a firewall blocks between masters and etcd members, before any of them waits for another. A port without a
 * program refuses the connection; a port that gives no answer at all is behind a firewall.
 */
public final class ClosedPorts {
    /** Prints each address and port that gives no answer. Does nothing if the file in the first argument exists. */
    private static final String SCRIPT = "[ ! -e \"$0\" ] || exit 0; export LC_ALL=C; while [ $# -gt 0 ]; do {"
            + " said=$(timeout 2 bash -c 'exec 3<>\"/dev/tcp/$0/$1\"' \"$1\" \"$2\" 2>&1)"
            + " || [[ $said == *refused* ]] || echo \"$1 $2\"; } & shift 2; done; wait";

    private ClosedPorts() {}

    static Read.Command read(String unless, List<String> addressesAndPorts) {
        var argv = Lists.concat(List.of("bash", "-c", SCRIPT, unless), addressesAndPorts);
        return new Read.Command(argv, Duration.ofSeconds(10), true);
    }

    /** The command for a host; empty if the host needs no ports of others. */
    static Optional<Read.Command> read(Host host, Cluster cluster) {
        var master = cluster.masters().contains(host);
        if (!master && !cluster.etcdMembers().contains(host)) {
            return Optional.empty();
        }
        var traffic = NeededTraffic.ofServers(cluster);
        var ports = Where.mastersAndEtcd(cluster).stream()
                .flatMap(other -> traffic
                        .between(host, other, IpFamily.of(cluster).getFirst())
                        .stream()
                        .flatMap(need -> Stream.of(other.address(), String.valueOf(need.port()))))
                .toList();
        return ports.isEmpty()
                ? Optional.empty()
                : Optional.of(read(master ? Roles.KUBELET.path() : Notes.ETCD_FORMED, ports));
    }

    /** A warning for each host with blocked ports. */
    public static List<Diagnostic> warnings(Fleet fleet) {
        var cluster = fleet.cluster();
        var peers = Where.mastersAndEtcd(cluster);
        var answering = fleet.answering(peers); // hosts that are down have their own message
        var ports = new HashMap<String, Set<Integer>>();
        var from = new HashMap<String, Set<String>>();
        for (var host : answering) {
            for (var closed : closed(fleet, host)) {
                ports.computeIfAbsent(closed[0], _ -> new TreeSet<>()).add(Integer.valueOf(closed[1]));
                from.computeIfAbsent(closed[0], _ -> new LinkedHashSet<>()).add(host.name());
            }
        }
        return answering.stream()
                .filter(host -> ports.containsKey(host.address()) && !Firewall.isOpened(fleet, host))
                .map(host -> Diagnostic.warning(
                        host.name(),
                        "TCP ports " + words(ports.get(host.address())) + " of this host do not answer "
                                + words(from.get(host.address())) + ", so a firewall drops the packets",
                        "open these ports, and the others that kha needs, between masters and etcd members"))
                .toList();
    }

    private static String words(@Nullable Set<?> all) {
        return all == null ? "" : all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** The addresses and ports that give a host no answer. */
    private static List<String[]> closed(Fleet fleet, Host from) {
        var read = read(from, fleet.cluster());
        return Known.orElse(
                () -> read.stream()
                        .flatMap(r -> fleet.seen(from).get(r).out().lines())
                        .map(line -> line.split(" "))
                        .filter(words -> words.length == 2)
                        .toList(),
                List.of());
    }
}
