package io.kha.internal.recipe.diagnosis;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.model.NeededTraffic;
import io.kha.internal.model.NeededTraffic.Need;
import io.kha.internal.recipe.base.Where;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The way from one host to another in one IP family, with what has to pass there.
 *
 * @param source the address of the first host
 * @param target the address of the second
 */
public record Link(Host from, Host to, String source, String target, List<Need> needs) {
    /** How many other workers each worker tries, so that the cost grows only as the hosts do. */
    private static final int PEERS = 8;

    /** The links to try: all of masters and etcd members, and from each worker to some others, spread over the definition. */
    public static List<Link> among(List<Host> hosts, Cluster cluster, NeededTraffic traffic) {
        var families = IpFamily.of(cluster);
        var links = new ArrayList<Link>();
        BiConsumer<Host, Host> add = (from, to) -> families.forEach(family -> {
            var needs = traffic.between(from, to, family);
            if (!needs.isEmpty()) {
                links.add(new Link(
                        from,
                        to,
                        family.address(from).orElseThrow(),
                        family.address(to).orElseThrow(),
                        needs));
            }
        });
        var central = Set.copyOf(Where.mastersAndEtcd(cluster));
        var workers = hosts.stream().filter(host -> !central.contains(host)).toList();
        var servers = hosts.stream().filter(central::contains).toList();
        servers.forEach(server -> hosts.forEach(host -> add.accept(server, host)));
        servers.forEach(server -> workers.forEach(worker -> add.accept(worker, server)));
        int others = workers.size() - 1;
        int peers = Math.min(PEERS, others);
        for (int i = 0; i < workers.size(); i++) {
            for (int k = 0; k < peers; k++) {
                add.accept(workers.get(i), workers.get((i + 1 + k * others / peers) % workers.size()));
            }
        }
        return links;
    }

    /** Whether packets of all sizes are sent for a need: for the first TCP port, and for tunnels, whose ports take any packet. */
    boolean measures(Need need) {
        return (need.vital() && need.protocol() == NeededTraffic.UDP) || need.equals(needs.getFirst());
    }
}
