package io.kha.internal.recipe.node;

import io.kha.Host;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;

/**
 * Restarts the kubelet of a host whose node is gone, because somebody deleted it or a restore did not name the host. A kubelet registers its node only
 * when it starts.
 */
public final class NodeRegistered extends FixedReadsStep implements MaintenanceStep {
    public NodeRegistered() {
        super(
                StepId.KUBELET_REGISTERED,
                "the node is registered",
                Lists.with(Roles.reads(), new Read.Unit(Names.KUBELET)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        var now = fleet.advisory();
        if (!Roles.isNode(now.seen(host))
                || !now.seen(host).unit(Names.KUBELET).isActive()
                || !fleet.answers(Fleet.API)
                || isListed(host, now)) {
            return Decision.satisfied();
        }
        var node = Apiservers.get(
                Roles.KUBELET.path(),
                "https://" + fleet.cluster().endpoint().hostPort(),
                ApiLists.node(host).path());
        return Decision.change(
                "the kubelet runs, but its node was deleted",
                NeededOps.command(
                        List.of("systemctl", "restart", Names.KUBELET), Duration.ofMinutes(2), ApiLists.DISTURBED),
                new Op.Await(host + " has registered its node", node, Duration.ofMinutes(3), Duration.ofSeconds(1)));
    }

    /** Looks at the list's text, because parsing it for every host would cost the square of their number. */
    private static boolean isListed(Host host, Fleet fleet) {
        var list = fleet.seen(Fleet.API).get(ApiLists.NODES);
        return list.status() != 200 || list.body().contains("\"" + host.name() + "\"");
    }
}
