package io.kha.internal.recipe.node;

import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts the kubelet on nodes. On a new host kubeadm starts it, because there is no configuration before. */
public final class KubeletRuns extends FixedReadsStep {
    /** A kubelet with a wrong setting is active for a moment too. Unlike a script's wait for the node, this one ends with the cause. */
    public static final Op.Await STAYS_UP = Awaiting.NODE.until(
            "the kubelet keeps running",
            List.of(
                    "bash",
                    "-c",
                    "for turn in 1 2 3 4; do sleep 1; systemctl is-active kubelet || exit; done",
                    "stays-up"),
            Duration.ofMinutes(5),
            Duration.ofSeconds(1));

    public KubeletRuns() {
        super(StepId.KUBELET_RUNS, "the kubelet runs", Lists.with(Roles.reads(), new Read.Unit(Names.KUBELET)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Roles.isNode(seen)) {
            return Decision.satisfied();
        }
        var state = seen.unit(Names.KUBELET);
        return switch (state.active()) {
            case "inactive", "failed", "deactivating" -> {
                var ops = new ArrayList<>(NeededOps.unmasked(seen, Names.KUBELET));
                ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.START));
                yield Decision.change("the kubelet is " + state.active(), ops);
            }
            default -> Decision.satisfied();
        };
    }
}
