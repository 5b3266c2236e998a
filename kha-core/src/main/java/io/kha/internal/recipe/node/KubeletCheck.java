package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdData;
import io.kha.internal.recipe.etcdmember.StartFault;
import io.kha.internal.recipe.host.Swap;
import io.kha.internal.recipe.runtime.RuntimeReady;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Engine;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports a kubelet or a runtime that does not run, and the two most frequent reasons: swap, and another cgroup driver than the runtime's. */
public final class KubeletCheck extends NamedCheck implements ClassifyingCheck {
    public KubeletCheck() {
        super("kubelet/starts", Where::nodes);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                List.of(Swap.ACTIVE, Roles.KUBELET),
                KubeletDriver.reads(scope.cluster()),
                StartFault.nodeReads(scope.cluster()));
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var findings = new ArrayList<Finding>();
        for (var node : fleet.answering(Where.nodes(fleet.cluster()))) {
            var seen = fleet.seen(node);
            if (!seen.get(Roles.KUBELET).exists()) {
                continue; // not a node yet
            }
            var settings = new ArrayList<Diagnostic>();
            if (Swap.hinders(fleet.cluster(), node)
                    && seen.get(Swap.ACTIVE).out().lines().count() > 1) {
                settings.add(error(
                        fleet,
                        node.name(),
                        "swap is on, so the kubelet does not start",
                        Remedy.APPLY.as("apply a plan, which turns swap off")));
            }
            KubeletDriver.other(seen, fleet.cluster()).ifPresent(own -> settings.add(driver(seen, own, fleet)));
            settings.forEach(it -> findings.add(new Finding(it).root(Rank.SETTING)));
            if (settings.isEmpty() && !isHeldBack(seen, fleet)) {
                stopped(seen, fleet.cluster()).ifPresent(findings::add);
            }
        }
        return findings;
    }

    /** kha keeps the kubelet from starting a stacked member without its data, and etcd's check reports that. */
    private static boolean isHeldBack(Seen seen, Fleet fleet) {
        return fleet.cluster().etcd().isStacked()
                && Known.orEmpty(() -> EtcdData.trouble(seen, fleet)).isPresent();
    }

    /** In a cluster from binaries, the check of all units reports the kubelet. */
    private Optional<Finding> stopped(Seen seen, Cluster cluster) {
        var fault =
                cluster.binaries().isEmpty() ? StartFault.ofNode(seen, cluster) : StartFault.ofRuntime(seen, cluster);
        return fault.map(it -> new Finding(
                        it.next(seen.host()).to(error(seen.host().name(), it.what(), ""), cluster.wording()))
                .root(it.rank(), it.cause().withRemedies(it.next(seen.host()).text(cluster.wording()), List.of())));
    }

    private Diagnostic driver(Seen seen, String own, Fleet fleet) {
        var cluster = fleet.cluster();
        var docker = cluster.runtime().engine() == Engine.DOCKER;
        var runtime = RuntimeReady.cgroupDriver(seen, cluster);
        return error(
                fleet,
                seen.host().name(),
                "the kubelet has the cgroup driver " + own + ", but " + cluster.runtime() + " has " + runtime + ", so "
                        + (docker ? "the kubelet does not start" : "pods fail to start or lose their limits"),
                docker
                        ? Remedy.APPLY.as("apply a plan, which gives the kubelet Docker's cgroup driver")
                        : KubeletDriver.remedy(own, cluster).on(seen.host()));
    }
}
