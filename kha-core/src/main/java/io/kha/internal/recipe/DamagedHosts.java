package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.step.Fleet;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Names the hosts that answer but do not work, and postpones the drains and restarts that would wait for them in vain. */
record DamagedHosts(Draft plan, Fleet fleet, List<Availability.Disruption> disruptions) {
    static List<Problem> review(Draft plan) {
        var it = new DamagedHosts(plan, plan.fleet(), Availability.of(plan));
        var problems = new ArrayList<Problem>();
        for (var host : it.fleet.answering(it.fleet.cluster().hosts())) {
            DiskFault.of(it.fleet.seen(host), it.fleet.cluster()).forEach(disk -> problems.add(it.ofDisk(host, disk)));
        }
        for (var member : it.fleet.answering(it.fleet.cluster().etcdMembers())) {
            if (Known.orElse(() -> it.commitsNothing(member), false) && !it.restartsFirst(member)) {
                var help = Help.manual("check the member's log, its disk and its network");
                it.postpone(member, "the etcd member runs, but commits nothing", it.wayOut(member, help), true);
            }
        }
        return problems;
    }

    private Problem ofDisk(Host host, DiskFault disk) {
        var help = wayOut(host, disk.help());
        postpone(host, disk.what(), help, disk.stopsEtcd());
        // Each apply locks the masters, and that is a write.
        boolean hangs = disk.hangs()
                && plan.steps().stream()
                        .anyMatch(step -> isCentral(host) || step.host().equals(host.name()));
        return hangs
                ? Reported.error(fleet, host.name(), disk.what(), help)
                : Reported.warning(fleet, host.name(), disk.what(), help);
    }

    private Help wayOut(Host host, Help repair) {
        boolean spare = !isCentral(host) || fleet.cluster().masters().size() > 2;
        var out = Help.of("or list the host in ", Remedy.OUT_FOR_REPAIR.on(host), " for now");
        return repair.on(host).or(out.when(spare));
    }

    private boolean commitsNothing(Host host) {
        var member = EtcdMember.of(host, fleet);
        var seen = fleet.seen(host);
        return !member.mayServe(seen)
                && seen.file(Notes.ETCD_FORMED).exists()
                && seen.get(member.statusRead()).ok()
                && !EtcdMember.healthyAmong(fleet.cluster().etcdMembers(), fleet)
                        .isEmpty()
                && disruptions.stream().anyMatch(it -> it.outage() == Outage.ETCD_RESTART);
    }

    /** That restart may revert the setting from which the member suffers. */
    private boolean restartsFirst(Host member) {
        return disruptions.stream()
                .filter(it -> it.outage() == Outage.ETCD_RESTART)
                .limit(1)
                .anyMatch(it -> it.host().equals(member));
    }

    private void postpone(Host host, String fault, Help help, boolean stopsEtcd) {
        // Restores, rotations and resets cannot leave a step out.
        if (Trait.ENDS_RESTORE.isIn(plan.recipe())
                || !(Trait.JUDGES_HOSTS.isIn(plan.recipe()) || RenewalRecipe.is(plan.recipe()))) {
            return;
        }
        // A renewal skips only the damaged host, unless the restart of another member would wait for it.
        var restarts = disruptions.stream()
                .filter(it -> !RenewalRecipe.is(plan.recipe()) || (stopsEtcd && it.outage() == Outage.ETCD_RESTART))
                .filter(it -> it.host().equals(host) || (stopsEtcd && isCentral(it.host())))
                .map(Availability.Disruption::step);
        var waits = plan.steps().stream()
                .filter(step -> stopsEtcd
                        && (step.host().equals(host.name()) || step.host().equals(Fleet.API.name())))
                .filter(step -> plan.ops().apply(step).stream().noneMatch(Op::changes))
                .map(PlannedStep::id);
        var members = plan.steps().stream()
                .filter(step -> stopsEtcd && needsAllMembers(step))
                .map(PlannedStep::id);
        Stream.concat(Stream.concat(members, restarts), waits)
                .forEach(step -> plan.postpone(step, "on " + host + " " + fault, help));
    }

    /** No member is added beside one that is down, and the restart of a member's runtime waits for the others. */
    private boolean needsAllMembers(PlannedStep step) {
        return Trait.CHANGES_MEMBERS.isOf(step.id())
                || (StepId.RUNTIME_ACCESS_CHANGED.is(step)
                        && plan.ops().apply(step).stream().anyMatch(Op.Await.class::isInstance));
    }

    private boolean isCentral(Host host) {
        return Where.mastersAndEtcd(fleet.cluster()).contains(host);
    }
}
