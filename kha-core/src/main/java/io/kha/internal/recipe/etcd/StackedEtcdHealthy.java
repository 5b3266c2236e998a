package io.kha.internal.recipe.etcd;

import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** {@link EtcdHealthy} for a stacked member, which exists only once its master has joined. */
public final class StackedEtcdHealthy extends NamedStep implements MaintenanceStep {
    private final EtcdHealthy healthy = new EtcdHealthy();

    public StackedEtcdHealthy() {
        super(StepId.STACKED_HEALTHY, "etcd has a quorum");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return healthy.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return healthy.decide(seen, fleet);
    }
}
