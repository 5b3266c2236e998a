package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.model.Balancer;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.render.NginxConfig;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs kha-apiservers beside nginx. It keeps nginx's list of ready apiservers, and has nginx read its lists again whenever it starts. */
public final class ReadyApiserversListed extends NamedStep {
    static final Read.Unit UNIT = new Read.Unit(ReadyApiservers.UNIT);

    private ReadyApiserversListed(StepId id, String title) {
        super(id, title);
    }

    /** The step for the masters of a cluster with a VIP. */
    public static ReadyApiserversListed behindVip() {
        return new ReadyApiserversListed(
                StepId.ENDPOINT_APISERVERS, "the load balancer tracks which apiservers are ready");
    }

    /** The step for the nodes of a cluster with a proxy on every node. */
    public static ReadyApiserversListed forProxy() {
        return new ReadyApiserversListed(
                StepId.ENDPOINT_PROXY_APISERVERS, "the node proxy tracks which apiservers are ready");
    }

    private static Service service(Cluster cluster, List<Host> masters, Balancer balancer) {
        var files = new HashMap<>(Map.of(
                ReadyApiservers.PROGRAM,
                ReadyApiservers.program(),
                ReadyApiservers.UNIT_PATH,
                ReadyApiservers.unit(cluster, masters, NginxRuns.reload(balancer))));
        if (Balancer.onEveryNode(cluster)) {
            files.put(NginxConfig.ALL, NginxConfig.all(masters, cluster));
        }
        return new Service(ReadyApiservers.UNIT, files, List.of(ReadyApiservers.PROGRAM));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var cluster = scope.cluster();
        return Balancer.of(cluster)
                .map(balancer ->
                        Lists.with(service(cluster, cluster.masters(), balancer).reads(), MasterOrder.READ))
                .orElse(List.of());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Balancer.of(fleet.cluster())
                .map(balancer -> Decision.of(
                        "kha-apiservers is missing or runs with another configuration",
                        service(fleet.cluster(), MasterOrder.of(seen, fleet), balancer)
                                .ops(seen)))
                .orElse(Decision.satisfied());
    }
}
