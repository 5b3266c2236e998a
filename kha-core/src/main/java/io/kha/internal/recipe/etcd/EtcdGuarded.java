package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.render.EtcdGuard;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Installs the {@link EtcdGuard}. It takes effect once etcd has had a quorum. */
public final class EtcdGuarded extends NamedStep implements MaintenanceStep {
    private static final Unfinished UNFINISHED = new Unfinished("etcd-guard");

    public EtcdGuarded() {
        super(StepId.ETCD_GUARDED, "etcd's startup check for lost data is installed");
    }

    /** The unit that starts the member. */
    private static String unit(Cluster cluster) {
        if (cluster.etcd().isStacked()) {
            return Names.KUBELET;
        }
        return Runtimes.runsEtcd(cluster) ? EtcdGuard.DOCKER : EtcdUnit.NAME;
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(
                Read.text(EtcdGuard.path(unit(scope.cluster()))),
                Read.file(EtcdGuard.path(EtcdGuard.DOCKER)),
                UNFINISHED.read());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var unit = unit(cluster);
        // A master that was reset has no member until kubeadm has joined it again, for which the kubelet has to run.
        var signs = cluster.etcd().isStacked()
                ? List.of(Notes.ETCD_FORMED, StackedEtcd.MANIFEST.path())
                : List.of(Notes.ETCD_FORMED);
        var ops = new ArrayList<>(NeededOps.text(seen, EtcdGuard.path(unit), EtcdGuard.text(unit, cluster, signs)));
        if (!unit.equals(EtcdGuard.DOCKER)) {
            ops.addAll(NeededOps.removed(seen, EtcdGuard.path(EtcdGuard.DOCKER)));
        }
        var reason = UNFINISHED.or(
                seen,
                ops.isEmpty()
                        ? Optional.empty()
                        : Optional.of("nothing yet stops etcd from starting with an empty data directory"));
        ops.add(new Op.Unit(unit, Op.Unit.Action.RELOAD));
        return reason.map(why -> Decision.change(why, UNFINISHED.around(ops))).orElseGet(Decision::satisfied);
    }
}
