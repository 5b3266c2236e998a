package io.kha.internal.recipe.etcd;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Leader;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.EtcdHealth;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.AsksFurther;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the status of etcd: its members and their leader. */
public final class EtcdPart implements StatusPart, AsksFurther {

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return cluster.etcdMembers();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var member = EtcdMember.of(scope);
        return Lists.with(member.reads(), member.membersRead(), member.healthRead(), member.statusRead());
    }

    @Override
    public List<Read<?>> doubted(Seen seen, Fleet fleet) {
        var member = EtcdMember.of(seen.host(), fleet);
        if (member.healthy(seen)) {
            return status(seen.host(), fleet).leader().isEmpty() ? List.of(member.statusRead()) : List.of();
        }
        // The script that looks for a static pod also finds none if the runtime does not answer.
        return fleet.cluster().etcd().isStacked() || member.runs(seen)
                ? List.of(member.membersRead(), member.healthRead(), member.statusRead())
                : List.of();
    }

    @Override
    public boolean findsLeaders() {
        return true;
    }

    @Override
    public Map<Host, List<Read<?>>> furtherReads(Fleet fleet) {
        var wanted = new LinkedHashMap<Host, List<Read<?>>>();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            wanted.put(host, List.copyOf(ofUnread(host, fleet).values()));
        }
        if (noneHasData(fleet)) {
            var marks = Lists.<Read<?>>with(
                    Roles.reads(), Read.file(Notes.ETCD_FORMED), Read.text(Notes.CLUSTER), Roles.ADMIN);
            fleet.answering(fleet.cluster().hosts()).forEach(host -> wanted.put(host, marks));
        }
        wanted.values().removeIf(List::isEmpty);
        return wanted;
    }

    /**
     * The first healthy member asks the voters whose hosts kha cannot read: those that the definition lacks, those that refuse the login,
     * and silent ones if its quorum proves that some of them work. Asking a dead one takes seconds.
     */
    static Map<String, Read.Command> ofUnread(Host host, Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        var away = Repairs.away(members, fleet);
        var asked = away.stream()
                .filter(it -> fleet.refuses(it) || 2 * away.size() >= members.size())
                .filter(it -> !fleet.cluster().outForRepair().contains(it))
                .map(Host::name)
                .toList();
        var reads = EtcdHealth.ofOthers(EtcdMember.of(host, fleet), fleet.seen(host), asked);
        return reads.isEmpty() || EtcdMember.healthyAmong(members, fleet).indexOf(host) == 0 ? reads : Map.of();
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        var member = EtcdMember.of(seen.host(), fleet);
        var all = member.membership(seen);
        all.members()
                .forEach((id, name) ->
                        status.member(name).learner = Optional.of(all.learners().contains(id)));
        var answer = status(seen.host(), fleet);
        answer.full().forEach(id -> status.member(name(id, all, fleet)).alarms.add("NOSPACE"));
        answer.corrupt()
                .forEach(id -> status.member(name(id, all, fleet)).alarms.add("CORRUPT"));
        var own = status.member(seen.host().name());
        if (!answer.member().isEmpty()) {
            // A stalled member still names the leader that it last knew, which may be itself.
            boolean current = member.healthy(seen)
                    || EtcdMember.healthyAmong(fleet.cluster().etcdMembers(), fleet)
                            .isEmpty();
            own.version = answer.version();
            own.size = answer.size();
            own.leader = Optional.of(current && answer.leader().equals(answer.member()));
            if (answer.leader().isEmpty()) {
                status.nobodyLeads(Leader.ETCD, "the members that answer have no quorum");
            } else if (current) {
                var leader = name(answer.leader(), all, fleet);
                status.leads(Leader.ETCD, leader, null).member(leader).leader = Optional.of(true);
            }
        }
        var unknown = UnknownMembers.of(fleet);
        if (unknown.isEmpty() && noneRuns(fleet)) {
            status.nobodyLeads(Leader.ETCD, "no member runs");
        }
        var probes = new LinkedHashMap<>(ofUnread(seen.host(), fleet));
        probes.put(seen.host().name(), member.healthRead());
        probes.forEach((name, read) -> {
            if (unknown.containsKey(name)) {
                status.unknown(name + ": the etcd member's health is unknown: " + unknown.get(name));
            } else {
                status.member(name).healthy = Optional.of(seen.get(read).ok());
            }
        });
        if (noneHasData(fleet) && EtcdCheck.isBare(fleet)) {
            status.instance(HealthPart.UNBUILT, seen.host().name(), false);
        }
    }

    /** The member's name from the member list, or else the host whose member says that it has this ID. */
    private static String name(String id, EtcdMembership all, Fleet fleet) {
        var listed = all.members().get(id);
        return listed != null
                ? listed
                : fleet.cluster().etcdMembers().stream()
                        .filter(fleet::answers)
                        .filter(host -> status(host, fleet).member().equals(id))
                        .map(Host::name)
                        .findFirst()
                        .orElse("member " + id);
    }

    private static EtcdStatus status(Host host, Fleet fleet) {
        var member = EtcdMember.of(host, fleet);
        return EtcdStatus.of(fleet.seen(host).get(member.statusRead()));
    }

    private static boolean noneHasData(Fleet fleet) {
        var members = fleet.cluster().etcdMembers();
        return !members.isEmpty()
                && noneRuns(fleet)
                && members.stream().noneMatch(host -> EtcdData.exists(fleet.seen(host), fleet.cluster()));
    }

    private static boolean noneRuns(Fleet fleet) {
        return fleet.cluster().etcdMembers().stream()
                .allMatch(host ->
                        fleet.answers(host) && !EtcdMember.of(host, fleet).mayServe(fleet.seen(host)));
    }
}
