package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import java.util.Optional;

/** Finds the masters that have a control plane, and the master that makes the first. */
final class ControlPlane {
    static final String MARK = "/var/lib/kha/control-plane";
    static final KubeadmRun INIT = new KubeadmRun("init", MARK);
    static final KubeadmRun JOIN = new KubeadmRun("join", MARK);

    private ControlPlane() {}

    /** Whether every master answers. A master that does not answer may have files or a control plane that no other has. */
    static boolean allAnswer(Fleet fleet) {
        return fleet.cluster().masters().stream().allMatch(fleet::answers);
    }

    /** A master that has a control plane. */
    static Optional<Host> existing(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .filter(m -> INIT.marked(fleet.seen(m)))
                .findFirst();
    }

    /** A host that proves that the cluster exists: a master with a control plane, or a member of an existing etcd. */
    static Optional<Host> existingCluster(Fleet fleet) {
        return existing(fleet).or(() -> existingEtcd(fleet));
    }

    /** An etcd member that still holds the data of a cluster, even if all masters were reset or replaced. */
    static Optional<Host> existingEtcd(Fleet fleet) {
        return fleet.answering(fleet.cluster().etcdMembers()).stream()
                .filter(m -> fleet.seen(m).file(EtcdFormed.MARK).exists())
                .findFirst();
    }

    /** The master that makes the first control plane: the one that has started to, else the first that answers. */
    static Optional<Host> firstMaster(Fleet fleet) {
        var answering = fleet.answering(fleet.cluster().masters());
        return answering.stream()
                .filter(m -> INIT.started(fleet.seen(m)))
                .findFirst()
                .or(() -> answering.stream().findFirst());
    }

    /** The refusal of work that would leave a master behind. */
    static Decision needsAll(String work) {
        return Decision.refused(
                "control plane",
                work + " needs all masters, and some do not answer",
                "make these masters reachable, or name dead ones in .leaving(..)");
    }
}
