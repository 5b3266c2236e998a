package io.kha.internal.recipe.hardening;

import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.render.UnitFiles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** After the definition has dropped its hardening, and the member runs as root again: gives root the data, and removes the kubelet's drop-in. */
public final class HardeningUndone extends FixedReadsStep implements MaintenanceStep {
    public HardeningUndone() {
        super(
                StepId.HARDENING_UNDONE,
                "hardening that was removed from the definition is reverted",
                List.of(HostHardened.NOTE, Read.file(HardenedFiles.DROP_IN)));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (cluster.hardening().isPresent() || !seen.get(HostHardened.NOTE).exists()) {
            return Decision.satisfied();
        }
        var ops = new ArrayList<>(NeededOps.removed(seen, HardenedFiles.DROP_IN));
        if (Where.isNode(cluster, seen.host())) {
            ops.add(new Op.Unit(Names.KUBELET, Op.Unit.Action.RELOAD));
            if (cluster.binaries().isEmpty() && KubernetesFiles.sent(cluster) && !KeptPrograms.on(seen, cluster)) {
                // The drop-in has set them to 0600 again when the kubelet restarted in this apply.
                ops.add(Drift.run(List.of("chmod", "0644", KubernetesFiles.UNIT, UnitFiles.KUBEADM_DROP_IN)));
            }
        }
        if (cluster.etcdMembers().contains(seen.host())) {
            ops.add(Drift.run(EtcdUser.chown(NeededOps.ROOT, cluster)));
            ops.add(Drift.run(Lists.concat(List.of("chmod", "0600"), EtcdUser.KEYS)));
        }
        ops.add(new Op.Remove(HostHardened.NOTE.path()));
        return Decision.change("the host was hardened", ops);
    }
}
