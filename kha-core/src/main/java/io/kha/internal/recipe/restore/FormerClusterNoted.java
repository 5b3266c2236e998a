package io.kha.internal.recipe.restore;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Writes {@link FormerCluster} on the members, before a restore stops anything. */
final class FormerClusterNoted extends NamedStep {
    private final Restore restore;

    FormerClusterNoted(Restore restore) {
        super(StepId.RESTORE_NOTED, "the current state is recorded for undoing the restore");
        this.restore = restore;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                Restore.reads(scope.cluster()),
                List.of(EtcdMember.of(scope).membersRead()),
                EtcdData.reads(scope.cluster()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var progress = new RestoreProgress(fleet);
        // After an interrupted restore, the way back still leads to the data from before that one.
        if (progress.isStopped()
                || progress.isCommitted(restore.id())
                || progress.members().stream().anyMatch(member -> restore.reached(Restore.Stage.STOPPED, member))) {
            return Decision.satisfied();
        }
        return Decision.of("the restore may have to be undone", ops(FormerCluster.before(restore, fleet), seen, fleet));
    }

    static List<Op> ops(FormerCluster former, Seen seen, Fleet fleet) {
        var text = former.text();
        var ops = new ArrayList<Op>();
        // What an etcd has made anew in an emptied folder is nothing to go back to.
        if (EtcdData.exists(seen, fleet.cluster())
                && EtcdData.trouble(seen, fleet).isEmpty()) {
            ops.addAll(NeededOps.file(
                    seen, FormerCluster.copy("member", fleet.cluster()).path(), "0600", Content.of(text)));
        }
        ops.addAll(NeededOps.file(seen, FormerCluster.READ.path(), "0600", Content.of(text)));
        return ops;
    }
}
