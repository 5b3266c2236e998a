package io.kha.internal.recipe.etcdmember;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;

/** Puts another etcd beside a member's program, where {@link EtcdProgram} can ask it for its version. */
public final class NextEtcdSent extends FixedReadsStep {
    static final String PATH = EtcdProgram.path("etcd", true) + ".new";

    public NextEtcdSent() {
        super(
                StepId.ETCD_NEXT_PROGRAM,
                "the new etcd binary is uploaded for checking",
                scope -> new EtcdProgram().reads(scope));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var next = Machine.files(seen, fleet.inventory()).programs().get("etcd");
        return next == null || !EtcdProgram.replacesEtcd(seen, fleet)
                ? Decision.satisfied()
                : Decision.of("the member runs a different etcd binary", NeededOps.file(seen, PATH, "0755", next));
    }
}
