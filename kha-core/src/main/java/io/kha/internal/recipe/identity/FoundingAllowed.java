package io.kha.internal.recipe.identity;

import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;

/** Refuses to found a cluster while hosts of the definition are nodes of an earlier one, whose backups would no longer fit. */
public final class FoundingAllowed extends FixedReadsStep {
    public FoundingAllowed() {
        super(StepId.CLUSTER_FOUNDING, "the hosts are checked for an earlier cluster", Ownership.READS);
    }

    /** Whether the keys were put back on a master. Then existing-etcd/data refuses unless etcd has their cluster. */
    public static boolean hasKeysForExistingEtcd(Fleet fleet) {
        return fleet.cluster().etcd().existing().isPresent()
                && CaFiles.CLUSTER
                        .masterWithKey(fleet)
                        .filter(master ->
                                fleet.seen(master).file(PkiFiles.TOKEN_KEY).exists())
                        .isPresent();
    }

    /** Runs on masters, so that leaving a worker out is no way around it. */
    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (ControlPlane.existingCluster(fleet).isPresent()
                || !ControlPlane.allAnswer(fleet)) { // kubeadm/init refuses the latter
            return Decision.satisfied();
        }
        if (fleet.cluster().masters().stream().map(fleet::seen).anyMatch(Roles::isUnadopted)) {
            return Decision.satisfied(); // that master may well have the cluster, and host/claim refuses it
        }
        var nodes = Where.nodes(fleet.cluster()).stream()
                .filter(host -> Ownership.hasName(host, fleet) && Roles.isNode(fleet.seen(host)))
                .toList();
        var existing = fleet.cluster().etcd().existing().isPresent();
        if (nodes.isEmpty()) {
            return besideUnclaimed(fleet);
        }
        if (hasKeysForExistingEtcd(fleet)) {
            return Decision.satisfied();
        }
        var others =
                nodes.stream().filter(host -> !Ownership.isOurs(host, fleet)).toList();
        var back = existing
                ? Retry.after("put your copy of " + PkiFiles.FOLDER
                        + " on one master, and plan again: etcd still has the cluster")
                : Remedies.of("bring the cluster back by ", Remedy.RESTORE, ", which keeps the pods running");
        return Reported.refused(
                fleet,
                "new cluster",
                "no master has the cluster any more, but these hosts are nodes of one",
                (others.isEmpty() ? nodes : others) + ". An apply would create a new, empty cluster",
                others.isEmpty()
                        ? back.orAfter(
                                ". ",
                                "If nobody needs the cluster any more, ",
                                Remedy.RESET,
                                " removes it from the hosts")
                        : Remedies.of("first solve the problems that are listed for these hosts"));
    }

    /** A definition that is meant to adopt a cluster may lack its masters, as by a typo. */
    private static Decision besideUnclaimed(Fleet fleet) {
        var nodes = fleet.answering(fleet.cluster().workers()).stream()
                .filter(host -> Roles.isUnadopted(fleet.seen(host)))
                .toList();
        if (nodes.isEmpty() || hasKeysForExistingEtcd(fleet)) {
            return Decision.satisfied();
        }
        var server = Known.asked(() -> Roles.server(fleet.seen(nodes.getFirst()), Roles.KUBELET))
                .flatMap(found -> found)
                .map(found -> nodes.getFirst() + " uses the API server " + found + ". ");
        return Reported.refused(
                fleet,
                "new cluster",
                "no master in the definition has a cluster, but some workers are nodes of one",
                server.orElse(nodes + ". ") + "An apply would build a second, empty cluster",
                Remedies.of("to adopt that cluster, list its masters as masters, as ", Remedy.ADOPT.mention(), " does")
                        .or("for a new cluster, ", Remedy.FORGET.of(nodes)));
    }
}
