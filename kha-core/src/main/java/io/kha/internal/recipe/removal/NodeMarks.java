package io.kha.internal.recipe.removal;

import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.node.Marks;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Warns of the labels and taints that are deleted with a node, and that a new join does not bring back. */
final class NodeMarks {
    /** What kubelets, kubeadm and Kubernetes' controllers put on a node. */
    private static final Pattern AUTOMATIC = Pattern.compile(
            "(beta\\.)?kubernetes\\.io/(hostname|os|arch)|node-role\\.kubernetes\\.io/(control-plane|master)"
                    + "|node\\.kubernetes\\.io/(not-ready|unreachable|unschedulable|network-unavailable|\\w+-pressure)"
                    + "|node\\.cloudprovider\\.kubernetes\\.io/(uninitialized|shutdown)");

    private NodeMarks() {}

    /** Uses what {@link NodesDeleted} has read, and reads nothing itself. */
    static List<Diagnostic> warnings(List<Host> deleted, Fleet fleet) {
        return deleted.stream()
                .flatMap(host -> node(host, fleet).flatMap(node -> warning(node, fleet)).stream())
                .toList();
    }

    private static Optional<JsonNode> node(Host host, Fleet fleet) {
        // The plan's losses say that the API does not answer.
        return Known.orEmpty(() -> ApiLists.object(fleet, ApiLists.node(host)));
    }

    private static Optional<Diagnostic> warning(JsonNode node, Fleet fleet) {
        var flags = fleet.cluster().kubeadm().extraArgs(Kubeadm.Component.KUBELET);
        var labels = node.at("/metadata/labels").properties().stream()
                .filter(label -> !AUTOMATIC.matcher(label.getKey()).matches())
                .filter(label -> !label.getKey().equals(NodeRoles.NO_BALANCERS) || !ApiLists.isMaster(node))
                .filter(label -> !Marks.isOwn(node, label.getKey()))
                .map(label -> label.getKey() + "=" + asText(label.getValue()))
                .filter(Predicate.not(
                        List.of(flags.getOrDefault("node-labels", "").split(","))::contains))
                .collect(Collectors.joining(" "));
        var taints = Lists.stream(node.at("/spec/taints"))
                .map(NodeRoles::taint)
                .filter(taint -> !AUTOMATIC.matcher(taint.key()).matches() && !Marks.isOwn(node, taint))
                .map(taint -> taint.key() + "=" + taint.value() + ":" + taint.effect())
                .filter(Predicate.not(
                        List.of(flags.getOrDefault("register-with-taints", "").split(","))::contains))
                .collect(Collectors.joining(" "));
        var name = ApiLists.name(node);
        var lost = new ArrayList<String>();
        var commands = new ArrayList<Remedies>();
        new TreeMap<>(Map.of("label", labels, "taint", taints)).forEach((kind, marks) -> {
            if (!marks.isEmpty()) {
                lost.add("the " + kind + (marks.contains(" ") ? "s " : " ") + marks.replace(" ", ", "));
                var command = Remedies.command(List.of(), "kubectl " + kind + " node " + name + " " + marks);
                commands.add(Remedies.of(commands.isEmpty() ? "" : " and ", command));
            }
        });
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(Reported.warning(
                        fleet,
                        name,
                        "the node is deleted with " + String.join(" and ", lost),
                        Remedies.manual("if the host joins again, run ").and(commands.toArray())));
    }
}
