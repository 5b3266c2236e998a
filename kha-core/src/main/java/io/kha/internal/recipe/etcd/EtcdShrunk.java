package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Settled;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.recipe.etcdmember.FreeSpace;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.step.Decision;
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
import java.util.stream.Stream;

/**
 * Defragments the members whose database is mostly unused: one at a time, the leader last (etcd#15477). The first member's host does it
 * for all, so that the order can follow a leader that has changed since the plan. It is never urgent, so it is postponed where it would be
 * a risk, and holds up no plan that repairs the cluster.
 */
public final class EtcdShrunk extends FixedReadsStep implements MaintenanceStep, Disruptive, Reviewer {
    /** Less is not worth the time in which the member answers nothing. */
    private static final long LEAST_GAIN = 100L << 20;

    public EtcdShrunk() {
        super(
                StepId.ETCD_SHRUNK,
                "unused space in the etcd database is reclaimed",
                scope -> List.of(EtcdMember.of(scope).statusRead()));
    }

    private static boolean gains(long size, long used) {
        return used > 0 && size - used >= Math.max(LEAST_GAIN, used);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        var answering = fleet.answering(members);
        if (answering.indexOf(seen.host()) != 0) {
            return Decision.satisfied();
        }
        var now = fleet.advisory();
        var due = answering.stream()
                .filter(host -> gains(size(host, now), used(host, now)))
                .toList();
        if (due.isEmpty()) {
            return Decision.satisfied();
        }
        var away = Repairs.away(members, fleet);
        // Once the work is approved, it waits for a member that is briefly unhealthy.
        boolean approved = fleet.isApplying() && !fleet.leavesOut(id(), seen.host());
        if (away.isEmpty()
                && members.stream()
                        .allMatch(host -> FullEtcd.status(host, now).corrupt().isEmpty())
                && (approved
                        || Settled.unlessPending(() -> allHealthy(seen, fleet)).orElse(false))) {
            return shrink(seen, fleet);
        }
        if (due.stream().allMatch(host -> FullEtcd.needsRoom(host, fleet))) {
            return Decision.satisfied(); // EtcdDefragmented does it in this plan
        }
        return away.isEmpty()
                ? Reported.postponed(
                        fleet,
                        "etcd is not defragmented until all members have joined and are healthy",
                        Remedies.of("then apply ", Remedy.NEW_PLAN))
                : Repairs.postponement("defragmenting etcd needs all members", away, fleet);
    }

    @Override
    public Review review() {
        return new Review(
                Topic.REPAIR,
                plan -> plan.fleet().answering(plan.fleet().cluster().etcdMembers()).stream()
                        .filter(_ -> !Trait.ENDS_RESTORE.isIn(plan.recipe()))
                        .flatMap(host ->
                                Known.asked(() -> lackOfRoom(host, plan)).orElseGet(Stream::empty))
                        .toList());
    }

    private static Stream<Diagnostic> lackOfRoom(Host member, Draft plan) {
        var now = plan.fleet().advisory();
        var status = FullEtcd.status(member, now);
        if (!gains(status.size(), status.used()) || FullEtcd.needsRoom(member, now) || hasRoom(member, status, now)) {
            return Stream.empty();
        }
        var free = Remedies.manual("free space until " + now.cluster().etcd().dataDir() + " has "
                + FreeSpace.neededMib(status.used()) + " MiB available");
        return Stream.of(plan.skipped(
                member + " has too little disk space to defragment etcd",
                free.on(member).and(", then apply ", Remedy.NEW_PLAN)));
    }

    /** etcd writes a copy of the data, and may end if that fails. */
    private static boolean hasRoom(Host member, EtcdStatus status, Fleet fleet) {
        var space = new FreeSpace(fleet.cluster().etcd().dataDir());
        return space.mib(fleet.seen(member)) >= FreeSpace.neededMib(status.used());
    }

    /** A member that is down has about as much data as the others. */
    private static long used(Host member, Fleet fleet) {
        return Stream.concat(Stream.of(member), fleet.answering(fleet.cluster().etcdMembers()).stream())
                .mapToLong(host -> FullEtcd.status(host, fleet).used())
                .filter(used -> used > 0)
                .findFirst()
                .orElse(0);
    }

    /** For a member that is down, the size of its file. A read of the file would hash gigabytes. */
    private static long size(Host member, Fleet fleet) {
        var seen = fleet.seen(member);
        var status = FullEtcd.status(member, fleet);
        var folder = EtcdFolder.read(fleet.cluster());
        if (!status.member().isEmpty()
                || used(member, fleet) == 0
                || !seen.get(folder).exists()) {
            return status.size();
        }
        return Known.asked(() -> seen.get(Read.passing("stat", "-c", "%s", folder.path() + "/snap/db")))
                .map(answer -> answer.out().strip())
                .filter(out -> out.matches("\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    private static boolean allHealthy(Seen seen, Fleet fleet) {
        return fleet.cluster().etcdMembers().stream()
                        .noneMatch(host -> FullEtcd.status(host, fleet).member().isEmpty())
                && seen.get(Read.passing(health(seen, fleet).toArray(String[]::new)))
                        .ok();
    }

    private static List<String> health(Seen seen, Fleet fleet) {
        return EtcdHealth.of(EtcdMember.of(seen.host(), fleet).local("endpoint", "health", "--cluster"));
    }

    static Read.Command status(Host member, Etcdctl etcdctl) {
        var url = Etcdctl.url(member.address(), etcdctl.cluster());
        return Read.passing(
                etcdctl.command(url, "endpoint", "status", "-w", "json").toArray(String[]::new));
    }

    static Op defragment(Host member, Etcdctl etcdctl) {
        return HostScript.of("etcd-defragment", member.name())
                .defining("etcdctl", etcdctl.command(Etcdctl.url(member.address(), etcdctl.cluster())))
                .attached(Duration.ofMinutes(21), Map.of(status(member, etcdctl), Op.Unsettled.UNSETTLED));
    }

    /** Asks all members again from this host, because only its answers are read anew after its operations. */
    private static Decision shrink(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var etcdctl = Etcdctl.of(cluster, fleet.inventory());
        var told = new LinkedHashMap<Host, EtcdStatus>();
        for (var member : cluster.etcdMembers()) {
            told.put(member, EtcdStatus.of(seen.get(status(member, etcdctl))));
        }
        var due = told.entrySet().stream()
                .filter(each -> gains(each.getValue().size(), each.getValue().used()))
                .filter(each -> hasRoom(each.getKey(), each.getValue(), fleet))
                .sorted(Comparator.comparing(
                        each -> each.getValue().leader().equals(each.getValue().member())))
                .toList();
        if (due.isEmpty()) {
            return Decision.satisfied();
        }
        var wait = Awaiting.ETCD.until(
                "all etcd members are healthy", health(seen, fleet), Duration.ofMinutes(3), Duration.ofSeconds(1));
        var ops = new ArrayList<Op>(List.of(wait));
        for (var each : due) {
            ops.add(defragment(each.getKey(), etcdctl));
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
