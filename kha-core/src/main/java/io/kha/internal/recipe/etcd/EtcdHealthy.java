package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Waits until a member takes part in a quorum, then writes the marker file that says that etcd exists. */
public final class EtcdHealthy extends NamedStep {
    public EtcdHealthy() {
        super(StepId.ETCD_HEALTHY, "etcd has a quorum");
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(
                EtcdMember.of(scope).healthRead(), EtcdMember.of(scope).statusRead(), Read.file(Notes.ETCD_FORMED));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        if (EtcdHealth.corrupt(seen.get(member.healthRead()))) {
            return Decision.refused(
                    seen.host().name(),
                    "etcd's members have different data (alarm CORRUPT), so etcd accepts no writes",
                    "verify the cluster. The result names the damaged member and says how to replace it");
        }
        var ops = new ArrayList<Op>();
        var reason = "the member is healthy, but its marker file " + Notes.ETCD_FORMED + " is missing";
        if (!member.healthy(seen)) {
            ops.add(member.awaitHealthy());
            reason = "the member is not healthy yet";
        }
        if (!seen.file(Notes.ETCD_FORMED).exists()) {
            ops.add(NeededOps.written(Notes.ETCD_FORMED, "0644", Content.of("")));
        }
        return Decision.of(reason, ops);
    }
}
