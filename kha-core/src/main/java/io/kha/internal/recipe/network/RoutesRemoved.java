package io.kha.internal.recipe.network;

import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;

/** Takes away the bridge network's routes to leaving nodes, once these are drained. */
public final class RoutesRemoved extends NamedStep implements MaintenanceStep {
    private final BridgeNetwork network = new BridgeNetwork();

    public RoutesRemoved() {
        super(StepId.LEAVING_ROUTES, "routes to removed hosts are deleted");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return network.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return network.decide(seen, fleet);
    }

    /** The same plan has set the routes already. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED ? Decision.satisfied() : network.bound(seen, fleet, unknown);
    }
}
