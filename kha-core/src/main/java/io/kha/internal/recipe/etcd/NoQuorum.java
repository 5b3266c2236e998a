package io.kha.internal.recipe.etcd;

import static java.util.stream.Collectors.joining;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.etcdmember.StartingMember;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The one finding for an etcd of which no member is healthy.
 *
 * @param unhealthy what each member answers, by its host, except for those in {@code dataless}
 * @param starting those of these hosts whose members are still starting after a boot
 */
record NoQuorum(Fleet fleet, List<Diagnostic> dataless, Map<String, String> unhealthy, List<String> starting) {
    private static final String STARTING = "etcd is still starting after a boot";

    Finding classified(String margin) {
        var unread = SurvivingMembers.readFirst(fleet);
        var headline = unread.isPresent()
                ? "no etcd member that kha could read has a quorum"
                : "the API is down because etcd has no quorum";
        var finding = remedies().error(ErrorCode.ETCD_QUORUM, fleet.cluster().wording(), "", headline, details(margin));
        var lost = new Finding(finding.withCheck(EtcdCheck.ID), Kind.NO_QUORUM);
        if (unread.isPresent() && fleet.answering(fleet.cluster().etcdMembers()).isEmpty()) {
            var what = "etcd's state is unknown, because no etcd host could be read";
            // A report tells this together with the silence of that host.
            var host = fleet.cluster().etcdMembers().getFirst().name();
            return new Finding(
                    Reported.finding(fleet, finding.severity(), EtcdCheck.ID, host, what, unread.get())
                            .withCode(ErrorCode.ETCD_PROBLEM),
                    Kind.UNREAD);
        }
        return withCause(lost);
    }

    /** Whether the quorum comes by itself, from the starting members and those that only wait for them. */
    private boolean isComing() {
        var stuck = StartFault.ofMembers(fleet).values().stream().flatMap(List::stream);
        return !starting.isEmpty()
                && dataless.isEmpty()
                && SurvivingMembers.of(fleet).size()
                        > fleet.cluster().etcdMembers().size() / 2
                && stuck.allMatch(starting::contains);
    }

    /** Says in short why the quorum is lost. */
    private Finding withCause(Finding lost) {
        var cluster = fleet.cluster();
        if (isComing()) {
            return lost.root(
                    Rank.QUORUM, starting, StartingMember.WAIT.to(Diagnostics.of(STARTING), cluster.wording()));
        }
        var faults = StartFault.ofMembers(fleet);
        if (!faults.isEmpty() && SurvivingMembers.areEnough(fleet)) {
            var first = faults.entrySet().iterator().next();
            var fault = first.getKey();
            boolean absent = fault.cure() == StartFault.Cure.APPLY
                    && cluster.hosts().stream()
                            .anyMatch(it -> !fleet.answers(it)
                                    && !cluster.outForRepair().contains(it));
            var next = absent
                    ? Remedies.of("apply, naming the dead hosts as absent: ", Remedy.PLAN_ABSENT)
                            .on(Repairs.away(cluster.hosts(), fleet))
                    : fault.next(first.getValue());
            return lost.root(Rank.QUORUM, first.getValue(), next.to(fault.cause(), cluster.wording()));
        }
        if (!dataless.isEmpty()) {
            return lost.root(
                    Rank.QUORUM,
                    dataless.stream().map(Diagnostic::host).toList(),
                    Diagnostic.error(
                            "",
                            "etcd's data is not in " + cluster.etcd().dataDir(),
                            "run `lsblk` there, and mount etcd's disk; if the data is lost, see below"));
        }
        var silent = Repairs.away(cluster.etcdMembers(), fleet).stream()
                .map(Host::name)
                .toList();
        var survivors = SurvivingMembers.of(fleet);
        if (survivors.isEmpty() || SurvivingMembers.readFirst(fleet).isPresent()) {
            // Why hosts do not answer says more, such as a wrong key.
            return lost.root(Rank.COMPONENT);
        }
        if (isMostlyBare()) {
            var what = "etcd's data is not in " + cluster.etcd().dataDir() + ", so etcd has no quorum";
            return lost.root(Rank.QUORUM, bare(), Diagnostic.error("", what, "see below"));
        }
        int needed = cluster.etcdMembers().size() / 2 + 1 - survivors.size();
        var enough = needed > 0 && needed < silent.size() ? "at least " + needed + " of " : "";
        return SurvivingMembers.areEnough(fleet)
                ? lost.root(
                        Rank.QUORUM,
                        lost.summary().hosts(),
                        Remedy.APPLY
                                .run()
                                .and(" to start stopped members")
                                .or("if they run, check the network between them")
                                .to(
                                        Diagnostics.of(
                                                "the API is down because etcd's members form no quorum, although they have their data"),
                                        cluster.wording()))
                : lost.root(
                        Rank.QUORUM,
                        silent,
                        Remedy.REACH
                                .of(enough + String.join(", ", silent))
                                .on(silent)
                                .or(
                                        "if lost for good, ",
                                        SurvivingMembers.cannotBeSaved(fleet)
                                                ? "see below"
                                                : Remedies.of(
                                                        "begin with ", Remedy.BACKUP_FROM.of(survivors.getFirst())))
                                .to(
                                        Diagnostics.of("no answer, so etcd has no quorum and the API is down"),
                                        cluster.wording()));
    }

