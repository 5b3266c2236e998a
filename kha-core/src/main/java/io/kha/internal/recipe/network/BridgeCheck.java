package io.kha.internal.recipe.network;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.Host;
import io.kha.internal.recipe.base.IpFailure;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Checks, for the bridge network, that every node has routes to the pods of all others. Other programs on the host can delete routes. */
public final class BridgeCheck extends NamedCheck {
    public BridgeCheck() {
        super("network/routes");
    }

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return BridgeNetwork.wanted(cluster) ? Where.nodes(cluster) : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.with(BridgeNetwork.routeReads(scope.cluster()), new Read.Unit(PodRoutes.UNIT));
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        if (!BridgeNetwork.wanted(fleet.cluster())) {
            return findings;
        }
        var shares = BridgeNetwork.known(fleet);
        for (var node : fleet.answering(Where.nodes(fleet.cluster()))) {
            var routes = BridgeNetwork.routes(fleet.cluster());
            var answer = fleet.seen(node).get(routes);
            if (!answer.ok()) {
                findings.add(IpFailure.finding(id(), node, "the host's routes are unknown", routes, answer));
                continue;
            }
            var missing = BridgeNetwork.missing(fleet.seen(node), shares, fleet.cluster());
            if (!missing.isEmpty()) {
                findings.add(error(
                        node.name(),
                        "the host has no route to the pods of " + missing,
                        "apply a plan; if the routes stay away, `journalctl -u " + PodRoutes.UNIT
                                + "` on the host says why"));
            } else if (shares.containsKey(node)
                    && !fleet.seen(node).unit(PodRoutes.UNIT).isActive()) {
                findings.add(warning(
                        node.name(),
                        PodRoutes.UNIT + " does not run, so routes that the host loses do not come back",
                        "apply a plan"));
            }
        }
        return findings;
    }
}
