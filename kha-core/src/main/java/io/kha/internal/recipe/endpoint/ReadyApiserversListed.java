package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Service;
import io.kha.internal.render.ReadyApiservers;
import io.kha.internal.step.NamedStep;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs kha-apiservers on every master, which keeps nginx's list of ready apiservers and removes masters that no longer answer. */
public final class ReadyApiserversListed extends NamedStep {
    static final Read.Unit UNIT = new Read.Unit(ReadyApiservers.UNIT);

    public ReadyApiserversListed() {
        super("endpoint/apiservers", "the load balancer knows which apiservers are ready");
    }

    private static Optional<Service> service(Cluster cluster) {
        return cluster.endpoint()
                .vip()
                .map(vip -> new Service(
                        ReadyApiservers.UNIT,
                        Map.of(
                                ReadyApiservers.PROGRAM,
                                ReadyApiservers.program(),
                                ReadyApiservers.UNIT_PATH,
                                ReadyApiservers.unit(cluster, NginxRuns.reload(cluster, vip))),
                        List.of(ReadyApiservers.PROGRAM)));
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return service(scope.cluster()).map(Service::reads).orElse(List.of());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return service(fleet.cluster())
                .map(service ->
                        Decision.of("kha-apiservers is missing or runs with another configuration", service.ops(seen)))
                .orElse(Decision.satisfied());
    }
}