    /** The members whose hosts have neither data nor kha's note of it, as after a reinstallation. */
    private List<String> bare() {
        var survivors = SurvivingMembers.of(fleet).stream().map(Host::name).toList();
        return unhealthy.keySet().stream().filter(it -> !survivors.contains(it)).toList();
    }

    /** Members join one at a time, so more than one without data are not just joining. */
    private boolean isMostlyBare() {
        return bare().size() > Math.max(1, SurvivingMembers.of(fleet).size());
    }

    /** The state of each member. */
    private String[] details(String margin) {
        var silent = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        var details = new ArrayList<>(List.of(margin));
        alike().forEach(same -> details.add(on(same) + " " + same.getFirst().what()));
        if (Repairs.regainAccess(silent, fleet).isPresent()) {
            details.add(Repairs.absence(silent, fleet));
        } else if (!silent.isEmpty()) {
            details.add("no answer from " + silent.stream().map(Host::name).collect(joining(", ")));
        }
        // The key is etcdctl's own output, which is all that kha knows of the cause.
        Lists.grouped(List.copyOf(unhealthy.keySet()), unhealthy::get)
                .forEach(
                        (said, hosts) -> details.add("not healthy on " + String.join(", ", hosts) + " (" + said + ")"));
        if (!starting.isEmpty()) {
            details.add("on " + String.join(", ", starting) + " " + STARTING);
        }
        return details.toArray(String[]::new);
    }

    /** Members without any data form one group. Wrong data has a remedy for its own host. */
    private Collection<List<Diagnostic>> alike() {
        var cluster = fleet.cluster();
        return Lists.grouped(
                        dataless, it -> EtcdData.exists(fleet.seen(cluster.host(it.host())), cluster) ? it.host() : "")
                .values();
    }

    private static String on(List<Diagnostic> same) {
        return same.stream().map(Diagnostic::host).collect(joining(", ", "on ", ""));
    }

    private Remedies remedies() {
        if (isComing()) {
            return StartingMember.WAIT;
        }
        if (!dataless.isEmpty()) { // no advice to restore where a mount may do
            return alike().stream()
                    .map(same -> Remedies.of(on(same) + ": ", Remedies.of(same.getFirst())))
                    .reduce(Remedies.NONE, Remedies::or);
        }
        var faults = StartFault.ofMembers(fleet).keySet();
        boolean stopped = faults.isEmpty()
                ? !SurvivingMembers.areOnlyDown(fleet) // or the remedy says it already
                : faults.stream().anyMatch(it -> it.cure() == StartFault.Cure.APPLY);
        var silent = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        return SurvivingMembers.start(fleet)
                .when(stopped && unhealthy.size() > silent.size() && !isMostlyBare())
                .or(SurvivingMembers.remedy(fleet));
    }
}
