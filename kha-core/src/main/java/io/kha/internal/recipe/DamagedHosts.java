package io.kha.internal.recipe;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.certificates.KubeadmRenewed;
import io.kha.internal.recipe.certificates.StaleProcesses;
import io.kha.internal.recipe.drift.FilesFirst;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.renewal.RenewalRecipe;
import io.kha.internal.recipe.rotation.RotationAllowed;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Declaration;
import io.kha.internal.step.Deferred;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.InRestore;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the hosts that answer but do not work. Work that needs them is postponed, or else the plan is refused. */
record DamagedHosts(Draft plan, Fleet fleet, List<Availability.Disruption> disruptions) {
    static List<Diagnostic> review(Draft plan) {
        var it = new DamagedHosts(plan, plan.fleet(), Availability.of(plan));
        var problems = new ArrayList<Diagnostic>();
        for (var host : it.fleet.answering(it.fleet.cluster().hosts())) {
            DiskFault.of(it.fleet.seen(host), it.fleet.cluster())
                    .forEach(disk -> problems.addAll(it.ofDisk(host, disk)));
        }
        for (var member : it.fleet.answering(it.fleet.cluster().etcdMembers())) {
            if (Known.orElse(() -> it.commitsNothing(member), false) && !it.restartsFirst(member)) {
                var remedy = Remedies.manual("check the member's log, its disk and its network");
                var what = "on " + member + " the etcd member runs, but commits nothing";
                it.postpone(member, plan.skipped(what, it.wayOut(member, remedy)), true);
            }
        }
        KubeadmRenewed.masters(it.fleet.cluster())
                .forEach(master -> it.ofBrokenMaster(master).ifPresent(problems::add));
        return problems;
    }

    /** A renewal goes around a master whose apiserver would not come back, or else the other masters would wait for it and expire. */
    private Optional<Diagnostic> ofBrokenMaster(Host master) {
        var renewal = StepId.KUBEADM_RENEWED;
        var left = Deferred.on(renewal.id(), master);
        boolean due = plan.steps().stream().anyMatch(renewal::is) || fleet.postpones(left);
        if (!due
                || !canPostpone()
                || !fleet.answers(master)
                || !Known.asked(() -> staysDown(master)).orElse(false)) {
            return Optional.empty();
        }
        plan.requests().left().add(left);
        var fault = stoppedUnit(master);
        var remedy = fault.map(it -> it.byHand(master))
                .orElse(Remedies.manual("fix the cause that a verification reports for " + master)
                        .on(master));
        return Optional.of(plan.skipped(
                "the certificates of " + master + " are not renewed",
                remedy.and(", then ", Remedy.RENEW.run()),
                fault.map(StartFault::what).orElse("its apiserver is not ready")));
    }

    private Optional<StartFault> stoppedUnit(Host master) {
        return Known.orEmpty(() -> StartFault.ofNode(fleet.advisory().seen(master), fleet.cluster()));
    }

    /** Other work on the master may repair it, and so may the renewal if it was interrupted, or if a process has old certificates. */
    private boolean staysDown(Host master) {
        var seen = fleet.advisory().seen(master);
        var masters = Apiservers.existing(fleet);
        if (!masters.contains(master) || DiskFault.isOn(master, fleet) || FilesFirst.FOR_RENEWAL.stops(master, fleet)) {
            return false; // these have problems of their own
        }
        boolean repairs = plan.steps().stream().anyMatch(step -> isOn(step, master) && !Trait.RENEWS.isOf(step.id()));
        boolean restarts = seen.get(KubeadmRenewed.UNFINISHED.read()).exists()
                || Known.orEmpty(() -> StaleProcesses.of(seen).what()).isPresent();
        return !repairs
                && (stoppedUnit(master).isPresent() || (!restarts && !Apiservers.runs(master, fleet)))
                && masters.stream().anyMatch(other -> !other.equals(master) && Apiservers.runs(other, fleet));
    }

    private List<Diagnostic> ofDisk(Host host, DiskFault disk) {
        var remedy = wayOut(host, disk.remedies());
        var details = disk.details().toArray(String[]::new);
        var cause = disk.headline() + " on " + host;
        postpone(host, plan.skipped(cause, remedy, details), disk.stopsEtcd());
        var error =
                remedy.error(ErrorCode.HOST_UNFIT, fleet.cluster().wording(), host.name(), disk.headline(), details);
        var problem = stopsPlan(host, disk) ? error : error.as(Diagnostic.Severity.WARNING, host.name());
        return skipRenewal(host)
                ? List.of(
                        problem, plan.skipped("the certificates of " + host + " are not renewed", remedy, disk.what()))
                : List.of(problem);
    }

