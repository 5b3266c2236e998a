package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.engine.Engine;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The versions of Kubernetes on the nodes that answer.
 *
 * @param masters those of the masters' control planes and kubelets, which differ while an upgrade has not ended
 * @param workers those of the workers' kubelets
 * @param joining the workers that are no nodes yet
 */
public record RunningVersions(List<Version> masters, Map<Host, Version> workers, List<Host> joining) {

    /** Executes once on each of these nodes. */
    public static RunningVersions of(Engine engine, Cluster cluster, List<Host> nodes) throws InterruptedException {
        Read<?> kubelet =
                cluster.binaries().isPresent() ? Read.text(UnitProgram.KUBELET.unitPath()) : KubernetesPresent.KUBELET;
        var fleet = engine.read(cluster, nodes, host -> Lists.with(Pending.versionReads(), kubelet));
        var masters = new ArrayList<Version>();
        var workers = new HashMap<Host, Version>();
        var joining = new ArrayList<Host>();
        for (var node : fleet.answering(nodes)) {
            var seen = fleet.seen(node);
            var has = Known.orEmpty(() -> kubelet(seen, cluster));
            if (cluster.workers().contains(node)) {
                has.ifPresent(version -> workers.put(node, version));
                if (!Known.orElse(() -> Roles.isNode(seen), true)) {
                    joining.add(node);
                }
            } else if (has.isPresent()) {
                masters.add(has.get());
                Known.orEmpty(() -> orDefined(Pending.runningVersion(seen, cluster), cluster))
                        .ifPresent(masters::add);
            }
        }
        return new RunningVersions(masters, workers, joining);
    }

    private static Optional<Version> kubelet(Seen seen, Cluster cluster) {
        if (!Roles.isNode(seen)) {
            return Optional.empty();
        }
        return cluster.binaries().isPresent()
                ? orDefined(Pending.unitVersion(UnitProgram.KUBELET, seen, cluster), cluster)
                : KubeletSkew.version(KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET)));
    }

    private static Optional<Version> orDefined(Optional<String> other, Cluster cluster) {
        return KubeletSkew.version(other.orElse(cluster.kubernetes().toString()));
    }
}
