package io.kha.internal.recipe.base;

import inet.ipaddr.IPAddress;
import io.kha.Host;
import io.kha.Vip;
import io.kha.internal.util.Ip;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The addresses that a host has on its network interfaces. */
public record HostAddresses(List<Own> all) {
    /** A passing read, because VIPs move and pods add interfaces. */
    public static final Read.Command READ = Read.passing("ip", "-o", "addr", "show");

    private static final Pattern LINE = Pattern.compile("(?m)^\\d+:\\s+(\\S+)\\s+inet6?\\s+(\\S+)\\s");

    /** An address on an interface, with the network's prefix length if there is one. */
    public record Own(String device, IPAddress address) {
        boolean is(IPAddress other) {
            return address.withoutPrefixLength().equals(other);
        }

        boolean reaches(IPAddress other) {
            return address.isPrefixed() && address.toPrefixBlock().contains(other);
        }
    }

    public static HostAddresses of(CommandAnswer answer) {
        return new HostAddresses(LINE.matcher(answer.out())
                .results()
                .flatMap(line -> Ip.interfaceAddress(line.group(2))
                        .or(() -> Ip.address(line.group(2))) // point-to-point links have no prefix
                        .map(address -> new Own(line.group(1), address))
                        .stream())
                .toList());
    }

    /** Whether the host has an address; true for every loopback address. */
    public boolean has(IPAddress address) {
        return address.isLoopback() || all.stream().anyMatch(own -> own.is(address));
    }

    /** The addresses that other hosts may reach. */
    public List<String> others() {
        return all.stream()
                .map(own -> own.address().withoutPrefixLength())
                .filter(address -> !address.isLoopback() && !address.isLinkLocal())
                .map(IPAddress::toCanonicalString)
                .distinct()
                .toList();
    }

    /** The interface for a VIP: the one with the host's address, unless only another interface is in the VIP's network. */
    public Optional<String> device(Host host, Vip vip) {
        var own = Ip.address(host.address()).orElseThrow();
        var moving = Ip.address(vip.address()).orElseThrow();
        var near = all.stream()
                .filter(a -> a.reaches(moving) && !a.is(moving)) // the VIP itself does not count
                .toList();
        return Stream.of(
                        near.stream().filter(a -> a.is(own)),
                        near.stream(),
                        all.stream().filter(a -> a.is(own)))
                .flatMap(found -> found)
                .map(Own::device)
                .findFirst();
    }
}
