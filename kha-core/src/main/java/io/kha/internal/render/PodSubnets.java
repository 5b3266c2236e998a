package io.kha.internal.render;

import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressNetwork.IPAddressGenerator;
import inet.ipaddr.IPAddressString;
import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.util.Ip;
import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Assigns each node its subnet of the pod network, for the bridge network. */
public final class PodSubnets {
    private PodSubnets() {}

    /**
     * Gives every node a subnet. Existing subnets stay. A new subnet follows from the node's address, or is the next free one after that.
     *
     * @param known the subnets that nodes have; subnets outside of the pod network are not kept
     * @return the subnets by node; nodes without an address or a free subnet are missing
     */
    public static Map<Host, String> assign(Cluster cluster, IpFamily family, Map<Host, String> known) {
        var pods = new IPAddressString(family.podSubnet()).getAddress();
        var prefix = family.nodePrefix();
        var count = BigInteger.ONE.shiftLeft(prefix - pods.getNetworkPrefixLength());
        var shares = new LinkedHashMap<Host, String>();
        var taken = new TreeMap<BigInteger, BigInteger>();
        known.forEach((host, text) -> {
            var share = new IPAddressString(text).getAddress();
            if (share != null && pods.contains(share) && take(share, taken)) {
                shares.put(host, text);
            }
        });
        for (var list : List.of(cluster.masters(), cluster.workers())) {
            for (Host host : list) {
                if (!shares.containsKey(host) && !Ip.isDnsName(host.address())) {
                    free(family.address(host).orElseThrow(), pods, prefix, count, taken)
                            .ifPresent(share -> shares.put(host, share));
                }
            }
        }
        return Collections.unmodifiableMap(shares);
    }

    private static Optional<String> free(
            String host, IPAddress pods, int prefix, BigInteger count, NavigableMap<BigInteger, BigInteger> taken) {
        var first = new IPAddressString(host).getAddress().getValue().mod(count);
        var width = pods.getBitCount() - prefix;
        for (var i = BigInteger.ZERO; i.compareTo(count) < 0; i = i.add(BigInteger.ONE)) {
            var slot = first.add(i).mod(count).shiftLeft(width);
            var share = address(pods.getLower().getValue().add(slot), pods.getBitCount() / 8, prefix);
            if (take(share, taken)) {
                return Optional.of(share.toCanonicalString());
            }
        }
        return Optional.empty();
    }

    /**
     * Takes a subnet unless it overlaps a taken one. Sizes can differ, because nodes keep their subnet when the prefix length changes.
     *
     * @param taken the first address of each taken subnet, to its last address
     */
    private static boolean take(IPAddress share, NavigableMap<BigInteger, BigInteger> taken) {
        var first = share.getLower().getValue();
        var last = share.getUpper().getValue();
        var before = taken.floorEntry(last);
        if (before != null && before.getValue().compareTo(first) >= 0) {
            return false;
        }
        taken.put(first, last);
        return true;
    }

    /** The subnet that begins at an address. IPv6 addresses do not fit into a long. */
    private static IPAddress address(BigInteger value, int bytes, int prefix) {
        var shortest = value.toByteArray();
        var padded = new byte[bytes];
        var count = Math.min(shortest.length, bytes); // without the sign
        System.arraycopy(shortest, shortest.length - count, padded, bytes - count, count);
        return new IPAddressGenerator().from(padded, prefix);
    }
}