    /** Whether the work that is not postponed would hang, or stop halfway. */
    private boolean stopsPlan(Host host, DiskFault disk) {
        // Each apply locks the masters, and that is a write.
        boolean writes = plan.steps().stream().anyMatch(step -> isCentral(host) || isOn(step, host));
        if (writes && (disk.hangs() || rotates())) {
            return true;
        }
        return disk.stopsEtcd()
                && (!canPostpone() || lacksApi() || plan.steps().stream().anyMatch(step -> waitsFor(step, host)));
    }

    /** Only a renewal can do without. */
    private boolean lacksApi() {
        var members = fleet.cluster().etcdMembers();
        return !RenewalRecipe.is(plan.recipe())
                && (Availability.apiservers(fleet).isEmpty()
                        || Known.orElse(
                                () -> EtcdMember.healthyAmong(members, fleet).isEmpty(), false));
    }

    /** Leaves the renewal out on this host alone, and tells whether one is due there. */
    private boolean skipRenewal(Host host) {
        plan.steps().stream()
                .filter(step -> isOn(step, host) && renews(step.id()) && canPostpone())
                .forEach(step -> plan.requests().left().add(Deferred.on(step.id(), host)));
        return plan.recipe().placements().stream()
                .map(it -> it.step().id())
                .anyMatch(step -> fleet.postpones(Deferred.on(step, host)) && renews(step));
    }

    private boolean renews(String step) {
        return Trait.RENEWS.isOf(step) || RenewalRecipe.is(plan.recipe());
    }

    private boolean rotates() {
        return plan.recipe().placements().stream().anyMatch(it -> it.step() instanceof RotationAllowed);
    }

    /** Restores and rotations cannot leave a step out. */
    private boolean canPostpone() {
        return !Trait.ENDS_RESTORE.isIn(plan.recipe()) && !rotates();
    }

    private Remedies wayOut(Host host, Remedies repair) {
        boolean spare =
                canPostpone() && (!isCentral(host) || fleet.cluster().masters().size() > 2);
        var out = Remedies.of("or list the host in ", Remedy.OUT_FOR_REPAIR.on(host), " for now");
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

    private void postpone(Host host, Diagnostic cause, boolean stopsEtcd) {
        if (!canPostpone()) {
            return;
        }
        // An apply renews the other masters if the API stays available. A renewal alone announces the outage instead.
        var restarts = disruptions.stream()
                .filter(it -> !renews(it.step()) || (it.stopsApi() && !RenewalRecipe.is(plan.recipe())))
                .filter(it -> it.host().equals(host) || (stopsEtcd && isCentral(it.host())))
                .map(Availability.Disruption::step);
        var waits = plan.steps().stream()
                .filter(step -> stopsEtcd && waitsForRepair(step, host))
                .map(PlannedStep::id);
        Stream.concat(restarts, waits)
                .forEach(step -> plan.requests().postponed().putIfAbsent(step, cause));
    }

    /** Joins and repairs go ahead of postponed work, so what the cluster cannot run without must not be among it. */
    private boolean waitsForRepair(PlannedStep step, Host member) {
        boolean vital = Declaration.of(step.id()).restore() == InRestore.NEEDED && !renews(step.id());
        boolean onlyWaits = plan.ops().apply(step).stream().noneMatch(Op::changes);
        return Trait.CHANGES_MEMBERS.isOf(step.id())
                || (onlyWaits && (isOn(step, member) || isOn(step, Fleet.API)))
                || (isOn(step, member) && Trait.PREPARES_JOINS.isOf(step.id()))
                || (!vital && waitsFor(step, member));
    }

    /** Whether a step waits for this member, for all members, or for the apiserver that has only this member. */
    private boolean waitsFor(PlannedStep step, Host member) {
        var cluster = fleet.cluster();
        var ops = plan.ops().apply(step);
        var ofOthers = cluster.etcdMembers().stream()
                .filter(other -> !other.equals(member))
                .map(other -> EtcdMember.of(other, fleet).awaitHealthy())
                .toList();
        return (cluster.etcd().isStacked() && ops.contains(Apiservers.awaitReady(member, cluster)))
                || ops.stream()
                        .filter(op -> isOn(step, member) || (op instanceof Op.Await && !ofOthers.contains(op)))
                        .anyMatch(op -> Awaiting.of(op).programs(cluster).contains("etcd"));
    }

    private static boolean isOn(PlannedStep step, Host host) {
        return step.host().equals(host.name());
    }

    private boolean isCentral(Host host) {
        return Where.mastersAndEtcd(fleet.cluster()).contains(host);
    }
}
