package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.ResetScope;
import io.kha.internal.step.MaintenanceStep;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Refuses to work on a cluster whose members lack their data, have another cluster's, or belong to different etcds.
 *
 * @param restoring whether the data is about to be replaced, so that it may be missing
 */
public record EtcdDataChecked(boolean restoring) implements MaintenanceStep {
    public static final String ID = "etcd/data";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public String title() {
        return "the member has the cluster's data";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(EtcdData.reads(scope.cluster()));
        if (!restoring) {
            reads.addAll(EtcdUndivided.readsOf(EtcdMember.of(scope)));
        }
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var trouble = restoring
                ? EtcdData.foreign(seen, fleet.cluster()).or(() -> unmounted(seen, fleet.cluster()))
                : EtcdData.trouble(seen, fleet).or(() -> EtcdUndivided.refusal(fleet));
        return trouble.isPresent() && (restoring || Ownership.isOurs(seen.host(), fleet))
                ? trouble.get()
                : Decision.satisfied();
    }

    /** The restored data would lie under the mount point, and the next boot would bring the old data back. */
    private static Optional<Decision.Refused> unmounted(Seen seen, Cluster cluster) {
        if (!seen.file(Notes.ETCD_FORMED).exists() || EtcdData.exists(seen, cluster)) {
            return Optional.empty();
        }
        return ResetScope.of(seen, cluster)
                .unmounted()
                .map(
                        points -> new Decision.Refused(
                                seen.host().name(),
                                "the disk that /etc/fstab has for " + points
                                        + " is not mounted, so etcd's data may still be on it",
                                "mount it, which may be all that the cluster needs; if the disk is lost, remove its line from /etc/fstab"));
    }
}
