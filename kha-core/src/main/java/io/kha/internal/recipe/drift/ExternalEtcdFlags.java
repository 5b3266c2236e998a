package io.kha.internal.recipe.drift;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.PlannedStep;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.base.Disruptive;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Outage;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.state.MemberFlag;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the dangerous flags of an external etcd. {@link HarmfulFlags} has the stacked one. */
final class ExternalEtcdFlags implements Comparison {
    private static boolean isMember(Host host, Cluster cluster) {
        return !cluster.etcd().isStacked() && cluster.etcdMembers().contains(host);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return isMember(scope.host(), scope.cluster()) ? MemberFlag.reads(scope.cluster()) : List.of();
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        return (isMember(seen.host(), fleet.cluster()) ? MemberFlag.all(seen, fleet.cluster()) : List.<MemberFlag>of())
                .stream()
                        .filter(MemberFlag::isDangerous)
                        .map(it -> new Drift(
                                it.source(),
                                Drift.Kind.BROKEN,
                                "has " + it.name() + ", so " + it.judgement().why(),
                                remedy(it, seen.host())))
                        .toList();
    }

    /** A container is stopped and not removed, because its labels tell which image the data needs. */
    private static Remedies remedy(MemberFlag flag, Host host) {
        return flag.source().equals(MemberFlag.CONTAINER)
                ? Remedies.of(
                        "run ",
                        Remedies.command(host, "docker stop " + EtcdContainer.NAME),
                        " on the host, then ",
                        Remedy.APPLY.as("apply a plan without other changes, which recreates the container"))
                : Remedies.manual("take it out of the file, and run ")
                        .on(host)
                        .and(Remedies.command(host, "systemctl daemon-reload"), " on the host");
    }

    /** Refuses to add a member, or to start one that has such a flag, unless the plan first replaces its file or container. */
    static List<Diagnostic> refusals(Reviewer.Draft plan) {
        var fleet = plan.fleet().advisory();
        var all = new ArrayList<Diagnostic>();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            Predicate<PlannedStep> own = step -> step.host().equals(host.name());
            Predicate<PlannedStep> risky =
                    step -> StepId.ETCD_JOINED.is(step) || (own.test(step) && starts(step, host, plan));
            if (isMember(host, fleet.cluster()) && plan.steps().stream().anyMatch(risky)) {
                Known.asked(() -> new ExternalEtcdFlags().drift(fleet.seen(host), fleet)).orElse(List.of()).stream()
                        .filter(it -> plan.steps().stream()
                                .takeWhile(step -> !own.test(step)
                                        || !replaces(it.path(), plan.ops().apply(step)))
                                .anyMatch(risky))
                        .forEach(it -> all.add(Reported.error(fleet, host.name(), it.sentence(), it.remedy())));
            }
        }
        return all;
    }

    private static boolean starts(PlannedStep step, Host member, Reviewer.Draft plan) {
        var cluster = plan.fleet().cluster();
        var ops = plan.ops().apply(step);
        var unit = Runtimes.runsEtcd(cluster) ? Runtimes.unit(cluster.runtime()) : EtcdUnit.NAME;
        return Stream.of(Op.Unit.Action.RESTART, Op.Unit.Action.RESTART_NO_WAIT)
                        .anyMatch(action -> ops.contains(new Op.Unit(unit, action)))
                || HostScript.subjects("restart-running", ops).contains(unit)
                || plan.recipe().placements().stream()
                        .anyMatch(it -> it.step().id().equals(step.id())
                                && it.step() instanceof Disruptive disruptive
                                && disruptive.outages(member, cluster, ops).contains(Outage.ETCD_RESTART));
    }

    private static boolean replaces(String source, List<Op> ops) {
        return source.equals(MemberFlag.CONTAINER)
                ? ops.containsAll(NeededOps.containerRemoved(EtcdContainer.NAME))
                        || Lists.only(Op.RunContainer.class, ops).stream()
                                .anyMatch(it -> it.spec().name().equals(EtcdContainer.NAME))
                : Lists.only(Op.WriteFile.class, ops).stream()
                        .anyMatch(it -> it.path().equals(source));
    }
}
