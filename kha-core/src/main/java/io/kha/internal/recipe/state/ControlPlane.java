package io.kha.internal.recipe.state;

import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.step.Decision;
import io.kha.transport.Read;
import io.kha.transport.RunState;
import java.util.List;
import java.util.Optional;

/** Finds the masters that have a control plane, and the master that makes the first. */
public final class ControlPlane {

    private ControlPlane() {}

    /** Whether every master answers. A master that does not answer may have files or a control plane that no other has. */
    public static boolean allAnswer(Fleet fleet) {
        return fleet.cluster().masters().stream().allMatch(fleet::answers);
    }

    /** A master that has a control plane. */
    public static Optional<Host> existing(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> Roles.isMaster(fleet.seen(m)))
                .findFirst();
    }

    /** Refuses work on a running cluster if all masters answer, and none is a node. */
    public static Optional<Decision> notBuilt(Fleet fleet) {
        boolean bare = fleet.cluster().masters().stream()
                .allMatch(m -> fleet.answers(m) && !Roles.isMaster(fleet.seen(m)) && !Roles.isNode(fleet.seen(m)));
        var remedy = Remedies.of("to build the cluster, ", Remedy.APPLY.run())
                .or("or use a definition that names a running master of the cluster");
        return bare
                ? Optional.of(ErrorCodes.refused(
                        fleet, ErrorCode.NOT_BUILT, "masters", "no master has a control plane", remedy))
                : Optional.empty();
    }

    /** A host that proves that the cluster exists: a master with a control plane, or a member of an existing etcd. */
    public static Optional<Host> existingCluster(Fleet fleet) {
        return existing(fleet).or(() -> existingEtcd(fleet));
    }

    /** An etcd member that still holds the data of a cluster, even if all masters were reset or replaced. */
    public static Optional<Host> existingEtcd(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(m -> fleet.seen(m).file(Notes.ETCD_FORMED).exists())
                .findFirst();
    }

    /** Whether an external etcd and the keys are there, as in an interrupted build, so that a first control plane loses nothing. */
    public static boolean canBeStarted(Fleet fleet) {
        var keys = List.of(PkiFiles.CLUSTER_CA + PkiFiles.CERTIFICATE, PkiFiles.TOKEN_KEY);
        return !fleet.cluster().etcd().isStacked()
                && existing(fleet).isEmpty()
                && existingEtcd(fleet).isPresent()
                && fleet.answering(fleet.cluster().masters()).stream()
                        .map(fleet::seen)
                        .anyMatch(seen ->
                                keys.stream().allMatch(key -> seen.file(key).isFile()));
    }

    /** Whether a master has joined a stacked etcd. A first build marks the members only after all have joined. */
    public static boolean hasJoinedMember(Fleet fleet) {
        var cluster = fleet.cluster();
        return cluster.etcd().isStacked()
                && fleet.answering(cluster.masters()).stream()
                        .map(fleet.advisory()::seen)
                        .anyMatch(seen -> Roles.hasControlPlane(seen)
                                && (Roles.isMaster(seen)
                                        || seen.get(new Read.Run(Names.JOIN_RUN))
                                                .succeeded())
                                && seen.get(EtcdFolder.read(cluster)).exists());
    }

    /** The master that makes the first control plane: the one that has started to, else the first that answers. */
    public static Optional<Host> firstMaster(Fleet fleet) {
        var answering = fleet.answering(fleet.cluster().masters());
        return answering.stream()
                .filter(m -> fleet.seen(m).get(new Read.Run(Names.INIT_RUN)).status() != RunState.Status.ABSENT)
                .findFirst()
                .or(() -> answering.stream().findFirst());
    }

    public static List<Host> away(Fleet fleet) {
        return Repairs.away(fleet.cluster().masters(), fleet);
    }

    /** Postpones work that would leave a master behind. */
    public static Decision needsAll(Fleet fleet, String work) {
        return Repairs.postponement(work + " needs all masters", away(fleet), fleet);
    }
}
