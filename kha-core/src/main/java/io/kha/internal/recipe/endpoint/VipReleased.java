package io.kha.internal.recipe.endpoint;

import io.kha.Cni;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Map;

/** Takes a former VIP out of keepalived, after all nodes, kube-proxy and the add-ons have moved to the new VIP. */
public final class VipReleased extends NamedStep implements MaintenanceStep {
    public VipReleased() {
        super(StepId.SETTINGS_FORMER_VIP, "the former VIP is released");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return new KeepalivedRuns(true).reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var former = KeepalivedRuns.former(seen, fleet);
        var cluster = fleet.cluster();
        // While any host is absent, no step restarts or awaits the pods of a network that may use the endpoint.
        var needed = cluster.network().kind() == Cni.Kind.NONE ? cluster.hosts() : Where.nodes(cluster);
        if (former.isEmpty()
                || !(new KeepalivedRuns(true).decide(seen, fleet, Map.of()) instanceof Decision.Change change)) {
            return Decision.satisfied();
        }
        var away = Repairs.away(needed, fleet);
        return away.isEmpty()
                ? Decision.change("keepalived has " + String.join(", ", former.values()), change.ops())
                : Repairs.postponement("the release of the former VIP needs all hosts", away, fleet);
    }
}
