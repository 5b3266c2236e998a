package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Version;
import io.kha.internal.engine.Engine;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.node.VersionsCheck;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The versions of Kubernetes on the nodes that answer.
 *
 * @param masters those of the masters' control planes and kubelets, which differ while an upgrade has not ended
 * @param workers those of the workers' kubelets
 * @param joining the workers that are no nodes yet
 * @param kept whether a node has the binaries with which it was adopted
 */
public record RunningVersions(List<Version> masters, Map<Host, Version> workers, List<Host> joining, boolean kept) {

    /** Executes once on each of these nodes. */
    public static RunningVersions of(Engine engine, Cluster cluster, List<Host> nodes) throws InterruptedException {
        var kubelet = VersionsCheck.kubeletRead(cluster);
        var fleet = engine.read(cluster, nodes, _ -> Lists.with(Pending.versionReads(), kubelet, KubeletSkew.ADOPTED));
        var masters = new ArrayList<Version>();
        var workers = new HashMap<Host, Version>();
        var joining = new ArrayList<Host>();
        for (var node : fleet.answering(nodes)) {
            var seen = fleet.seen(node);
            var has = Known.orEmpty(() -> VersionsCheck.kubelet(seen, cluster));
            if (cluster.workers().contains(node)) {
                has.ifPresent(version -> workers.put(node, version));
                if (!Known.orElse(() -> Roles.isNode(seen), true)) {
                    joining.add(node);
                }
            } else if (has.isPresent()) {
                masters.add(has.get());
                Known.orEmpty(() -> VersionsCheck.orDefined(Pending.runningVersion(seen, cluster), cluster))
                        .ifPresent(masters::add);
            }
        }
        if (masters.isEmpty()) {
            ErrorCodes.requireAnswers(
                    fleet, cluster.masters(), "no reachable master reports the running Kubernetes version");
        }
        var kept = fleet.answering(nodes).stream()
                .anyMatch(node -> Known.orElse(() -> KubeletSkew.wasAdopted(fleet.seen(node)), false));
        return new RunningVersions(masters, workers, joining, kept);
    }
}
