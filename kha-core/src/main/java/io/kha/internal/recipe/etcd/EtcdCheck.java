package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.model.Verdict;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdInstructions;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.etcdmember.RaftSnapshot;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.etcdmember.StartingMember;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.identity.IdentityCheck;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that every member is healthy, that all have the same leader, and that etcd has no other members and no alarms. Reports how
 * close etcd is to losing its quorum.
 */
public final class EtcdCheck extends NamedCheck implements ClassifyingCheck, NeedsControlPlane {
    static final String ID = Verdict.ETCD_CHECK;

    public EtcdCheck() {
        super(ID, Cluster::etcdMembers);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return Lists.concat(
                EtcdUndivided.readsOf(member),
                StartFault.reads(scope.cluster()),
                StartingMember.READS,
                List.of(RaftSnapshot.votersRead(member)));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        if (isBare(fleet)) {
            return List.of(new Finding(
                            error(
                                    fleet,
                                    "",
                                    "the cluster has not been built: no host has etcd's data or is a node",
                                    Remedy.APPLY.as("apply a plan first")),
                            Kind.UNBUILT)
                    .root(Rank.OPERATION));
        }
        var divided = EtcdUndivided.refusal(fleet);
        if (divided.isPresent()) { // what they say of leaders and of each other would only mislead
            return List.of(new Finding(IdentityCheck.finding(ID, divided.get(), fleet)));
        }
        var findings = new ArrayList<Diagnostic>();
        var dataless = new ArrayList<Diagnostic>();
        var kinds = new HashMap<Diagnostic, Kind>();
        boolean otherData = false;
        Set<String> leaders = new HashSet<>();
        int healthy = 0;
        int healthyUnread = 0;
        var strangers = new TreeMap<String, String>();
        var alarms = new EtcdAlarms();
        var unhealthy = new LinkedHashMap<String, String>();
        var members = new ArrayList<>(joined(fleet));
        var unread = UnknownMembers.of(fleet);
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            if (!members.contains(host)) {
                findings.add(
                        error(fleet, host.name(), "the host has not joined etcd yet", Remedy.APPLY.as("apply a plan")));
                kinds.put(findings.getLast(), Kind.DIFFERS);
                continue;
            }
            var seen = fleet.seen(host);
            var member = EtcdMember.of(host, fleet);
            var trouble = EtcdData.trouble(seen, fleet);
            if (trouble.isPresent()) {
                dataless.add(IdentityCheck.finding(ID, trouble.get(), fleet));
                otherData |= member.healthy(seen);
                continue;
            }
            var removed = EtcdDataChecked.removed(seen, fleet);
            if (removed.isPresent()) {
                findings.add(IdentityCheck.finding(ID, removed.get(), fleet));
                kinds.put(findings.getLast(), Kind.REMOVED_MEMBER);
                members.remove(host);
                continue;
            }
            var unknown = new TreeMap<>(member.membership(seen).strangers());
            unknown.keySet().removeAll(strangers.keySet());
            if (!unknown.isEmpty()) {
                strangers.putAll(unknown);
                findings.add(strangers(host, member.membership(seen), fleet));
                kinds.put(findings.getLast(), Kind.DIFFERS);
            }
            var health = seen.get(member.healthRead());
            var status = EtcdStatus.of(seen.get(member.statusRead()));
            alarms.add(member, status);
            if (!health.ok() && !EtcdHealth.corrupt(health)) {
                unhealthy.put(host.name(), unread.getOrDefault(host.name(), EtcdHealth.cause(health)));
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
                        Retry.first(
                                warning(
                                        host.name(),
                                        "the newest raft snapshot in " + member.data()
                                                + "/snap cannot be read, so the voting etcd members that it lists were not checked",
                                        "verify again, since etcd may have been writing it; if the warning stays, check the host's disk")));
            }
            for (var stranger : EtcdPart.ofUnread(host, fleet).entrySet()) {
                if (seen.get(stranger.getValue()).ok()) {
                    healthyUnread++;
                } else if (strangers.containsValue(stranger.getKey()) && !unread.containsKey(stranger.getKey())) {
                    var what =
                            "etcd's member " + stranger.getKey() + " is not healthy, and still counts for the quorum";
                    var remove =
                            member.membership(seen).forgotten(fleet.cluster()).contains(stranger.getKey())
                                    ? Remedies.of(
                                            "or name it in ",
                                            Remedy.LEAVING.on(
                                                    member.membership(seen).withAddresses(List.of(stranger.getKey()))),
                                            Remedy.APPLY.as(" and apply a plan"))
                                    : Remedy.APPLY.as("or apply a plan, which removes it");
                    findings.add(error(fleet, "", what, Remedies.of("start it").or(remove)));
                }
            }
            if (status.member().isEmpty()) {
                findings.add(unread(host.name(), "the etcd member is healthy, but its status could not be read"));
                kinds.put(findings.getLast(), Kind.UNREAD);
            } else if (status.leader().isEmpty()) {
                findings.add(Retry.first(error(
                        host.name(),
                        "the etcd member reports no leader",
                        "verify again; if the error stays, read the member's log on the host")));
            } else {
                leaders.add(status.leader());
            }
        }
        boolean uncounted =
                !unread.isEmpty() && (2 * unread.size() > members.size() || UnknownMembers.hasQuorum(fleet));
        if (healthy > 0 || otherData || uncounted) { // otherwise the lost quorum tells of them
            findings.addAll(0, dataless);
            unhealthy.keySet().removeAll(unread.keySet());
            unread.forEach((name, why) -> {
                findings.add(unread(name, "the etcd member's health is unknown: " + why));
                kinds.put(findings.getLast(), Kind.UNREAD);
            });
            unhealthy.forEach((host, cause) -> findings.add(unhealthy(host, cause, fleet)));
        }
        if (leaders.size() > 1) {
            findings.add(Retry.first(error(
                    "",
                    "the etcd members do not agree on a leader: " + leaders,
                    "verify again; if the error stays, check the network between the members")));
        }
        findings.addAll(alarms.findings(ID, fleet));
        var classified = new ArrayList<Finding>();
        for (var finding : findings) {
            var it = new Finding(finding, kinds.getOrDefault(finding, Kind.NONE));
            boolean noCause = it.is(Kind.DIFFERS) || it.is(Kind.UNREAD);
            classified.add(noCause ? it : ranked(it, unhealthy.containsKey(finding.host()), fleet));
        }
        if (!uncounted && (healthy > 0 || !otherData)) {
            var silent = Repairs.away(members, fleet);
            // While etcd works, a report tells this together with the silence that is its only cause.
            var host = healthy > 0 && !silent.isEmpty() && healthy + silent.size() == members.size()
                    ? silent.getFirst().name()
                    : "";
            boolean lost = healthy == 0;
            var starting = unhealthy.keySet().stream()
                    .filter(it -> StartingMember.isOn(it, fleet))
                    .toList();
            boolean onlyStarting = !starting.isEmpty() && healthy + starting.size() == members.size();
            margin(healthy + healthyUnread, members.size() + strangers.size())
                    .map(what -> lost
                            ? new NoQuorum(fleet, dataless, unhealthy, starting).classified(what)
                            : new Finding(
                                            onlyStarting
                                                    ? error(fleet, host, what, StartingMember.WAIT)
                                                    : error(host, what, "repair the unhealthy etcd members first"),
                                            host.isEmpty() ? Kind.SYMPTOM : Kind.UNREAD)
                                    .on(List.copyOf(unhealthy.keySet())))
                    .ifPresent(classified::add);
        }
        return List.copyOf(classified);
    }

    private Diagnostic unread(String host, String what) {
        return Retry.first(error(
                        host,
                        what,
                        "verify again; if the error stays, check the host's load, and read the member's log there"))
                .withCode(ErrorCode.UNREADABLE_STATE);
    }

    private Diagnostic unhealthy(String host, String cause, Fleet fleet) {
        if (StartingMember.isOn(host, fleet)) {
            var what = "the etcd member is not healthy yet: the host has just booted, and etcd is still starting";
            return error(fleet, host, what, StartingMember.WAIT);
        }
        var fault = fault(host, fleet);
        return error(
                fleet,
                host,
                "the etcd member is not healthy: " + cause
                        + fault.map(it -> "; " + it.what()).orElse(""),
                fault.filter(it -> it.rank() == Rank.DISK)
                        .map(it -> it.byHand(host))
                        .orElse(Remedy.APPLY.as("apply a plan to start the member, or read its log on the host")));
    }

    private Diagnostic strangers(Host host, EtcdMembership list, Fleet fleet) {
        var forgotten = list.forgotten(fleet.cluster());
        return forgotten.isEmpty()
                ? error(
                        fleet,
                        host.name(),
                        "the etcd members of leaving hosts still count for the quorum: "
                                + list.strangers().values(),
                        Remedy.APPLY.as("apply a plan, which removes them"))
                : error(
                        fleet,
                        host.name(),
                        "etcd has members that are not in the definition but count for the quorum: " + forgotten,
                        list.wayOut(fleet.cluster(), EtcdInstructions.strangers(list.withAddresses(forgotten))));
    }

    private static Optional<StartFault> fault(String member, Fleet fleet) {
        return StartFault.ofMember(fleet.seen(fleet.cluster().host(member)), fleet);
    }

    private static Finding ranked(Finding found, boolean down, Fleet fleet) {
        var finding = found.diagnostic();
        var each = found.root(Rank.COMPONENT);
        return down && !StartingMember.isOn(finding.host(), fleet)
                ? fault(finding.host(), fleet)
                        .map(it -> each.root(
                                Rank.COMPONENT,
                                it.cause()
                                        .withRemedies(
                                                it.next(finding.host())
                                                        .text(fleet.cluster().wording()),
                                                List.of())))
                        .orElse(each)
                : each;
    }

    /** The definition's members without those that have yet to join. Without a quorum etcd has no list, and their disks tell. */
    private static List<Host> joined(Fleet fleet) {
        var all = fleet.cluster().etcdMembers();
        var list = EtcdMember.healthyMemberships(fleet)
                .filter(EtcdMembership::known)
                .findFirst();
        return all.stream()
                .filter(host -> (fleet.answers(host)
                                && fleet.seen(host).file(Notes.ETCD_FORMED).exists())
                        || list.map(it -> it.votes(host.name()))
                                .orElseGet(() -> !fleet.answers(host)
                                        || EtcdData.exists(fleet.seen(host), fleet.cluster())
                                        || !SurvivingMembers.areOnlyDown(fleet)))
                .toList();
    }

    /** A first build that failed has left kubeconfigs, but on hosts that kha has claimed and not yet marked as nodes. */
    static boolean isBare(Fleet fleet) {
        var cluster = fleet.cluster();
        return !cluster.etcdMembers().isEmpty()
                && cluster.etcdMembers().stream()
                        .allMatch(host -> fleet.answers(host)
                                && !fleet.seen(host).file(Notes.ETCD_FORMED).exists()
                                && !EtcdData.exists(fleet.seen(host), cluster))
                && fleet.answering(cluster.hosts()).stream()
                        .map(fleet::seen)
                        .filter(seen -> seen.get(Roles.KUBELET).exists()
                                || seen.get(Roles.ADMIN).exists())
                        .allMatch(seen -> seen.get(Read.text(Notes.CLUSTER)).exists() && !Roles.isNode(seen));
    }

    /** The finding if etcd has lost its quorum, or would with one more failure. A member that is healthy proves a quorum. */
    static Optional<String> margin(int healthy, int members) {
        int quorum = members / 2 + 1;
        if (healthy == members || healthy > quorum) {
            return Optional.empty();
        }
        var seen = healthy + " of " + members + " etcd members are known to be healthy, and a quorum needs " + quorum;
        return Optional.of(healthy == quorum ? "one more failure stops etcd and the API: " + seen : seen);
    }
}
