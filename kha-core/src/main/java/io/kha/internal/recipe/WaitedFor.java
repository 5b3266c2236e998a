package io.kha.internal.recipe;

import static io.kha.internal.logs.Suspects.CONTROL_PLANE;

import io.kha.Cluster;
import io.kha.internal.logs.Suspects;
import io.kha.internal.model.InitializedNodes;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.components.StaticPods;
import io.kha.internal.render.Flannel;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.util.List;
import java.util.stream.Stream;

/** Which programs an operation waits for. A wait must not end for a program that it does not need: a later step may mend that one. */
public final class WaitedFor {
    private static final List<String> OTHERS = List.of("kubelet", "kube-proxy", "flanneld", "keepalived", "nginx");

    private static final String ETCD = "etcd";
    private static final String APISERVER = "kube-apiserver";

    private WaitedFor() {}

    public static Suspects by(Op op, Cluster cluster) {
        var node = Suspects.ofNode(cluster);
        if (op instanceof Op.Await wait) {
            return new Suspects(named(wait.what(), node, cluster), false);
        }
        if (op instanceof Op.AwaitCondition wait && wait.condition().equals(InitializedNodes.CONDITION)) {
            return Suspects.NONE; // the kubelets have done their part
        }
        if (op instanceof Op.AwaitCondition wait) {
            var network = Flannel.inPods(cluster) && needsNetwork(wait.path());
            return new Suspects(network ? Lists.with(node, "kube-flannel") : node, false);
        }
        if (op instanceof Op.Exec exec) {
            var name = HostScript.name(exec).orElse(String.valueOf(exec.run()));
            // kubeadm has to stay: it puts the earlier manifests back, and a stacked etcd's data.
            var programs = ofCommand(name, exec.argv(), node, cluster);
            return new Suspects(programs, !programs.isEmpty() && !name.equals("upgrade"));
        }
        return Suspects.NONE;
    }

    /** Nodes and DNS pods do. A flannel that ends at each start is Ready for moments, and so its own wait may have passed. */
    private static boolean needsNetwork(String path) {
        return path.startsWith("/api/v1/nodes") || path.contains("k8s-app%3Dkube-dns");
    }

    /** The script set-kubelet is missing: new settings may be what mends a failing kubelet, and it soon tells the kubelet's errors itself. */
    private static List<String> ofCommand(String name, List<String> argv, List<String> node, Cluster cluster) {
        // An apiserver uses only the stacked member beside it, but any member of an external etcd.
        var api = cluster.etcd().isStacked() ? List.of(ETCD, APISERVER) : List.of(APISERVER);
        var all = Lists.concat(api, List.of("kube-controller-manager", "kube-scheduler"), node);
        var given = CONTROL_PLANE.stream()
                .filter(argv::contains)
                .flatMap(program -> program.equals(APISERVER) ? api.stream() : Stream.of(program))
                .toList();
        return switch (name) {
            case Names.INIT_RUN, Names.JOIN_RUN, "upgrade" -> Lists.concat(CONTROL_PLANE, node);
            case "await-node" -> cluster.binaries().isEmpty() ? all : node;
            // Expired certificates are renewed without a wait. The kubelet ends again and again until the next step.
            case "renew" -> argv.contains(StaticPods.AT_ONCE) ? List.of() : all;
            case "restart-pod", "rotate-control-plane", "set-control-plane" -> Lists.concat(given, node);
            case "etcd-servers", "set-endpoint" -> Lists.concat(api, node);
            case "etcd-flags", "etcd-patches" -> Lists.with(node, ETCD);
            case "rotate-etcd" -> argv.contains("issue-new") ? List.of() : Lists.with(node, ETCD);
            case "rotate-kubelet" -> node;
            case "set-dns", "set-kube-proxy", "upgrade-addons", "rotate-tokens" -> api;
            case "restore-addons", "restore-config", "restore-watchers" -> api;
            default -> List.of();
        };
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
