package io.kha.internal.recipe.diagnosis;

import io.kha.internal.model.NeededTraffic;
import io.kha.internal.model.NeededTraffic.Need;
import io.kha.internal.render.Templates;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands of the script {@code probe}. The last line of each answer is {@link #END}.
 *
 * <p>A listener has raw sockets, which get copies of packets: it takes no port, and works whether or not a program has that port. A probe
 * that is not TCP begins with eight zeros. That is no VXLAN, Geneve or IP packet, and as VRRP it has version 0 and the router id 0, which no
 * keepalived can have.
 *
 * @param token tells this run's packets and listeners from those of others
 */
public record Probe(int token) {
    public static final String NAME = "kha-probe";
    public static final String END = "end";

    /** The size of a small probe, which is more than that of an ordinary SYN. */
    static final int SMALL = 100;

    private static final List<Integer> USUAL_SIZES = List.of(
            SMALL, 576, 1200, 1280, 1300, 1350, 1380, 1400, 1420, 1440, 1450, 1460, 1480, 1492, 1500, 4000, 8900);

    private static final List<String> SCRIPT = List.of(
            "bash", "-c", Templates.text("probe"), NAME, Templates.text("probe.pl"), Templates.text("probe.py"));

    /** Where a packet filter finds the IP header, with every kind of socket: Linux's SKF_NET_OFF. */
    private static final int IP_HEADER = -0x100000;

    private static final int LOAD_WORD = 0x20;
    private static final int LOAD_BYTE = 0x30;

    /** Answers with the seconds of each write and fsync, in a folder or the nearest one above it that exists. */
    public static Read.Command disk(String folder) {
        return call(0, List.of("disk", folder));
    }

    /** Answers with the MTU of the interface at which a link begins. */
    public static Read.Command mtu(Link link) {
        return call(0, List.of("mtu", link.source(), link.target()));
    }

    /**
     * Starts a listener at the end of links. It ends when it is {@linkplain #collect asked}, or else after its life.
     *
     * @param beforeFirewall whether it looks at a need's packets before the host's firewall does, and not after
     */
    public Read.Command listen(List<Link> links, Duration life, Predicate<Need> beforeFirewall) {
        var peers = links.stream().map(Link::source).collect(Collectors.joining(" "));
        var filters = new LinkedHashMap<String, Boolean>(); // of two needs with one port, the stricter counts
        links.forEach(link -> link.needs()
                .forEach(need ->
                        filters.merge(filter(link.target(), need), beforeFirewall.test(need), Boolean::logicalAnd)));
        var words = new ArrayList<>(List.of("listen", name(), "" + life.toSeconds(), peers));
        filters.forEach((filter, before) -> words.add((before ? "before " : "after ") + filter));
        return call(0, words);
    }

    /**
     * Connects to each TCP port of links, and sends packets that must not be fragmented. A link is written as its addresses and each
     * {@code PROTOCOL/PORT/LARGEST}. Answers with {@code ADDRESS 6/PORT open} or {@code refused}, and not for a port that is silent.
     *
     * @param mtus the MTU at each address
     */
    public Read.Command send(List<Link> links, Map<String, Integer> mtus) {
        var sizes = new TreeSet<>(Lists.concat(USUAL_SIZES, mtus.values()));
        var words = new ArrayList<>(List.of("send", name(), joined(sizes.stream())));
        for (var link : links) {
            var probes = link.needs().stream()
                    .map(need -> key(need) + "/"
                            + (link.measures(need)
                                    ? mtus.getOrDefault(link.source(), SMALL)
                                    : need.protocol() == NeededTraffic.TCP ? 0 : SMALL));
            words.add(link.source() + " " + link.target() + " " + joined(probes));
        }
        return call(links.size() / 10, words);
    }

    /** Ends the listener, which answers with {@code ADDRESS PROTOCOL/PORT SIZE} for the largest packet of each kind that has come. */
    public Read.Command collect() {
        return call(0, List.of("collect", name()));
    }

    static String key(Need need) {
        return need.protocol() + "/" + need.port();
    }

    private String name() {
        return "kha-check-" + HexFormat.of().toHexDigits(token);
    }

    private static Read.Command call(int moreSeconds, List<String> words) {
        return new Read.Command(Lists.concat(SCRIPT, words), Duration.ofSeconds(40L + moreSeconds), true);
    }

    /** An address, a protocol and a program in classic BPF, by which the kernel keeps a busy host's traffic from the listener. */
    private String filter(String address, Need need) {
        int protocol = need.protocol();
        var bytes = Ip.address(address).orElseThrow().getBytes();
        boolean v6 = bytes.length > 4;
        int body = v6 ? 40 : 20;
        int[][] conditions = { // how to load, from where, a mask, the value
            {LOAD_BYTE, v6 ? 6 : 9, -1, protocol},
            {LOAD_WORD, body - 4, -1, ByteBuffer.wrap(bytes).getInt(bytes.length - 4)},
            {LOAD_WORD, body, 0xffff, need.port()},
            protocol == NeededTraffic.TCP
                    ? new int[] {LOAD_BYTE, body + 13, 0x12, 0x02} // SYN without ACK
                    : new int[] {LOAD_WORD, body + (protocol == NeededTraffic.UDP ? 16 : 8), -1, token}
        };
        var code = new ArrayList<Integer>();
        for (var each : conditions) {
            code.addAll(List.of(each[0], 0, 0, IP_HEADER + each[1]));
            code.addAll(List.of(0x54, 0, 0, each[2])); // and
            code.addAll(List.of(0x15, 1, 0, each[3])); // if equal, skip the next
            code.addAll(List.of(0x06, 0, 0, 0)); // drop
        }
        code.addAll(List.of(0x06, 0, 0, 65_535)); // keep
        return address + " " + protocol + " " + joined(code.stream().map(Integer::toUnsignedString));
    }

    private static String joined(Stream<?> words) {
        return words.map(String::valueOf).collect(Collectors.joining(" "));
    }
}
