package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.EtcdVersions;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Turns members that are Docker containers into units with the same data, one at a time. */
public final class EtcdMovedToUnit extends FixedReadsStep implements MaintenanceStep, Disruptive {
    public EtcdMovedToUnit() {
        super(
                StepId.ETCD_UNIT,
                "etcd runs as a systemd service",
                scope -> EtcdMember.of(scope).reads());
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ETCD_RESTART);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!EtcdContainer.isToBecomeUnit(seen, cluster, fleet.inventory())) {
            return Decision.satisfied();
        }
        var now = fleet.advisory();
        var program = EtcdProgram.path("etcd", fleet.inventory().programs().containsKey("etcd"));
        return EtcdVersions.refusal(seen, fleet, program, !EtcdProgram.installsEtcd(now.seen(seen.host()), now))
                .orElseGet(() -> move(seen, fleet));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return EtcdVersions.isAwaited(unknown) ? move(seen, fleet) : MaintenanceStep.super.bound(seen, fleet, unknown);
    }

    private static Decision move(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        var ops = new ArrayList<Op>();
        if (seen.get(EtcdContainer.READ).running()) {
            ops.addAll(member.awaitOthers(seen, fleet));
        }
        ops.addAll(NeededOps.containerRemoved(EtcdContainer.NAME));
        ops.addAll(member.start(seen));
        ops.add(member.awaitHealthy());
        return member.strangers(seen, fleet).orElse(Decision.change("the member is a Docker container", ops));
    }
}
