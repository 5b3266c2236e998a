package io.kha.internal.recipe;

import static io.kha.internal.logs.Suspects.CONTROL_PLANE;

import io.kha.Cluster;
import io.kha.internal.logs.Suspects;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.render.Flannel;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Which programs an operation waits for. A wait must not end for a program that it does not need: a later step may mend that one. */
public final class WaitedFor {
    private static final List<String> OTHERS = List.of("kubelet", "kube-proxy", "flanneld", "keepalived", "nginx");

    /** The commands that start programs of a node and wait for them, apart from the scripts that restart one. */
    private static final Set<String> STARTING = Set.of(Names.INIT_RUN, Names.JOIN_RUN, "uncordon");

    private WaitedFor() {}

    public static Suspects by(Op op, Cluster cluster) {
        var node = Suspects.ofNode(cluster);
        if (op instanceof Op.Await wait) {
            return new Suspects(named(wait.what(), node, cluster), false);
        }
        if (op instanceof Op.AwaitCondition wait) { // a node is not Ready without its network
            var network = Flannel.inPods(cluster) && wait.path().startsWith("/api/v1/nodes");
            return new Suspects(network ? Lists.with(node, "kube-flannel") : node, false);
        }
        if (op instanceof Op.Exec exec) {
            var name = HostScript.name(exec).orElse(String.valueOf(exec.run()));
            // kubeadm has to stay: it puts the earlier manifests back, and a stacked etcd's data.
            var upgrade = name.equals("upgrade");
            // New settings may be what mends a kubelet that fails, and their script soon tells the kubelet's errors
            // itself.
            var restarts = HostScript.restarts(exec) && !name.equals("set-kubelet") && !renewsExpired(name, exec);
            if (upgrade || restarts || STARTING.contains(name)) {
                return new Suspects(Lists.concat(CONTROL_PLANE, node), !upgrade);
            }
        }
        return Suspects.NONE;
    }

    /** That script waits for nothing. The kubelet's certificate has expired too, so it ends again and again until the next step. */
    private static boolean renewsExpired(String script, Op.Exec exec) {
        return script.equals("renew") && exec.argv().contains(StaticPods.AT_ONCE);
    }

    /** The programs that the words of a wait name, and for a pod those that run it. */
    private static List<String> named(String what, List<String> node, Cluster cluster) {
        var words = List.of(what.split("[ ',:]", -1));
        var named = Stream.concat(CONTROL_PLANE.stream(), OTHERS.stream())
                .filter(program -> words.contains(program) || words.contains(program.replace("kube-", "")))
                .toList();
        var inPod = cluster.binaries().isEmpty()
                && named.stream()
                        .anyMatch(program ->
                                program.equals("etcd") ? cluster.etcd().isStacked() : CONTROL_PLANE.contains(program));
        return inPod || named.contains("kubelet") || words.contains("Ready")
                ? Stream.concat(named.stream(), node.stream()).distinct().toList()
                : named;
    }
}
