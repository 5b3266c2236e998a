package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.stream.Stream;

/** Deletes the nodes of masters that are being replaced before an upgrade, because kubeadm upgrades nothing while a master is not Ready. */
final class DeadMastersDeleted implements MaintenanceStep {
    @Override
    public String id() {
        return "upgrade/dead-nodes";
    }

    @Override
    public String title() {
        return "the API has no nodes of dead masters";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of();
    }

    /** Leaving hosts that run no pods, and masters that were installed anew. */
    static Stream<Host> hosts(Fleet fleet) {
        return Stream.concat(
                fleet.cluster().leaving().stream().filter(host -> !Leaving.runsPods(host, fleet)),
                fleet.answering(fleet.cluster().masters()).stream()
                        .filter(host ->
                                !fleet.seen(host).get(KubeadmRun.KUBELET).exists()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var upgrade = ControlPlaneUpgraded.isDue(fleet)
                || fleet.answering(ControlPlaneUpgraded.masters(fleet.cluster())).stream()
                        .anyMatch(m -> fleet.seen(m)
                                .get(ControlPlaneUpgraded.UNFINISHED.read())
                                .exists());
        return upgrade
                ? NodesDeleted.delete(hosts(fleet)
                        .filter(host -> seen.get(NodesDeleted.node(host)).status() != 404))
                : Decision.satisfied();
    }
}
