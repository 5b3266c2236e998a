package io.kha.internal.recipe.etcd;

import io.kha.Host;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.etcdmember.EtcdStatus;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Refuses members of different etcds, as after a restore that left some out, before an apiserver is told of both. */
public final class EtcdUndivided extends FixedReadsStep {
    public EtcdUndivided() {
        // No reads: etcd/healthy has the members read again after it has waited for one.
        super(StepId.ETCD_UNDIVIDED, "all members belong to one etcd cluster", List.of());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return otherIds(fleet).map(Decision.class::cast).orElseGet(Decision::satisfied);
    }

    /** What {@link #refusal} needs of a member. */
    static List<Read<?>> readsOf(EtcdMember member) {
        return List.of(member.statusRead(), member.healthRead(), member.membersRead());
    }

    /** Compares the members that run: their cluster IDs, and the lists of members, which alone differ after a forced new cluster. */
    public static Optional<Decision.Refused> refusal(Fleet fleet) {
        var cluster = fleet.cluster();
        var lists = fleet.answering(cluster.etcdMembers()).stream()
                .map(host -> EtcdMember.of(host, fleet).membership(fleet.seen(host)))
                .toList();
        var unlisted = EtcdMember.healthyAmong(cluster.etcdMembers(), fleet).stream()
                .filter(host -> lists.stream()
                        .anyMatch(list -> list.known() && !list.members().containsValue(host.name())))
                .toList();
        return otherIds(fleet)
                .or(() -> unlisted.isEmpty()
                        ? Optional.empty()
                        : Optional.of(refused(fleet, "the other members do not list " + unlisted + " as members")));
    }

    /** Compares only the cluster IDs, which also holds while members come and go. */
    private static Optional<Decision.Refused> otherIds(Fleet fleet) {
        var byId = new LinkedHashMap<String, List<Host>>();
        for (var host : fleet.answering(fleet.cluster().etcdMembers())) {
            var status = EtcdMember.of(host, fleet).statusRead();
            byId.computeIfAbsent(EtcdStatus.of(fleet.seen(host).get(status)).cluster(), _ -> new ArrayList<>())
                    .add(host);
        }
        byId.remove("");
        return byId.size() < 2
                ? Optional.empty()
                : Optional.of(refused(
                        fleet,
                        byId.values().stream().map(Object::toString).collect(Collectors.joining(" and "))
                                + " have different cluster IDs"));
    }

    private static Decision.Refused refused(Fleet fleet, String how) {
        return Reported.refused(
                fleet,
                "etcd",
                "the members belong to different etcd clusters, each with separate data",
                how,
                Remedies.manual(
                                "decide which data to keep. After a restore, keep the data of the hosts that took part in it. If you may need the other data, save it by giving a member's name to ")
                        .and(Remedy.BACKUP_FROM_ANY.mention())
                        .line(
                                ". ",
                                "Then name the other hosts in ",
                                Remedy.LEAVING,
                                Remedy.APPLY.as(", apply that, and add them again")));
    }
}
