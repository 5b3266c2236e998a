package io.kha.internal.simulation.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Ip;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Addresses for simulated hosts that are given by DNS name. */
public final class MadeUpAddresses {
    private MadeUpAddresses() {}

    /** Addresses that a cluster's hosts may have: of its family, and next to its VIP. */
    public static Iterator<String> of(Cluster cluster) {
        var vip = cluster.endpoint().vip().stream().map(each -> each.address());
        return after(
                Stream.concat(vip, addresses(cluster.hosts())),
                cluster.clusterDns().contains(":"));
    }

    public static Iterator<String> of(List<Host> hosts) {
        return after(addresses(hosts), false);
    }

    private static Stream<String> addresses(List<Host> hosts) {
        return hosts.stream()
                .map(Host::address)
                .filter(address -> Ip.address(address).isPresent());
    }

    /** The free addresses after the first of those that are taken, or else in a network that is set aside for tests. */
    private static Iterator<String> after(Stream<String> addresses, boolean six) {
        var given = addresses.toList();
        var taken = new HashSet<>(given);
        var start = given.isEmpty() ? six ? "2001:2::10" : "198.18.0.10" : given.getFirst();
        return Stream.iterate(Ip.address(start).orElseThrow(), address -> address.increment(1))
                .map(address -> address.toCanonicalString())
                .filter(address -> !taken.contains(address) && !address.endsWith(".0") && !address.endsWith(".255"))
                .iterator();
    }
}
