package io.kha.internal.recipe.kubeadm;

import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;

/** Joins a master whose etcd member kubeadm adds. The step for all masters, which follows, finds the host joined. */
public final class StackedJoin extends NamedStep implements MaintenanceStep {
    private final KubeadmJoin join = KubeadmJoin.master();

    public StackedJoin() {
        super(StepId.KUBEADM_JOIN_STACKED, "the host has joined the control plane and etcd");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return join.reads(scope);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (Roles.isMaster(seen)) {
            return KubeadmJoin.cleanUp(seen); // here, because the plan shows the whole join for this step
        }
        return ControlPlane.allAnswer(fleet)
                ? join.decide(seen, fleet)
                : Reported.refused(
                        fleet,
                        "etcd",
                        "an etcd member has to be added, but " + Repairs.absence(ControlPlane.away(fleet), fleet),
                        SurvivingMembers.wayBack(fleet));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return join.bound(seen, fleet, unknown);
    }
}
