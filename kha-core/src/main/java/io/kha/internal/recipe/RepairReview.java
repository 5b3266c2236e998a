package io.kha.internal.recipe;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Gate;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a plan must not do while hosts are out for repair, and which of them it does not drain. */
record RepairReview(Draft plan, Fleet fleet) {
    private static final String WHERE = "outForRepair";

    static List<Diagnostic> problems(Draft plan) {
        if (plan.fleet().cluster().outForRepair().isEmpty() || !Trait.JUDGES_HOSTS.isIn(plan.recipe())) {
            return List.of();
        }
        var it = new RepairReview(plan, plan.fleet());
        var quorum = it.quorum().map(problem -> Diagnostics.coded(ErrorCode.ETCD_QUORUM, problem));
        return Stream.concat(quorum.stream(), it.drains().stream()).toList();
    }

    private Optional<Diagnostic> quorum() {
        var cluster = fleet.cluster();
        var serving = Repairs.among(Where.mastersAndEtcd(cluster), cluster);
        if (!serving.isEmpty() && Trait.ENDS_RESTORE.isIn(plan.recipe())) {
            return Optional.of(refusal("a restore needs all masters and etcd members", serving));
        }
        var members = cluster.etcdMembers();
        var out = Repairs.among(members, cluster);
        if (out.isEmpty()) {
            return Optional.empty();
        }
        if (2 * fleet.answering(members).size() <= members.size()) {
            var silent = Repairs.away(fleet.cluster().etcdMembers(), fleet).stream()
                    .filter(it -> !out.contains(it))
                    .toList();
            return Optional.of(Reported.error(
                    fleet,
                    WHERE,
                    "etcd has too few reachable members for a quorum while these hosts are out for repair: " + out,
                    Remedy.REACH
                            .on(silent)
                            .as("bring back the members that" + Repairs.silence(silent, fleet))
                            .orAfter(
                                    ", ",
                                    "or remove a working host from ",
                                    Remedy.OUT_FOR_REPAIR.mention(),
                                    Remedy.END_REPAIR.on(out).as(""))));
        }
        var down = fleet.answering(members).stream()
                .filter(host -> !Known.orElse(() -> EtcdMember.of(host, fleet).mayServe(fleet.seen(host)), true))
                .toList();
        return 2 * (fleet.answering(members).size() - down.size()) > members.size()
                ? Optional.empty()
                : Optional.of(Diagnostic.warning(
                        WHERE,
                        "etcd is not healthy on " + down + ", so it has no quorum without " + out,
                        "keep " + out + " running until the other members are healthy"));
    }

    private Diagnostic refusal(String need, List<Host> out) {
        return Repairs.refusal(need, out, fleet).why();
    }

    private List<Diagnostic> drains() {
        var beginning = Known.asked(() -> Repairs.beginning(fleet));
        boolean restores = Trait.ENDS_RESTORE.isIn(plan.recipe());
        if (beginning.isEmpty() || (restores && !Repairs.toDrain(fleet).isEmpty())) {
            var what = (beginning.isEmpty() ? "the Kubernetes API does not answer, so this plan" : "a restore")
                    + " cannot drain the hosts that are out for repair";
            var remedy = Remedies.of("before you switch a host off, apply ", Remedy.NEW_PLAN);
            // A restore drains nothing, and a new cluster has no pods.
            boolean due = !restores && !StepId.KUBEADM_INIT.isAmong(plan.steps());
            return List.of(due ? plan.skipped(what, remedy) : Reported.warning(fleet, WHERE, what, remedy));
        }
        var drained = Repairs.toDrain(fleet);
        if (!drained.isEmpty() && !StepId.REPAIR_DRAINED.isAmong(plan.steps())) {
            return List.of(Reported.error(
                    fleet,
                    WHERE,
                    "this plan cannot drain " + drained,
                    Remedies.of(
                            Remedy.END_REPAIR.on(drained).as("remove the host from "),
                            Remedy.OUT_FOR_REPAIR.mention(),
                            " for this plan, and list it there again for an ordinary apply afterwards")));
        }
        var problems = new ArrayList<Diagnostic>();
        if (drained.size() > 1) {
            problems.add(Reported.error(
                    fleet,
                    WHERE,
                    "these nodes would lose their pods at the same time: " + drained,
                    Remedies.of(
                            Remedy.END_REPAIR
                                    .on(drained.subList(1, drained.size()))
                                    .as("add one host to "),
                            Remedy.OUT_FOR_REPAIR.mention(),
                            " in each apply")));
        } else if (!drained.isEmpty() && StepId.REPAIR_ENDED.isAmong(plan.steps())) {
            problems.add(Reported.error(
                    fleet,
                    WHERE,
                    drained.getFirst() + " would be drained before these repaired nodes are uncordoned: "
                            + Repairs.ending(fleet),
                    Remedies.of(
                            "finish their repair first: ",
                            Remedy.END_REPAIR.of(drained),
                            " and ",
                            Remedy.APPLY.run(),
                            ". Then list it there again")));
        }
        if (!drained.isEmpty()
                && fleet.cluster().maintenance().beforeDrain().stream()
                        .anyMatch(gate -> gate.kind() == Gate.Kind.COMMAND)) {
            problems.add(Diagnostic.warning(
                    drained.getFirst().name(),
                    "the commands of maintenance.beforeDrain do not run, because kha does not connect to this host",
                    "run the commands on the host yourself before the apply"));
        }
        beginning.get().stream()
                .filter(host -> !drained.contains(host))
                .forEach(host -> problems.add(Reported.warning(
                                fleet(),
                                host.name(),
                                "the node is not Ready, so it is only cordoned",
                                Remedies.of(
                                        "to move StatefulSet pods too, make sure that the host is powered off, and delete them with `kubectl delete pod --force`"))
                        .withDetail(". ", "Kubernetes replaces its pods after five minutes, except StatefulSet pods")));
        return List.copyOf(problems);
    }
}
