package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.adoption.StaticPod;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.MemberFlag;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds the flags with which no etcd member may start, whether it is stacked or external. */
final class DangerousFlags implements Comparison {
    @Override
    public List<Read<?>> reads(Scope scope) {
        return scope.cluster().etcdMembers().contains(scope.host()) ? MemberFlag.reads(scope.cluster()) : List.of();
    }

    static List<MemberFlag> on(Seen seen, Cluster cluster) {
        return cluster.etcdMembers().contains(seen.host())
                ? MemberFlag.all(seen, cluster).filter(MemberFlag::isDangerous).toList()
                : List.of();
    }

    /** The name that an {@link Edit} of the flag has too. */
    static String name(MemberFlag flag) {
        return (flag.isVariable() ? StaticPod.VARIABLE : "") + flag.name();
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        return on(seen, fleet.cluster()).stream()
                .map(it -> new Drift(
                        it.source(),
                        Drift.Kind.BROKEN,
                        "has " + name(it) + ", so " + it.judgement().why(),
                        remedy(it, seen, fleet)))
                .toList();
    }

    /** A container is stopped and not removed, because its labels tell which image the data needs. */
    private static Remedies remedy(MemberFlag flag, Seen seen, Fleet fleet) {
        if (fleet.cluster().etcd().isStacked()) {
            return new PutBack(flag.source(), seen, fleet).remedies("take " + name(flag) + " out of the file");
        }
        return flag.source().equals(MemberFlag.CONTAINER)
                ? Remedies.of(
                        "run ",
                        Remedies.command(seen.host(), "docker stop " + EtcdContainer.NAME),
                        " on the host, then ",
                        Remedy.APPLY.as("apply a plan without other changes, which recreates the container"))
                : Remedies.manual("take it out of the file, and run ")
                        .on(seen.host())
                        .and(Remedies.command(seen.host(), "systemctl daemon-reload"), " on the host");
    }

    /** Refuses a plan that adds a member, starts one with such a flag, or keeps it through a restore. Others that keep it get a warning. */
    static List<Diagnostic> review(Reviewer.Draft plan) {
        var fleet = plan.fleet().advisory();
        boolean restores = Trait.ENDS_RESTORE.isIn(plan.recipe());
        var all = new ArrayList<Diagnostic>();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            Predicate<PlannedStep> own = step -> step.host().equals(host.name());
            Predicate<PlannedStep> risky = step -> adds(step, fleet) || (own.test(step) && starts(step, host, plan));
            Supplier<List<Drift>> drift = () -> new DangerousFlags().drift(fleet.seen(host), fleet);
            // A mere warning is not worth another round trip.
            boolean asks = restores || plan.steps().stream().anyMatch(risky);
            for (var it : asks ? Known.asked(drift).orElse(List.of()) : Known.orElse(drift, List.<Drift>of())) {
                var withFlag = plan.steps().stream()
                        .takeWhile(step -> !own.test(step)
                                || !replaces(it.path(), plan.ops().apply(step)))
                        .toList();
                boolean stays =
                        !withFlag.isEmpty() && withFlag.size() == plan.steps().size();
                if (restores ? stays : withFlag.stream().anyMatch(risky)) {
                    all.add(Reported.error(fleet, host.name(), it.sentence(), it.remedy()));
                } else if (stays) {
                    all.add(Reported.warning(fleet, host.name(), it.sentence(), it.remedy()));
                }
            }
        }
        return all;
    }

    private static boolean adds(PlannedStep step, Fleet fleet) {
        return StepId.ETCD_JOINED.is(step)
                || (StepId.KUBEADM_JOIN_STACKED.is(step)
                        && !Known.orElse(
                                () -> Roles.isMaster(fleet.seen(fleet.cluster().host(step.host()))), false));
    }

    /** Docker's containers restart with it, and containerd's do not. A stopped kubelet has yet to see an edit of the manifest. */
    private static boolean starts(PlannedStep step, Host member, Reviewer.Draft plan) {
        var cluster = plan.fleet().cluster();
        var ops = plan.ops().apply(step);
        boolean stacked = cluster.etcd().isStacked();
        boolean inDocker = cluster.runtime().engine() == Engine.DOCKER && (stacked || Runtimes.runsEtcd(cluster));
        return DriftReview.restarts("etcd", ops)
                || (inDocker && DriftReview.restarts("docker", ops))
                || (stacked && ops.contains(new Op.Unit(Names.KUBELET, Op.Unit.Action.START)))
                || plan.recipe().placements().stream()
                        .anyMatch(it -> it.step().id().equals(step.id())
                                && it.step() instanceof Disruptive disruptive
                                && disruptive.outages(member, cluster, ops).contains(Outage.ETCD_RESTART));
    }

    /** A manifest that kubeadm writes anew does not count: if the member fails with it, the former one is started again. */
    private static boolean replaces(String source, List<Op> ops) {
        return source.equals(MemberFlag.CONTAINER)
                ? ops.containsAll(NeededOps.containerRemoved(EtcdContainer.NAME))
                        || Lists.only(Op.RunContainer.class, ops).stream()
                                .anyMatch(it -> it.spec().name().equals(EtcdContainer.NAME))
                : ops.contains(new Op.Remove(source))
                        || (source.equals(StackedEtcd.MANIFEST.path())
                                && !HostScript.subjects("rebuild", ops).isEmpty())
                        || Lists.only(Op.WriteFile.class, ops).stream()
                                .anyMatch(it -> it.path().equals(source));
    }
}
