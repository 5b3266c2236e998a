package io.kha.k8s.internal.cluster;

import io.kha.Host;
import io.kha.Loss;
import io.kha.internal.nodes.NetworkAgents;
import io.kha.internal.objects.Doc;
import io.kha.internal.objects.RolloutStatus;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.RepairWaits;
import io.kha.internal.util.Lists;
import io.kha.k8s.internal.json.Pods;
import io.kha.k8s.internal.objects.Desired;
import io.kha.k8s.internal.objects.ObjectOps;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import java.util.List;
import java.util.Map;

/** Checks that all DaemonSets have in common. */
final class DaemonSets {
    private DaemonSets() {}

    /** The digest of the configuration that its pods are started with; empty when it carries none. */
    static String startedWith(Doc daemonSet) {
        return daemonSet.text("spec", "template", "metadata", "annotations", ObjectOps.DIGEST);
    }

    /** Whether the user has kept it from some nodes or from all, as Calico advises for kube-proxy beside its own proxy. */
    static boolean isRestricted(Doc daemonSet) {
        var pod = daemonSet.at("spec", "template", "spec");
        return !pod.at("affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
                        .equals(Doc.NOTHING)
                || pod.at("nodeSelector").texts().entrySet().stream()
                        .anyMatch(label -> !label.toString().endsWith("kubernetes.io/os=linux"));
    }

    /** Finds those of the nodes that have no pod of it that is ready. */
    static void everywhere(
            String name, Doc daemonSet, Pods pods, List<Host> nodes, String command, ApiCheck.Findings findings) {
        var remedy = Remedies.of("run ", Remedies.inspect(List.of(), command));
        var rolling = new RolloutStatus("DaemonSet", daemonSet).outdated().isPresent();
        var served = pods.onlyReady().nodes();
        for (var node : nodes) {
            if (served.contains(node.name())) {
                continue;
            }
            if (rolling) {
                findings.warning(
                        node.name(), name + " is restarting on this node", Retry.after("verify again in a minute"));
            } else {
                findings.error(node.name(), "no " + name + " pod is ready on this node", remedy);
            }
        }
    }

    /** Finds those with more old pods than the nodes that are down can have. The status counts misscheduled pods apart. */
    static void stalled(Seen api, ApiCheck.Findings findings) {
        var nodes = Doc.list(api, NodesReady.NODES).stream();
        var down = nodes.filter(node -> !node.is("Ready")).map(Doc::name).toList();
        var all = Records.ifKnown(() -> down.isEmpty() ? List.<Doc>of() : Doc.list(api, "/apis/apps/v1/daemonsets"));
        for (var set : all.orElse(List.of())) {
            var status = new RolloutStatus("DaemonSet", set);
            long old = set.number("status", "currentNumberScheduled") - status.updated();
            long unreachable = Math.min(
                    down.size() - set.number("status", "numberMisscheduled"),
                    set.number("status", "numberUnavailable"));
            if (status.replacesPods() && old > Math.max(0, unreachable)) {
                var what = "the DaemonSet " + set.namespace() + "/" + set.name() + " still runs old pods, and its"
                        + " rollout can stall while these nodes are not Ready: " + Lists.few(down);
                findings.warning("", what, RepairWaits.STALLED);
            }
        }
    }

    /** The merge patch that restarts its pods one after the other, carrying a new digest. */
    static Map<String, Object> restart(String digest) {
        return Map.of(
                "spec",
                Map.of("template", Map.of("metadata", Map.of("annotations", Map.of(ObjectOps.DIGEST, digest)))));
    }

    /** The loss if these objects of a network bring an agent to a cluster that has only other ones. */
    static List<Loss> besideAnother(List<Desired> network, Seen api, String step) {
        var agents = network.stream()
                .filter(each -> each.list().matches(".*/(daemonsets|installations)")
                        && NetworkAgents.is(Doc.parse(each.body()).node()))
                .toList();
        return Records.ifKnown(() -> agents.isEmpty()
                                || agents.stream()
                                        .anyMatch(each ->
                                                Doc.object(api, each.path()).isPresent())
                        ? List.<Doc>of()
                        : Doc.list(api, "/apis/apps/v1/daemonsets"))
                .orElse(List.of())
                .stream()
                .filter(other -> NetworkAgents.isAgent(other.node()))
                .limit(1)
                .map(other ->
                        Loss.of(Loss.NETWORK, Fleet.API.name(), other.name(), step, NetworkAgents.beside(other.name())))
                .toList();
    }
}
