package io.kha.internal.recipe.network;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.identity.Leaving;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.render.PodSubnets;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Matches;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes a pod network without any download: a bridge on every node, and routes between the nodes. A node keeps its subnet of the pod
 * network; a new node gets a free subnet.
 */
public final class BridgeNetwork extends NamedStep {
    private static final Pattern SUBNET = Pattern.compile("\"subnet\"\\s*:\\s*\"([^\"]+)\"");

    /** It starts the program anew for each round, so other routes need no restart. */
    private static final Service KEEPER =
            new Service(PodRoutes.UNIT, Map.of(PodRoutes.UNIT_PATH, PodRoutes.unit()), List.of());

    /** Reads the routes that kha has set. Without -4 or -6, ip(8) shows only IPv4. */
    static Read.Command routes(IpFamily family) {
        return Read.command(
                "ip", family.isV6() ? "-6" : "-4", "route", "show", "proto", String.valueOf(PodRoutes.PROTOCOL));
    }

    public BridgeNetwork() {
        super(StepId.NETWORK_BRIDGE, "the bridge pod network is configured");
    }

    static boolean wanted(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.BRIDGE;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        if (!wanted(scope.cluster())) {
            return List.of();
        }
        return Lists.concat(routeReads(scope.cluster()), KEEPER.reads(), BridgeMtu.READS);
    }

    /** The reads for {@link #known} and {@link NodeRoutes#missing}. */
    static List<Read<?>> routeReads(Cluster cluster) {
        return Lists.concat(
                List.of(Read.text(BridgeCni.PATH), Read.text(PodRoutes.SCRIPT)),
                IpFamily.of(cluster).stream().map(BridgeNetwork::routes).toList());
    }

    private static Optional<String> subnet(Seen seen, IpFamily family) {
        return Matches.of(SUBNET, seen.text(BridgeCni.PATH)).filter(family::has).findFirst();
    }

    /** The subnets that nodes have. For a node that does not answer, the routes of other nodes tell. */
    static Map<Host, String> known(Fleet fleet, IpFamily family) {
        var nodes = Where.nodes(fleet.cluster());
        Map<Host, String> known = new LinkedHashMap<>();
        for (var node : fleet.answering(nodes)) {
            subnet(fleet.seen(node), family).ifPresent(share -> known.put(node, share));
        }
        for (var node : nodes) { // a node that is away, or has lost its file, keeps the subnet that others route to it
            if (!fleet.answers(node)
                    || (!known.containsKey(node)
                            && !fleet.seen(node).text(PodRoutes.SCRIPT).isEmpty())) {
                var address = family.address(node).orElseThrow();
                fleet.answering(nodes).stream()
                        .flatMap(other -> PodRoutes.share(fleet.seen(other).text(PodRoutes.SCRIPT), address).stream())
                        .findFirst()
                        .ifPresent(share -> known.put(node, share));
            }
        }
        return known;
    }

    /** @param serving the leaving hosts whose pods serve until they are drained */
    private static NodeRoutes assigned(Fleet fleet, IpFamily family, List<Host> serving) {
        var known = known(fleet, family);
        var nodes = new ArrayList<>(Where.nodes(fleet.cluster()));
        for (var host : serving) {
            subnet(fleet.seen(host), family).ifPresent(share -> known.put(host, share));
            family.address(host).ifPresent(_ -> nodes.add(host));
        }
        var assigned = PodSubnets.assign(fleet.cluster(), family, known);
        Map<Host, String> shares =
                new LinkedHashMap<>(); // in the definition's order, whichever nodes had a subnet before
        nodes.stream().filter(assigned::containsKey).forEach(node -> shares.put(node, assigned.get(node)));
        return new NodeRoutes(family, shares);
    }

    /** The routes in each family, and the program that sets them. */
    private record Table(List<NodeRoutes> families, Content script) {
        /** Nodes keep their subnets, so in a run the table changes only when a leaving host stops serving. */
        static Table of(Fleet fleet) {
            var serving = fleet.cluster().leaving().stream()
                    .filter(host -> Leaving.runsPods(host, fleet))
                    .toList();
            return fleet.cachedForRun(List.of(Table.class, serving), () -> {
                var families = IpFamily.of(fleet.cluster()).stream()
                        .map(family -> assigned(fleet, family, serving))
                        .toList();
                var shares = new LinkedHashMap<IpFamily, Map<Host, String>>();
                families.forEach(routes -> shares.put(routes.family(), routes.shares()));
                return new Table(families, Content.of(PodRoutes.script(shares)));
            });
        }
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!wanted(cluster)) {
            return Decision.satisfied();
        }
        var table = Table.of(fleet);
        var own = new ArrayList<String>();
        for (var routes : table.families()) {
            var share = routes.shares().get(seen.host());
            if (share == null) {
                return Reported.refused(
                        fleet,
                        seen.host().name(),
                        "the pod network " + routes.family().podSubnet() + " has no free subnet for this host",
                        Remedies.of(
                                "define fewer nodes. Existing nodes keep their subnets even if you change ",
                                Remedy.NODE_PREFIX.mention()));
            }
            own.add(share);
        }
        var mtu = BridgeMtu.wanted(fleet);
        var list = BridgeCni.withChained(BridgeCni.conflist(own, mtu), seen.text(BridgeCni.PATH));
        var ops = new ArrayList<Op>(NeededOps.text(seen, BridgeCni.PATH, list));
        ops.addAll(NeededOps.file(seen, PodRoutes.SCRIPT, "0755", table.script()));
        var keeper = KEEPER.ops(seen);
        ops.addAll(keeper);
        // The unit would set the routes a few seconds later, and would not tell of a failure.
        if (!keeper.isEmpty()
                || table.families().stream()
                        .anyMatch(routes -> outdated(seen, routes, cluster, !ops.isEmpty())
                                || !routes.missing(seen).isEmpty())) {
            ops.add(NeededOps.command(
                    List.of(PodRoutes.SCRIPT),
                    Duration.ofMinutes(1),
                    IpFamily.of(cluster).stream()
                            .collect(Collectors.toMap(BridgeNetwork::routes, _ -> Op.Unsettled.UNSETTLED))));
        }
        return Decision.of("the bridge or its routes are missing or differ" + BridgeMtu.change(seen, mtu), ops);
    }

    /** Whether the kernel may have routes to hosts that have left. */
    private static boolean outdated(Seen seen, NodeRoutes routes, Cluster cluster, boolean rewritten) {
        return cluster.leaving().stream()
                .filter(host -> !routes.shares().containsKey(host))
                .flatMap(host -> routes.family().address(host).stream())
                .anyMatch(address ->
                        rewritten || seen.get(routes(routes.family())).out().contains(" via " + address + " "));
    }
}
