package io.kha.internal.logs;

import io.kha.Cluster;
import io.kha.internal.nodes.Runtimes;
import java.util.List;

/**
 * The programs that an operation waits for. Their logs explain its failure.
 *
 * @param programs the names of units or static pods
 * @param stoppable whether a detached command may be ended once it cannot succeed; if not, it goes on without kha
 */
public record Suspects(List<String> programs, boolean stoppable) {
    public static final Suspects NONE = new Suspects(List.of(), false);

    public static final List<String> CONTROL_PLANE =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    /** The programs that run the pods of a node. */
    public static List<String> ofNode(Cluster cluster) {
        return List.of("kubelet", Runtimes.unit(cluster.runtime()).replace(".service", ""));
    }
}
