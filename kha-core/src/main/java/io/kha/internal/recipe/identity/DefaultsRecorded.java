package io.kha.internal.recipe.identity;

import io.kha.internal.model.BuiltWith;
import io.kha.internal.model.ClusterParts;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.render.KubeRouter;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Writes which defaults a cluster was built with on each master. It comes before the first key, from which on a cluster counts as existing. */
public final class DefaultsRecorded extends FixedReadsStep {
    private final boolean restoring;

    /** @param restoring whether bare masters get a backup's cluster, and not a new one */
    public DefaultsRecorded(boolean restoring) {
        super(
                StepId.CLUSTER_DEFAULTS,
                "the master records the defaults that the cluster was built with",
                Lists.with(Ownership.READS, Read.text(BuiltWith.PATH)));
        this.restoring = restoring;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var built = ClusterParts.builtWith(fleet.cluster());
        // A first build without the controller records none, or a later bundle or upgrade would drop traffic unasked.
        if (!restoring
                && fleet.cluster().network().enforcePolicies().isEmpty()
                && !KubeRouter.isWanted(fleet)
                && new Ownership(fleet).masters().isEmpty()) {
            built = built.without(SafeDefault.NETWORK_POLICIES.stored());
        }
        return Decision.of(
                "the record is missing",
                built.defaults().isEmpty() ? List.of() : NeededOps.text(seen, BuiltWith.PATH, built.text() + "\n"));
    }
}
