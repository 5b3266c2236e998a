package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.CommandAnswer;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The interfaces on which the kernel takes routes or addresses from a router's advertisements. Once the host forwards IPv6, it does so only
 * where {@code accept_ra} is 2. NetworkManager and systemd-networkd listen themselves, and set it to 0.
 *
 * @param settings the key of each such interface, with its present value
 */
record RouterAdvertisements(SortedMap<String, String> settings) {
    private static final String ALSO_AS_ROUTER = "2";
    private static final Read.Command ROUTES = Read.passing("ip", "-6", "route", "show", "proto", "ra");

    /** Passing, because each pod adds an interface. */
    private static final Read.Command ACCEPTING =
            Read.passing("grep", "-rs", "--include=accept_ra", "[12]", "/proc/sys/net/ipv6/conf");

    private static final Pattern SETTING =
            Pattern.compile("(?m)^/proc/sys/(net/ipv6/conf/([\\w.-]+)/accept_ra):([12])$");
    private static final Pattern ROUTED = Pattern.compile(" dev (\\S+)");
    private static final Pattern ADDRESSED = Pattern.compile("(?m)^\\d+:\\s+(\\S+)\\s+inet6 .* dynamic ");

    /** Whether the cluster's nodes forward IPv6. */
    static boolean matter(Cluster cluster) {
        return IpFamily.of(cluster).stream().anyMatch(IpFamily::isV6);
    }

    static List<Read<?>> reads(Cluster cluster) {
        return matter(cluster) ? List.of(ROUTES, ACCEPTING, HostAddresses.READ) : List.of();
    }

    /** An interface that kha's file names stays there while its router is silent. */
    static RouterAdvertisements of(Seen seen, Cluster cluster) {
        var settings = new TreeMap<String, String>();
        if (matter(cluster)) {
            var served = Stream.concat(devices(seen, ROUTES, ROUTED), devices(seen, HostAddresses.READ, ADDRESSED))
                    .toList();
            // grep fails if it finds nothing, and if a pod's interface goes meanwhile.
            SETTING.matcher(seen.get(ACCEPTING).out()).results().forEach(found -> {
                var key = SysctlFiles.key(found.group(1));
                if (served.contains(found.group(2)) || seen.text(Names.SYSCTL).contains(key + " = ")) {
                    settings.put(key, found.group(3));
                }
            });
        }
        return new RouterAdvertisements(settings);
    }

    private static Stream<String> devices(Seen seen, Read.Command read, Pattern device) {
        var answer = seen.get(read);
        if (!answer.ok() && answer.exit() != CommandAnswer.NO_PROGRAM) {
            throw CommandOutput.unknown(seen, read);
        }
        return Matches.of(device, answer.out());
    }

    /** The lines for a file in sysctl.d. */
    String lines() {
        return settings.keySet().stream()
                .map(key -> key + " = " + ALSO_AS_ROUTER + "\n")
                .collect(Collectors.joining());
    }

    List<Op> ops() {
        return settings.entrySet().stream()
                .filter(setting -> !setting.getValue().equals(ALSO_AS_ROUTER))
                .<Op>map(setting -> new Op.Sysctl(setting.getKey(), ALSO_AS_ROUTER))
                .toList();
    }
}
