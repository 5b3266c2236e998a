package io.kha.internal.recipe.network;

import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The MTU of pods on the bridge. It is the same on all nodes: they share a link, where a frame that is too large is lost without a word. */
final class BridgeMtu {
    /** A passing read, because pods add interfaces. */
    static final Read.Command LINKS = Read.passing("ip", "-o", "link", "show");

    static final List<Read<?>> READS = List.of(LINKS, HostAddresses.READ, Read.text(BridgeCni.PATH));

    /** What the plugin takes if its configuration has none. */
    static final int USUAL = 1500;

    private static final Pattern LINK =
            Pattern.compile("(?m)^\\d+: ([^\\s:@]+)(?:@\\S+)?: <\\S*> mtu (\\d{1,9}) (.*)$");
    private static final Pattern SET = Pattern.compile("\"mtu\"\\s*:\\s*(\\d{1,9})");

    private BridgeMtu() {}

    private record Link(String name, int mtu, boolean ofPod) {}

    private static Stream<Link> links(String output) {
        return LINK.matcher(output)
                .results()
                .map(line -> new Link(
                        line.group(1),
                        Integer.parseInt(line.group(2)),
                        line.group(3).contains("master cni0 ")));
    }

    /** The smallest MTU of the interfaces with a node's addresses; empty if the node does not tell. */
    static Optional<Integer> ofNode(Seen node, Fleet fleet) {
        var addresses = IpFamily.addresses(fleet.cluster(), node.host());
        var devices = HostAddresses.of(node.get(HostAddresses.READ)).all().stream()
                .filter(own ->
                        addresses.contains(own.address().withoutPrefixLength().toCanonicalString()))
                .map(HostAddresses.Own::device)
                .toList();
        return links(node.get(LINKS).out())
                .filter(link -> devices.contains(link.name()) && !link.name().equals("lo"))
                .map(Link::mtu)
                .min(Integer::compare);
    }

    /** What a node's new pods get; empty before it has a bridge. */
    static Optional<Integer> configured(Seen node) {
        return Optional.of(node.text(BridgeCni.PATH))
                .filter(text -> !text.isEmpty())
                .map(SET::matcher)
                .map(set -> set.find() ? Integer.parseInt(set.group(1)) : USUAL);
    }

    /** The MTU for the plugin's configuration; empty if that needs none. */
    static Optional<Integer> wanted(Fleet fleet) {
        return fleet.cluster()
                .network()
                .mtu()
                .or(() -> fleet.cachedForRun(BridgeMtu.class, () -> smallest(fleet.advisory())));
    }

    /** What a plan says of a node that gets another MTU. */
    static String change(Seen node, Optional<Integer> wanted) {
        int mtu = wanted.orElse(USUAL);
        return configured(node)
                .filter(old -> old != mtu)
                .map(old -> "; new pods get an MTU of " + mtu + ", and running pods keep " + old)
                .orElse("");
    }

    /** The largest MTU among a node's pods, if that is more than they should have. */
    static Optional<Integer> exceeded(Seen node, int mtu) {
        return links(node.get(LINKS).out())
                .filter(link -> link.ofPod() && link.mtu() > mtu)
                .map(Link::mtu)
                .max(Integer::compare);
    }

    private static Optional<Integer> smallest(Fleet fleet) {
        var all = Where.nodes(fleet.cluster());
        var nodes = fleet.answering(all).stream().map(fleet::seen).toList();
        var limits = new ArrayList<Integer>();
        nodes.forEach(node -> ofNode(node, fleet).ifPresent(limits::add));
        boolean known = limits.size() == all.size();
        for (var node : nodes) {
            // A node that does not tell may be the reason for the present MTU. And pods that run well with 1500 stay
            // alike.
            configured(node)
                    .filter(_ ->
                            !known || !SET.matcher(node.text(BridgeCni.PATH)).find())
                    .ifPresent(limits::add);
        }
        return limits.stream().min(Integer::compare).filter(mtu -> mtu != USUAL);
    }
}
