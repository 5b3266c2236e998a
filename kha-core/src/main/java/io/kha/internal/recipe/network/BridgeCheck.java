package io.kha.internal.recipe.network;

import io.kha.Diagnostic;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.IpFailure;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PodRoutes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks, for the bridge network, that every node has routes to the pods of all others, and that its pods have no larger MTU than the nodes. */
public final class BridgeCheck extends NamedCheck implements NeedsControlPlane {
    public BridgeCheck() {
        super("network/routes", Where.when(BridgeNetwork::wanted, Where::nodes));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                BridgeNetwork.routeReads(scope.cluster()), BridgeMtu.READS, List.of(new Read.Unit(PodRoutes.UNIT)));
    }

    @Override
    public List<Diagnostic> findings(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        if (!BridgeNetwork.wanted(fleet.cluster())) {
            return findings;
        }
        var families = IpFamily.of(fleet.cluster()).stream()
                .map(family -> new NodeRoutes(family, BridgeNetwork.known(fleet, family)))
                .toList();
        int mtu = BridgeMtu.wanted(fleet).orElse(BridgeMtu.USUAL);
        for (var node : fleet.answering(Where.nodes(fleet.cluster()))) {
            var seen = fleet.seen(node);
            mtu(fleet, seen, mtu, fleet.cluster().network().mtu().isPresent()).ifPresent(findings::add);
            var lost = families.stream()
                    .flatMap(wanted -> routes(fleet, seen, wanted, families.size() > 1).stream())
                    .toList();
            findings.addAll(lost);
            if (lost.isEmpty()
                    && families.stream().anyMatch(known -> known.shares().containsKey(node))
                    && !seen.unit(PodRoutes.UNIT).isActive()) {
                findings.add(warning(
                        fleet,
                        node.name(),
                        PodRoutes.UNIT + " does not run, so routes that the host loses do not come back",
                        Remedy.APPLY.as("apply a plan")));
            }
        }
        return findings;
    }

    private Optional<Diagnostic> mtu(Fleet fleet, Seen node, int mtu, boolean defined) {
        var name = node.host().name();
        var lost = (defined ? ", but the definition has " : ", but the network's MTU is ") + mtu
                + ", so large packets may be lost";
        return BridgeMtu.configured(node)
                .filter(has -> has > mtu)
                .map(has -> warning(fleet, name, "pods get an MTU of " + has + lost, Remedy.APPLY.as("apply a plan")))
                .or(() -> BridgeMtu.exceeded(node, mtu)
                        .map(has -> warning(
                                name,
                                "pods still run with an MTU of " + has + lost,
                                "recreate the node's pods: drain the node and reboot it, or restart their workloads")));
    }

    private Optional<Diagnostic> routes(Fleet fleet, Seen seen, NodeRoutes wanted, boolean both) {
        var family = wanted.family();
        var read = BridgeNetwork.routes(family);
        var answer = seen.get(read);
        var route = both ? family + " route" : "route";
        if (!answer.ok()) {
            return Optional.of(
                    IpFailure.finding(id(), seen.host(), "the host's " + route + "s are unknown", read, answer));
        }
        return Optional.of(wanted.missing(seen))
                .filter(missing -> !missing.isEmpty())
                .map(missing -> error(
                        fleet,
                        seen.host().name(),
                        "the host has no " + route + " to the pods of " + missing,
                        Remedy.APPLY
                                .as("apply a plan")
                                .or(
                                        "if the routes are still missing, ",
                                        Remedies.inspect(seen.host(), "journalctl -u " + PodRoutes.UNIT),
                                        " on the host says why")));
    }
}
