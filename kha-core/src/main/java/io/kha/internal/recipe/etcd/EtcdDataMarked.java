package io.kha.internal.recipe.etcd;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.ClusterIdentity;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.StepWithId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;

/** Writes the cluster's identity into the data of a member that has had a quorum. */
public record EtcdDataMarked(StepId stepId) implements StepWithId, MaintenanceStep {

    @Override
    public String title() {
        return "the etcd data is marked with the cluster's identity";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return EtcdData.reads(scope.cluster());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var file = EtcdData.identity(fleet.cluster());
        if (!seen.file(Notes.ETCD_FORMED).exists()
                || !Settled.get(seen, ClusterIdentity.FILE)
                        .map(FileState::exists)
                        .orElse(true)
                || seen.text(Notes.ETCD_FORMED).equals(EtcdData.MARKED)
                        && seen.get(file).exists()) {
            return Decision.satisfied();
        }
        var identity = new Cells.Cell<>(
                "identity@" + seen.host(), "the cluster's identity", _ -> seen.text(ClusterIdentity.FILE.path()));
        return Decision.change(
                "the etcd data is not marked yet",
                // Without the disk, the write would make a folder that looks like data.
                EtcdMember.of(seen.host(), fleet).awaitHealthy(),
                NeededOps.written(file.path(), "0600", fleet.cells().content(identity, Content::of)),
                // With the mark alone, every later plan would refuse the member's own data.
                new Op.Await(
                        "etcd's data is marked with the cluster's identity",
                        List.of("test", "-f", file.path()),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(1)),
                NeededOps.written(Notes.ETCD_FORMED, "0644", Content.of(EtcdData.MARKED)));
    }
}
