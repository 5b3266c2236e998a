package io.kha.internal.recipe.drift;

import io.kha.internal.recipe.node.KubernetesFiles;
import io.kha.internal.recipe.runtime.ContainerdNeed;
import io.kha.internal.recipe.runtime.NodeBinaries;
import io.kha.internal.recipe.state.KeptPrograms;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;

/** Finds the missing binaries that no running pod needs: the kubelet, the container runtime and the CNI plugins. */
final class LostBinaries implements Comparison {
    private static final String REINSTALL =
            "reinstall its package at the present version, or copy it from a similar node";

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.concat(
                List.of(NodeBinaries.read(scope.cluster().runtime().engine())),
                KeptPrograms.READS,
                ContainerdNeed.hosts(scope.cluster()).contains(scope.host()) ? ContainerdNeed.reads() : List.of());
    }

    @Override
    public List<Drift> drift(Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        var engine = cluster.runtime().engine();
        var binaries = new NodeBinaries(seen.get(NodeBinaries.read(engine)).out());
        var all = new ArrayList<Drift>();
        for (var path : binaries.missingOf("kubelet")) {
            all.add(sentAgain(lost(path, "the kubelet would not start again", REINSTALL, seen), seen, fleet));
        }
        for (var name : Lists.concat(binaries.missingOf(NodeBinaries.unit(engine)), binaries.missingOfContainers())) {
            if (!ContainerdNeed.isFromKha(seen, cluster)) { // ContainerdCheck reports those from kha
                all.add(lost(name, "the node cannot start containers, now or after a restart", REINSTALL, seen));
            }
        }
        for (var name : binaries.missingPlugins()) {
            var byHand =
                    "delete the pod network's pod on this node if that installs the plugin; otherwise " + REINSTALL;
            var plugin = lost("the CNI plugin " + name, "no new pod gets a network on the node", byHand, seen);
            all.add(sentAgain(plugin, seen, fleet));
        }
        return all;
    }

    private static Drift lost(String binary, String effect, String byHand, Seen seen) {
        return new Drift(
                Shown.plain(binary),
                Drift.Kind.BROKEN,
                "is missing, empty or not executable, so " + effect,
                Remedies.manual(byHand).on(seen.host()));
    }

    /** Advises an apply first where kha sends Kubernetes' binaries. A pod network may have brought plugins of its own. */
    private static Drift sentAgain(Drift lost, Seen seen, Fleet fleet) {
        var apply = Remedy.APPLY.as("apply a plan, which sends kha's binaries again");
        return KubernetesFiles.sent(fleet.cluster()) && !KeptPrograms.on(seen, fleet.cluster())
                ? new Drift(
                        lost.path(), Drift.Kind.LOST, lost.what(), apply.or("if it is not among them, ", lost.remedy()))
                : lost;
    }
}
