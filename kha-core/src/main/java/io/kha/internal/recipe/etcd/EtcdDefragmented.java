package io.kha.internal.recipe.etcd;

import io.kha.Wording;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;

/**
 * Under the alarm NOSPACE, drops etcd's history and shrinks the database of each member that has no room, one at a time. The size of the
 * database says what is left to do, so an interrupted run leaves no marker.
 */
public final class EtcdDefragmented extends FixedReadsStep implements MaintenanceStep {
    public EtcdDefragmented() {
        super(StepId.ETCD_DEFRAGMENTED, "the etcd database has room within its quota", FullEtcd::reads);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var host = seen.host();
        if (fleet.cluster().etcd().isStacked()
                && FullEtcd.learns(host, fleet)
                && FullEtcd.isFull(fleet)
                && FullEtcd.status(host, fleet).size() > FullEtcd.limit(FullEtcd.quota(seen, fleet.cluster()))) {
            return Reported.refused(
                    fleet,
                    host.name(),
                    "etcd is full, and this member cannot be defragmented, because its join never finished",
                    Remedies.of("move the host to ", Remedy.LEAVING.on(host.name()), ", and add it again afterwards")
                            .or("or set a larger " + FullEtcd.QUOTA + " in etcd's extraArgs"));
        }
        if (!FullEtcd.needsRoom(host, fleet)) {
            return Decision.satisfied();
        }
        var cluster = fleet.cluster();
        var quota = FullEtcd.quota(seen, cluster);
        var healthy = Etcdctl.of(cluster, fleet.inventory()).awaitHealthy(FullEtcd.members(fleet));
        // In one form, because a saved plan holds for every caller.
        var setting = Remedy.ETCD_FLAG
                .mention(cluster.etcd().isStacked() ? "stacked" : "external", FullEtcd.QUOTA, "BYTES")
                .text(Wording.JAVA);
        return Decision.change(
                "etcd has reached its quota (alarm NOSPACE), and accepts no writes",
                healthy,
                FullEtcd.script(
                        host,
                        fleet,
                        "drop the earlier revisions of all keys, and defragment the database",
                        cluster.etcd().dataDir(),
                        String.valueOf(quota),
                        String.valueOf(FullEtcd.limit(quota)),
                        setting),
                healthy);
    }
}
