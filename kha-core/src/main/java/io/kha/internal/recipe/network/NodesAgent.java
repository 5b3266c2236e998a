package io.kha.internal.recipe.network;

import io.kha.Addon;
import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Host;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.render.Flannel;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;

/** The wait for the network's agent on a node that was restarted. The node is Ready before, by the configuration that the agent has left. */
public final class NodesAgent {
    /** The API keeps what a pod was before the restart for a while, so its container has to be found among the host's processes too. */
    static final String RUNS = """
            pods=$(kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server "https://$2" --request-timeout 15s get pods --all-namespaces \\
              --field-selector "spec.nodeName=$1" -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}|\
            {.metadata.ownerReferences[0].kind} {.spec.hostNetwork}|{.status.conditions[?(@.type=="Ready")].status}|\
            {.status.containerStatuses[0].containerID}| {.spec.volumes[*].hostPath.path}{"\\n"}{end}') || exit
            while IFS='|' read -r name kind ready container paths; do
              [[ $kind = 'DaemonSet true' && $paths = *' /etc/cni'* && ! $name =~ ADDITIONS ]] || continue
              [[ $ready = True && $container ]] && grep -qs "${container##*/}" /proc/[0-9]*/cgroup && continue
              echo "the pod $name is not ready, so the node stays cordoned: see \\`kubectl describe pod\\`. If only a changed definition fixes the pod, $3" >&2
              exit 1
            done <<<"$pods"
            """.replace("ADDITIONS", NetworkAgents.ADDITIONS);

    private NodesAgent() {}

    /** No wait unless the network runs in pods, and is waited for. */
    public static List<Op> await(Host node, Cluster cluster) {
        return (cluster.network().kind() != Cni.Kind.NONE && !Flannel.inPods(cluster))
                        || !cluster.network().addons().stream().allMatch(Addon::waits)
                ? List.of()
                : List.of(new Op.Await(
                        "the CNI plugin's pod on " + node.name() + " is ready",
                        List.of(
                                "bash",
                                "-c",
                                RUNS,
                                "agent-ready",
                                node.name(),
                                cluster.endpoint().hostPort(),
                                cluster.network().addons().isEmpty()
                                        ? "first make that change with kubectl too"
                                        : "set wait: false for the network in that apply"),
                        Duration.ofMinutes(5),
                        Duration.ofSeconds(1)));
    }
}
