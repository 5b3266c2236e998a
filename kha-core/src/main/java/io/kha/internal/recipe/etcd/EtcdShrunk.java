package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.FreeSpace;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Defragments the members whose database is mostly unused: one at a time, the leader last (etcd#15477). The first member's host does it
 * for all, so that the order can follow a leader that has changed since the plan. It is never urgent, so it does nothing where it would be
 * a risk, and holds up no plan that repairs the cluster.
 */
public final class EtcdShrunk extends NamedStep implements MaintenanceStep, Disruptive {
    /** Less is not worth the time in which the member answers nothing. */
    private static final long LEAST_GAIN = 100L << 20;

    public EtcdShrunk() {
        super(StepId.ETCD_SHRUNK, "unused space in the etcd database is reclaimed");
    }

    private static boolean gains(EtcdStatus status) {
        return status.used() > 0 && status.size() - status.used() >= Math.max(LEAST_GAIN, status.used());
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(EtcdMember.of(scope).statusRead());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        if (!seen.host().equals(members.get(0)) || !fleet.answering(members).equals(members)) {
            return Decision.satisfied();
        }
        var told = Settled.unlessPending(() -> members.stream()
                        .map(host -> FullEtcd.status(host, fleet))
                        .toList())
                .orElse(List.of());
        return told.stream().anyMatch(EtcdShrunk::gains)
                        && told.stream().noneMatch(status -> status.member().isEmpty())
                ? shrink(seen, fleet)
                : Decision.satisfied();
    }

    private static Read.Command status(Host member, Etcdctl etcdctl) {
        var url = Etcdctl.url(member.address(), etcdctl.cluster());
        return Read.passing(
                etcdctl.command(url, "endpoint", "status", "-w", "json").toArray(String[]::new));
    }

    /** Asks all members again from this host, because only its answers are read anew after its operations. */
    private static Decision shrink(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        var healthy = EtcdHealth.of(EtcdMember.of(seen.host(), fleet).local("endpoint", "health", "--cluster"));
        var told = new LinkedHashMap<Host, EtcdStatus>();
        for (var member : cluster.etcdMembers()) {
            told.put(member, EtcdStatus.of(seen.get(status(member, etcdctl))));
        }
        if (!seen.get(Read.passing(healthy.toArray(String[]::new))).ok()
                || told.values().stream().anyMatch(status -> !status.corrupt().isEmpty())) {
            return Decision.satisfied();
        }
        var space = new FreeSpace(cluster.etcd().dataDir());
        var due = told.entrySet().stream()
                .filter(each -> gains(each.getValue()))
                // etcd writes a copy of the data, and may end if that fails.
                .filter(each -> space.mib(fleet.seen(each.getKey()))
                        >= FreeSpace.neededMib(each.getValue().used()))
                .sorted(Comparator.comparing(
                        each -> each.getValue().leader().equals(each.getValue().member())))
                .toList();
        if (due.isEmpty()) {
            return Decision.satisfied();
        }
        var wait = new Op.Await(
                "all etcd members are healthy",
                Awaiting.ETCD.by(healthy),
                Duration.ofMinutes(3),
                Duration.ofSeconds(1));
        var ops = new ArrayList<Op>(List.of(wait));
        for (var each : due) {
            var url = Etcdctl.url(each.getKey().address(), cluster);
            ops.add(HostScript.of("etcd-defragment", each.getKey().name())
                    .defining("etcdctl", etcdctl.command(url))
                    .attached(Duration.ofMinutes(21), Map.of(status(each.getKey(), etcdctl), Op.Unsettled.UNSETTLED)));
            ops.add(wait);
        }
        return Decision.change(
                due.stream()
                        .map(each -> each.getKey() + " uses " + (each.getValue().used() >> 20) + " of "
                                + (each.getValue().size() >> 20) + " MiB")
                        .collect(Collectors.joining(", ", "etcd's database is fragmented: ", "")),
                ops);
    }

    @Override
    public Set<Outage> outages(Host host, Cluster cluster, List<Op> ops) {
        return Set.of(Outage.ETCD_DEFRAGMENTED);
    }
}
