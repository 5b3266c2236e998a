package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.Host;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a plan says of hosts that do not answer or are left out. */
final class AbsenceProblems {
    private static final Remedies AGAIN = Remedies.of(", then ", Remedy.RETRY);

    private final Cluster cluster;
    private final Facts facts;
    private final Job job;
    /** The errors about silent hosts. */
    private final Map<Diagnostic, Host> errors = new HashMap<>();

    AbsenceProblems(Cluster cluster, Facts facts, Job job) {
        this.cluster = cluster;
        this.facts = facts;
        this.job = job;
    }

    Optional<Diagnostic> problem(Host host, Fleet fleet) {
        var silence = facts.silence(host);
        var leftOut = facts.leftOut(host);
        if (leftOut != null || silence == null || host.equals(Fleet.API)) {
            return Optional.ofNullable(leftOut);
        }
        var why = facts.whySilent(host).withAside(lostLogin(host));
        if (cluster.leaving().contains(host) && !facts.refuses(host)) {
            var check = Ip.isDnsName(host.address())
                    ? "check the spelling, because kha knows no host of this name. If the name is right, keep the host switched off"
                    : "check the address, and keep the host switched off";
            return warning(
                    host,
                    Diagnostics.prefixed("the leaving host is neither drained nor reset: ", why),
                    Remedies.of(check)
                            .line(
                                    "; ",
                                    Remedies.manual("if the host comes back, keep it in `leaving` and "),
                                    Remedy.APPLY.as("apply again to reset it")));
        }
        if (job.absent().contains(host.name())) {
            return warning(
                    host,
                    Diagnostics.prefixed("the host is left out as requested: ", facts.whySilent(host)),
                    Remedy.REACH.of(host).as("bring the host back").and(job.onceBack()));
        }
        var lost = cluster.etcdMembers().stream()
                .filter(member -> facts.silence(member) != null && !facts.refuses(member))
                .toList();
        var instead = facts.refuses(host)
                ? AGAIN.and(ifGone(host).when(cluster.leaving().contains(host)))
                : job.silentAdvice(host, lost, fleet, FailureRemedies.canLeave(host, cluster, facts));
        var error = job.keptOff(host, fleet)
                .orElse(facts.remedy(host).and(instead))
                .to(why.withCode(facts.trouble(host).code()), cluster.wording());
        errors.put(error, host);
        return Optional.of(error);
    }

    /** The address of a leaving host may already belong to somebody else's machine. */
    private static Remedies ifGone(Host host) {
        return Remedies.alternative(
                "; ",
                "if the host is gone and another machine has its address, plan without it: ",
                Remedy.PLAN_WITHOUT.of(List.of(host)));
    }

    private Optional<Diagnostic> warning(Host host, Diagnostic what, Remedies remedies) {
        return Optional.of(remedies.to(what.as(Diagnostic.Severity.WARNING, host.name()), cluster.wording()));
    }

    /** A likely reason why a host cannot be reached any more. */
    private String lostLogin(Host host) {
        return cluster.leaving().contains(host)
                        && cluster.pools().stream().anyMatch(pool -> !pool.ssh().isEmpty())
                ? "a leaving host belongs to no pool, so copy any SSH settings of its former pool to the host"
                : "";
    }

    /** Without a quorum, a host can leave only by the restore that the quorum's own error describes. */
    List<Diagnostic> diagnostics(List<Diagnostic> problems, Collection<Host> hosts) {
        var all = facts.diagnostics(advised(withoutRepeats(problems)), hosts);
        boolean lost = all.stream()
                .filter(it -> it.code().equals(ErrorCode.ETCD_QUORUM))
                .flatMap(it -> it.remedies().stream())
                .anyMatch(fix -> has(fix, Remedy.RESTORE));
        // Before the first master is complete, there is no cluster to leave.
        boolean unbuilt = all.stream()
                .filter(it -> it.code().equals(ErrorCode.NODE_PROBLEM) && it.isError())
                .flatMap(it -> it.remedies().stream())
                .anyMatch(fix -> fix.actions().stream().allMatch(Remedy.FORGET::is));
        return lost || unbuilt
                ? all.stream().map(it -> withoutRemoval(it, lost)).toList()
                : all;
    }

    /** If each master refuses the login or has no control plane, the steps that miss a master only repeat its error. */
    private List<Diagnostic> withoutRepeats(List<Diagnostic> problems) {
        var told =
                problems.stream().filter(errors::containsKey).map(errors::get).toList();
        var silent = cluster.masters().stream()
                .filter(it -> facts.silence(it) != null)
                .toList();
        boolean lockedOut = !silent.isEmpty()
                && silent.stream().allMatch(it -> facts.refusesLogin(it) && told.contains(it))
                && Survey.mastersWithKubeconfig(cluster, facts).isEmpty();
        return problems.stream()
                .filter(it -> !lockedOut
                        || !it.isError()
                        || errors.containsKey(it)
                        || it.remedies().stream().noneMatch(fix -> has(fix, Remedy.FIX_LOGIN)))
                .toList();
    }

    private Diagnostic withoutRemoval(Diagnostic it, boolean lost) {
        boolean member = cluster.etcdMembers().stream().map(Host::name).anyMatch(it.where()::equals);
        var kept = it.remedies().stream()
                .filter(fix -> !has(fix, Remedy.LEAVING) || has(fix, Remedy.RESTORE))
                .filter(fix -> !(lost && member && has(fix, Remedy.FORGET)))
                .toList();
        return kept.isEmpty() || kept.equals(it.remedies())
                ? it
                : it.withRemedies(String.join("; ", kept.stream().map(Fix::text).toList()), kept);
    }

    private static boolean has(Fix fix, Remedy remedy) {
        return fix.actions().stream().anyMatch(remedy::is);
    }

    /** Takes back the advice to plan without a master or a member of etcd, if that plan would be refused too. */
    private List<Diagnostic> advised(List<Diagnostic> problems) {
        boolean offered =
                job.workerAdvice().filter(advice -> !advice.alsoSilent()).isPresent();
        boolean inVain = problems.stream().anyMatch(it -> it.isError() && !errors.containsKey(it));
        return offered && inVain ? problems.stream().map(this::withoutOffer).toList() : problems;
    }

    private Diagnostic withoutOffer(Diagnostic problem) {
        var host = errors.get(problem);
        return host != null
                        && (cluster.masters().contains(host)
                                || cluster.etcdMembers().contains(host))
                ? facts.remedy(host)
                        .and(
                                AGAIN,
                                FailureRemedies.ifLost(host, cluster)
                                        .when(FailureRemedies.canLeave(host, cluster, facts)))
                        .to(problem, cluster.wording())
                : problem;
    }
}
