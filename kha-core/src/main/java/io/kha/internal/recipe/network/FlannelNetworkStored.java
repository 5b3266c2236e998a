package io.kha.internal.recipe.network;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.etcdmember.Etcdctl;
import io.kha.internal.render.Flanneld;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Writes the pods' network into etcd, by the API that flanneld reads. The first member that answers does so. */
public final class FlannelNetworkStored extends FixedReadsStep {
    private static final String KEY = Flanneld.PREFIX + "/config";

    public FlannelNetworkStored() {
        super(
                StepId.BINARIES_FLANNEL_NETWORK,
                "etcd has flanneld's network",
                scope -> List.of(stored(Etcdctl.of(scope.cluster(), scope.inventory()))));
    }

    private static Read.Command stored(Etcdctl etcdctl) {
        return Read.passing(
                etcdctl.ofFlanneld(List.of("get", "--quorum", KEY), List.of("get", "--print-value-only", KEY))
                        .toArray(String[]::new));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var etcdctl = Etcdctl.of(fleet.cluster(), fleet.inventory());
        var network = Flanneld.network(fleet.cluster());
        if (fleet.answering(fleet.cluster().etcdMembers()).indexOf(seen.host()) > 0
                || seen.get(stored(etcdctl)).out().strip().equals(network)) {
            return Decision.satisfied();
        }
        return Decision.change(
                KEY + " is missing or differs",
                NeededOps.command(
                        etcdctl.ofFlanneld(List.of("set", KEY, network), List.of("put", KEY, network)),
                        Duration.ofMinutes(1),
                        Map.of()));
    }
}
