package io.kha.internal.recipe;

import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.step.Step;
import io.kha.transport.Read;
import java.util.List;

/** Refuses to found a cluster while hosts of the definition are nodes of an earlier one, whose backups would no longer fit. */
final class FoundingAllowed implements Step {
    static final String ID = "cluster/founding";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public String title() {
        return "no new cluster takes the place of an earlier one";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Ownership.READS;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        if (!Ownership.hasName(seen.host(), fleet)
                || !seen.get(KubeadmRun.KUBELET).exists()
                || ControlPlane.existingCluster(fleet).isPresent()
                || !ControlPlane.allAnswer(fleet) // kubeadm/init refuses that
                || !Ownership.isOurs(seen.host(), fleet)) { // and host/claim this
            return Decision.satisfied();
        }
        return Decision.refused(
                seen.host().name(),
                "the host is a node of the cluster " + fleet.cluster().name()
                        + ", but no master has that cluster any more, so an apply would found a new, empty one",
                "bring the cluster back by kha.restore(cluster, backup), which keeps the pods running. If nobody needs the cluster any more, kha.resetCluster(cluster) removes it from the hosts");
    }
}
