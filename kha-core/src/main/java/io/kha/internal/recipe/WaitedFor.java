package io.kha.internal.recipe;

import io.kha.Cluster;
import io.kha.internal.logs.Awaiting;
import io.kha.internal.logs.Suspects;
import io.kha.internal.nodes.InitializedNodes;
import io.kha.internal.render.Flannel;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;

/** Which programs an operation waits for: those that its step has named, or for a wait on the API those that run pods. */
public final class WaitedFor {
    private WaitedFor() {}

    public static Suspects by(Op op, Cluster cluster) {
        var node = Suspects.ofNode(cluster);
        return switch (op) {
            // The kubelets have done their part.
            case Op.AwaitCondition wait when wait.condition().equals(InitializedNodes.CONDITION) -> Suspects.NONE;
            case Op.AwaitCondition wait -> {
                var network = Flannel.inPods(cluster) && needsNetwork(wait.path());
                yield new Suspects(network ? Lists.with(node, "kube-flannel") : node, false);
            }
            default -> {
                var named = Awaiting.of(op);
                var programs = named.programs(cluster);
                yield new Suspects(programs, op instanceof Op.Exec && named.stoppable() && !programs.isEmpty());
            }
        };
    }

    /** Nodes and DNS pods do. A flannel that ends at each start is Ready for moments, and so its own wait may have passed. */
    private static boolean needsNetwork(String path) {
        return path.startsWith("/api/v1/nodes") || path.contains("k8s-app%3Dkube-dns");
    }
}
