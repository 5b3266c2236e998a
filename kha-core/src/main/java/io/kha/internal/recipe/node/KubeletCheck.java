package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.host.Swap;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.util.Lists;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Names the two most frequent reasons for which a kubelet does not start: swap, and another cgroup driver than the runtime's. */
public final class KubeletCheck extends NamedCheck {
    public KubeletCheck() {
        super("kubelet/starts", Where::nodes);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(List.of(Swap.ACTIVE, Roles.KUBELET), KubeletDriver.reads(scope.cluster()));
    }

    @Override
    public List<Finding> findings(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        for (var node : fleet.answering(Where.nodes(fleet.cluster()))) {
            var seen = fleet.seen(node);
            if (!seen.get(Roles.KUBELET).exists()) {
                continue; // not a node yet
            }
            if (Swap.hinders(fleet.cluster(), node)
                    && seen.get(Swap.ACTIVE).out().lines().count() > 1) {
                findings.add(error(
                        node.name(),
                        "swap is on, so the kubelet does not start",
                        "apply a plan, which turns swap off"));
            }
            KubeletDriver.other(seen, fleet.cluster())
                    .ifPresent(own -> findings.add(driver(seen, own, fleet.cluster())));
        }
        return findings;
    }

    private Finding driver(Seen seen, String own, Cluster cluster) {
        var docker = cluster.runtime().engine() == Engine.DOCKER;
        var runtime = RuntimeReady.cgroupDriver(seen, cluster);
        return error(
                seen.host().name(),
                "the kubelet has the cgroup driver " + own + ", but " + cluster.runtime() + " has " + runtime + ", so "
                        + (docker ? "the kubelet does not start" : "pods fail to start or lose their limits"),
                docker ? "apply a plan, which gives the kubelet Docker's driver" : KubeletDriver.remedy(own, cluster));
    }
}
