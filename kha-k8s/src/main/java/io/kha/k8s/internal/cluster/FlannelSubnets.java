package io.kha.k8s.internal.cluster;

import io.kha.Cluster;
import io.kha.internal.objects.Doc;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code flannel/subnets}: where flannel is the network, it gives the pods of each node addresses of the node's own subnet. It can keep
 * those of an earlier node when a host has joined again.
 */
final class FlannelSubnets extends ApiCheck {
    static final Read.File SUBNETS = Read.text("/run/flannel/subnet.env");
    private static final Pattern SUBNET = Pattern.compile("(?m)^FLANNEL_(?:IPV6_)?SUBNET=(\\S+)$");

    FlannelSubnets() {
        super("flannel/subnets");
    }

    @Override
    List<String> paths(Cluster cluster) {
        return FlannelHealthy.wanted(cluster) ? List.of(NodesReady.NODES) : List.of();
    }

    @Override
    List<Read<?>> ofNodes(Cluster cluster) {
        return FlannelHealthy.wanted(cluster) ? List.of(SUBNETS) : List.of();
    }

    @Override
    void find(Seen api, Fleet fleet, Findings findings) {
        if (!FlannelHealthy.wanted(fleet.cluster())) {
            return;
        }
        var nodes = NodesAsDefined.nodes(api, fleet.cluster());
        for (var host : fleet.answering(NodesReady.nodes(fleet.cluster()))) {
            var subnets =
                    Matches.of(SUBNET, fleet.seen(host).text(SUBNETS.path())).toList();
            Stream.ofNullable(nodes.get(host))
                    .filter(_ -> !subnets.isEmpty())
                    .flatMap(node -> Stream.concat(
                            Stream.of(node.at("spec", "podCIDR")), node.at("spec", "podCIDRs").items().stream()))
                    .map(Doc::text)
                    .distinct()
                    .filter(own -> !own.isEmpty() && !subnets.contains(first(own)))
                    .forEach(own -> findings.error(
                            host.name(),
                            "flannel gives pods on this node addresses of " + String.join(", ", subnets)
                                    + ", but the node has the subnet " + own
                                    + ", so other nodes do not reach these pods",
                            Remedies.manual("drain the node, reboot it, then run ")
                                    .on(host)
                                    .and(Remedies.command(List.of(), "kubectl uncordon " + host.name()))));
        }
    }

    /** A subnet as flannel writes it: with its first address. */
    private static String first(String subnet) {
        int slash = subnet.indexOf('/');
        var address = subnet.substring(0, slash);
        int dot = address.lastIndexOf('.');
        return (dot < 0
                        ? address + "1"
                        : address.substring(0, dot + 1) + (Integer.parseInt(address.substring(dot + 1)) + 1))
                + subnet.substring(slash);
    }
}
