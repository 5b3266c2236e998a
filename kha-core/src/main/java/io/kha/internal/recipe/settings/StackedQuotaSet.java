package io.kha.internal.recipe.settings;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Unfinished;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.recipe.etcd.FullEtcd;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Restarts kubeadm's etcd with the definition's quota, one member at a time. It needs no API, which a full etcd has made useless. */
public final class StackedQuotaSet extends NamedStep implements MaintenanceStep, Disruptive {
    private static final Unfinished UNFINISHED = new Unfinished("etcd-quota");

    public StackedQuotaSet() {
        super("stacked/quota", "the member of etcd has its quota");
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ETCD_RESTART);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(StackedEtcd.MANIFEST, new Read.Unit(Names.KUBELET), UNFINISHED.read());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var wanted = cluster.etcd().extraArgs().get(FullEtcd.QUOTA);
        if (wanted == null || !FullEtcd.hasStaticPod(seen)) {
            return Decision.satisfied();
        }
        var has = StaticPod.of(seen, "etcd").flags().get(FullEtcd.QUOTA);
        var reason = UNFINISHED.or(
                seen, wanted.equals(has) ? Optional.empty() : Optional.of("the member runs with another quota"));
        if (reason.isEmpty()) {
            return Decision.satisfied();
        }
        if (!FullEtcd.isQuota(wanted)) {
            return Decision.refused(
                    "etcd",
                    "the flag " + FullEtcd.QUOTA + " is not a number",
                    "give the quota in bytes, such as 4294967296");
        }
        // etcd's own list, because members that the definition lacks count for the quorum too.
        var healthy = new Op.Await(
                "all members in etcd's member list are healthy",
                EtcdHealth.of(EtcdMember.of(seen.host(), fleet).local("endpoint", "health", "--cluster")),
                Duration.ofMinutes(3),
                Duration.ofSeconds(1));
        var script = HostScript.of("etcd-quota", wanted).restarting(seen.host(), cluster);
        var restart = StaticPods.withFlag(script, seen, "etcd", FullEtcd.QUOTA, wanted)
                .detached(Duration.ofMinutes(10), ApiLists.LEASES);
        var ops = new ArrayList<>(UNFINISHED.around(List.of(restart, healthy)));
        ops.add(0, healthy);
        return Decision.change(reason.get(), ops);
    }
}
