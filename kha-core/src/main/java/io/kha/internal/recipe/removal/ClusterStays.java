package io.kha.internal.recipe.removal;

import io.kha.Host;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.EtcdMember;
import io.kha.internal.recipe.identity.FoundingAllowed;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Repairs;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.List;

/**
 * Refuses to let the last master or etcd member leave: the hosts that stay would found a new, empty cluster. Nor can a node leave before
 * it is adopted.
 */
public final class ClusterStays extends FixedReadsStep implements MaintenanceStep {
    public ClusterStays() {
        super(StepId.LEAVING_CHECKED, "the cluster survives the removal of the leaving hosts", Roles.reads());
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var holding = fleet.cluster().leaving().stream()
                .filter(host -> !fleet.answers(host)
                        || Roles.isUnadopted(fleet.seen(host))
                        || mayBeOurs(host, fleet)
                                && (Roles.isNode(fleet.seen(host))
                                        || fleet.seen(host)
                                                .file(Notes.ETCD_FORMED)
                                                .exists()))
                .toList();
        if (holding.isEmpty()
                || FoundingAllowed.hasKeysForExistingEtcd(fleet)
                || (holding.stream().noneMatch(host -> fleet.answers(host) && Roles.isMaster(fleet.seen(host)))
                        && (ControlPlane.canBeStarted(fleet.advisory()) || ControlPlane.hasJoinedMember(fleet)))
                || (ControlPlane.existing(fleet).isPresent()
                        && ControlPlane.existingEtcd(fleet).isPresent())) {
            return adoptedFirst(fleet);
        }
        return Reported.refused(
                fleet,
                "leaving",
                "no host that stays has "
                        + (ControlPlane.existing(fleet).isEmpty() ? "a control plane" : "etcd's data")
                        + ", so removing " + holding + " would destroy the cluster",
                ControlPlane.allAnswer(fleet)
                        ? inTwoApplies(holding, fleet)
                                .or("for a new cluster, ", Remedy.FORGET.of(holding), wipeEtcd(fleet))
                        : Repairs.backOrForgotten(fleet.cluster().masters(), fleet));
    }

    /** kha changes only hosts that it has claimed, so these would be removed as if dead, and keep running. */
    private static Decision adoptedFirst(Fleet fleet) {
        var ownership = new Ownership(fleet);
        var nodes = fleet.answering(fleet.cluster().leaving()).stream()
                .filter(host -> Roles.isUnadopted(fleet.seen(host)) && !Ownership.lacksState(fleet.seen(host)))
                .filter(host -> fleet.answering(fleet.cluster().masters()).stream()
                        .anyMatch(master -> ownership.of(host).sharesAuthority(ownership.of(master))))
                .toList();
        return nodes.isEmpty()
                ? Decision.satisfied()
                : Reported.refused(
                        fleet,
                        "leaving",
                        "kha cannot drain or wipe nodes that are not adopted yet",
                        Remedies.of("first apply with " + nodes
                                + " still listed as masters or workers, and let them leave in a second apply"));
    }

    private static Remedies inTwoApplies(List<Host> holding, Fleet fleet) {
        return fleet.answering(holding).stream().map(fleet::seen).anyMatch(Roles::isUnadopted)
                ? Remedies.of("the cluster is not adopted yet: first apply with its masters still listed as masters,"
                        + " beside the new ones, and let them leave in a second apply")
                : Remedies.of("add the new hosts first, and let the old ones leave in a second apply");
    }

    private static Remedies wipeEtcd(Fleet fleet) {
        var wipe = Repairs.wipeUnusedEtcd(fleet);
        return wipe.when(!wipe.isEmpty()
                && fleet.answering(fleet.cluster().etcdMembers()).stream().anyMatch(host -> {
                    var member = EtcdMember.of(host, fleet);
                    return member.runs(fleet.seen(host)) && member.startedWithOtherMembers(fleet.seen(host));
                }));
    }

    /** Where no host that stays tells which cluster is meant, any host of its name may have it. */
    private static boolean mayBeOurs(Host host, Fleet fleet) {
        var ownership = new Ownership(fleet);
        return Ownership.hasName(host, fleet)
                && ownership.witnesses().stream()
                        .limit(1)
                        .noneMatch(witness -> ownership.of(witness).differsFrom(ownership.of(host)));
    }
}
