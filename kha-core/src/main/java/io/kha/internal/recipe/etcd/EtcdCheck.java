package io.kha.internal.recipe.etcd;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Finding;
import io.kha.Finding.Severity;
import io.kha.Host;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.RaftSnapshot;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.identity.IdentityCheck;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Symptom;
import io.kha.internal.step.Symptom.Sign;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that every member is healthy, that all have the same leader, and that etcd has no other members and no alarms. Reports how
 * close etcd is to losing its quorum.
 */
public final class EtcdCheck extends NamedCheck implements NeedsControlPlane {
    private static final String ID = "etcd/health";

    public EtcdCheck() {
        super(ID, Cluster::etcdMembers);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return Lists.concat(
                EtcdUndivided.readsOf(member),
                StartFault.reads(scope.cluster()),
                List.of(RaftSnapshot.votersRead(member)));
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        if (isBare(fleet)) {
            return Symptom.findings(List.of(new Symptom(
                            error(
                                    "",
                                    "the cluster has not been built: no host has etcd's data or is a node",
                                    "apply a plan first"),
                            Sign.UNBUILT)
                    .root(Rank.OPERATION)));
        }
        var divided = EtcdUndivided.refusal(fleet);
        if (divided.isPresent()) { // what they say of leaders and of each other would only mislead
            return List.of(IdentityCheck.finding(ID, divided.get(), fleet.cluster()));
        }
        var findings = new ArrayList<Finding>();
        var dataless = new ArrayList<Finding>();
        var surplus = new HashSet<Finding>();
        boolean otherData = false;
        Set<String> leaders = new HashSet<>();
        int healthy = 0;
        int healthyStrangers = 0;
        var strangers = new TreeMap<String, String>();
        var alarms = new EtcdAlarms();
        var unhealthy = new LinkedHashMap<String, String>();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            var seen = fleet.seen(host);
            var member = EtcdMember.of(host, fleet);
            var trouble = EtcdData.trouble(seen, fleet);
            if (trouble.isPresent()) {
                dataless.add(IdentityCheck.finding(ID, trouble.get(), fleet.cluster()));
                otherData |= member.healthy(seen);
                continue;
            }
            var unknown = new TreeMap<>(member.membership(seen).strangers());
            unknown.keySet().removeAll(strangers.keySet());
            if (!unknown.isEmpty()) {
                strangers.putAll(unknown);
                findings.add(error(
                        host.name(),
                        "etcd has members that are not in the definition but count for the quorum: " + unknown.values(),
                        member.membership(seen).wayOut(fleet.cluster(), EtcdInstructions.strangers(fleet.cluster()))));
                surplus.add(findings.get(findings.size() - 1));
            }
            var health = seen.get(member.healthRead());
            var status = EtcdStatus.of(seen.get(member.statusRead()));
            alarms.add(member, status);
            if (!health.ok() && !EtcdHealth.corrupt(health)) {
                unhealthy.put(host.name(), EtcdHealth.cause(health));
                continue;
            }
            healthy++;
            RaftSnapshot.wrongVoters(member, status, seen)
                    .ifPresent(what -> findings.add(error(
                            host.name(),
                            what + ", so etcd may not survive the failure of one member",
                            "make a backup and restore it, which gives all members a new raft state")));
            if (RaftSnapshot.isUnreadable(member, status, seen)) {
                findings.add(
                        warning(
                                host.name(),
                                "the newest raft snapshot in " + member.data()
                                        + "/snap cannot be read, so the voting etcd members that it lists were not checked",
                                "verify again, since etcd may have been writing it; if the warning stays, check the host's disk"));
            }
            for (var stranger : EtcdPart.ofStrangers(host, fleet).entrySet()) {
                if (seen.get(stranger.getValue()).ok()) {
                    healthyStrangers++;
                } else {
                    var what =
                            "etcd's member " + stranger.getKey() + " is not healthy, and still counts for the quorum";
                    var remove = "name it in " + Remedy.LEAVING.in(fleet) + " and apply a plan";
                    findings.add(error("", what, "start it; or " + remove));
                }
            }
            if (status.leader().isEmpty()) {
                findings.add(error(
                        host.name(),
                        "the etcd member reports no leader",
                        "verify again; if the error stays, read the member's log on the host"));
            } else {
                leaders.add(status.leader());
            }
        }
        if (healthy > 0 || otherData) { // otherwise the lost quorum tells of them
            findings.addAll(0, dataless);
            unhealthy.forEach((host, cause) -> findings.add(error(
                    host,
                    "the etcd member is not healthy: " + cause
                            + fault(host, fleet).map(it -> "; " + it.what()).orElse(""),
                    "apply a plan to start the member, or read its log on the host")));
        }
        if (leaders.size() > 1) {
            findings.add(error(
                    "",
                    "the etcd members do not agree on a leader: " + leaders,
                    "verify again; if the error stays, check the network between the members"));
        }
        findings.addAll(alarms.findings(ID));
        var symptoms = new ArrayList<Symptom>();
        findings.forEach(it -> symptoms.add(ranked(it, unhealthy.containsKey(it.host()), fleet)));
        symptoms.replaceAll(it -> surplus.contains(it.finding()) ? new Symptom(it.finding(), Sign.DIFFERS) : it);
        if (healthy > 0 || !otherData) {
            var members = fleet.cluster().etcdMembers();
            var silent = Repairs.away(members, fleet);
            // While etcd works, a report tells this together with the silence that is its only cause.
            var host = healthy > 0 && !silent.isEmpty() && healthy + silent.size() == members.size()
                    ? silent.get(0).name()
                    : "";
            var pending = !surplus.isEmpty() || awaitsMembers(fleet) ? Sign.DIFFERS : Sign.NONE;
            var sign = healthy == 0 ? Sign.NO_QUORUM : pending;
            var lost = healthy == 0 && !(unhealthy.isEmpty() && dataless.isEmpty());
            margin(healthy + healthyStrangers, members.size() + strangers.size(), SurvivingMembers.remedy(fleet))
                    .map(found ->
                            lost ? lost(found, dataless, unhealthy, fleet) : error(host, found.what(), found.remedy()))
                    .map(finding -> new Symptom(finding, sign))
                    .map(it -> it.is(Sign.NO_QUORUM) ? withCause(it, dataless, fleet) : it)
                    .ifPresent(symptoms::add);
        }
        return Symptom.findings(symptoms);
    }

    private static Optional<StartFault> fault(String member, Fleet fleet) {
        return StartFault.ofMember(fleet.seen(fleet.cluster().host(member)), fleet);
    }

    private static Symptom ranked(Finding finding, boolean down, Fleet fleet) {
        var symptom = new Symptom(finding).root(Rank.COMPONENT);
        return down
                ? fault(finding.host(), fleet)
                        .map(it -> symptom.root(Rank.COMPONENT, it.what(), it.next(fleet.cluster())))
                        .orElse(symptom)
                : symptom;
    }

    /** Says in short why the quorum is lost, or that nobody can tell. */
    private static Symptom withCause(Symptom lost, List<Finding> dataless, Fleet fleet) {
        var cluster = fleet.cluster();
        if (fleet.answering(cluster.etcdMembers()).isEmpty()) {
            var remedy = "check that these hosts are running, and that this machine can log in to them";
            var unknown = lost.worded("etcd's state is unknown, because no etcd host could be read", remedy);
            return new Symptom(unknown.finding(), lost.sign())
                    .coded(ErrorCode.ETCD_PROBLEM)
                    .root(Rank.COMPONENT);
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
                    ? "apply, naming the dead hosts as absent: " + Remedy.PLAN_ABSENT.in(fleet)
                    : fault.next(cluster);
            return lost.root(Rank.QUORUM, first.getValue(), fault.what(), next);
        }
        if (!dataless.isEmpty()) {
            return lost.root(
                    Rank.QUORUM,
                    dataless.stream().map(Finding::host).toList(),
                    "etcd's data is not in " + cluster.etcd().dataDir(),
                    "run `lsblk` there, and mount etcd's disk; if the data is lost, see below");
        }
        var silent = Repairs.away(cluster.etcdMembers(), fleet).stream()
                .map(Host::name)
                .toList();
        var survivors = SurvivingMembers.of(fleet);
        if (survivors.isEmpty()) { // why no host answers says more, such as a wrong key
            return lost.root(Rank.COMPONENT);
        }
        int needed = cluster.etcdMembers().size() / 2 + 1 - survivors.size();
        var enough = needed > 0 && needed < silent.size() ? "at least " + needed + " of " : "";
        return SurvivingMembers.areEnough(fleet)
                ? lost.root(
                        Rank.QUORUM,
                        "the API is down because etcd's members form no quorum, although they have their data",
                        Remedy.APPLY.applied(cluster)
                                + " to start stopped members; if they run, check the network between them")
                : lost.root(
                        Rank.QUORUM,
                        silent,
                        "no answer, so etcd has no quorum and the API is down",
                        Remedy.REACH.in(cluster, enough + String.join(", ", silent)) + "; if lost for good, begin with "
                                + Remedy.BACKUP_FROM.in(cluster, survivors.get(0)));
    }

    /** Adds the state of each member to the finding that none is healthy. */
    private Finding lost(Finding margin, List<Finding> dataless, Map<String, String> unhealthy, Fleet fleet) {
        var silent = Repairs.away(fleet.cluster().etcdMembers(), fleet);
        var what = new StringBuilder("the API is down because etcd has no quorum: " + margin.what());
        dataless.stream()
                .collect(groupingBy(Finding::what, LinkedHashMap::new, mapping(Finding::host, joining(", "))))
                .forEach((cause, hosts) -> what.append("; on " + hosts + " " + cause));
        if (!silent.isEmpty()) {
            what.append("; no answer from ")
                    .append(silent.stream().map(Host::name).collect(joining(", ")));
        }
        unhealthy.keySet().stream()
                .collect(groupingBy(unhealthy::get, LinkedHashMap::new, joining(", ")))
                .forEach((cause, hosts) -> what.append("; not healthy on " + hosts + " (" + cause + ")"));
        if (!dataless.isEmpty()) { // no advice to restore where a mount may do
            var remedies = dataless.stream()
                    .collect(groupingBy(Finding::remedy, LinkedHashMap::new, mapping(Finding::host, joining(", "))));
            return error(
                    "",
                    what.toString(),
                    remedies.keySet().stream()
                            .map(remedy -> "on " + remedies.get(remedy) + ": " + remedy)
                            .collect(joining("; ")));
        }
        var faults = StartFault.ofMembers(fleet).keySet();
        boolean stopped = faults.isEmpty() || faults.stream().anyMatch(it -> it.cure() == StartFault.Cure.APPLY);
        var start = stopped && unhealthy.size() > silent.size()
                ? "apply a plan to start stopped members, or read the members' logs on the hosts; "
                : "";
        return error("", what.toString(), start + margin.remedy());
    }

    /** Whether the definition has members that have yet to join. They do not count for the real quorum. */
    private static boolean awaitsMembers(Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        return EtcdMember.healthyAmong(members, fleet).stream()
                .map(host -> EtcdMember.of(host, fleet).membership(fleet.seen(host)))
                .anyMatch(list -> members.stream().anyMatch(host -> !list.mayHave(host, fleet.cluster())));
    }

    static boolean isBare(Fleet fleet) {
        var cluster = fleet.cluster();
        return !cluster.etcdMembers().isEmpty()
                && cluster.etcdMembers().stream()
                        .allMatch(host -> fleet.answers(host)
                                && !fleet.seen(host).file(Notes.ETCD_FORMED).exists()
                                && !EtcdData.exists(fleet.seen(host), cluster))
                && fleet.answering(cluster.hosts()).stream()
                        .map(fleet::seen)
                        .noneMatch(seen -> seen.get(Roles.KUBELET).exists()
                                || seen.get(Roles.ADMIN).exists());
    }

    /** The finding if etcd has lost its quorum, or would with one more failure. A member that is healthy proves a quorum. */
    static Optional<Finding> margin(int healthy, int members, String withoutQuorum) {
        int quorum = members / 2 + 1;
        if (healthy == members || healthy > quorum) {
            return Optional.empty();
        }
        var seen = healthy + " of " + members + " etcd members are known to be healthy, and a quorum needs " + quorum;
        return Optional.of(new Finding(
                Severity.ERROR,
                ID,
                "",
                healthy == quorum ? "one more failure stops etcd and the API: " + seen : seen,
                healthy > 0 ? "repair the unhealthy etcd members first" : withoutQuorum));
    }
}
