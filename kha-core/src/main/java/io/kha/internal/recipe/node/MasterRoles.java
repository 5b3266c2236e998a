package io.kha.internal.recipe.node;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.releases.Release;
import io.kha.internal.step.Cells;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Gives a master its role again after its node was deleted: kubeadm marks a node only when it joins. A master that has the label and no
 * taint stays so, because that is how users let masters run pods. Decides on the cluster as it is now, also in a plan.
 */
public final class MasterRoles extends FixedReadsStep implements MaintenanceStep {
    public MasterRoles() {
        super(StepId.NODES_ROLES, "the masters have their role label", List.of(ApiLists.NODES));
    }

    @Override
    public Decision decide(Seen seen, Fleet planned) {
        var fleet = planned.advisory();
        var nodes = ApiLists.items(fleet, ApiLists.NODES);
        var marked = nodes.stream().filter(ApiLists::isMaster).toList();
        var cluster = fleet.cluster();
        // As the other masters are, or are again after this apply.
        var tainting = !cluster.mastersRunPods()
                && (marked.isEmpty()
                        || marked.stream().anyMatch(each -> NodeRoles.isTaintedMaster(each) || Marks.runsPods(each)));
        var release = Release.of(fleet.cluster());
        var ops = new ArrayList<Op>();
        for (var master : fleet.answering(cluster.masters())) {
            // This plan may give a master its lost kubeconfig back.
            if (!fleet.seen(master).file(Notes.MASTER).exists()
                    || !(Roles.isMaster(fleet.seen(master)) || Roles.isMaster(planned.seen(master)))) {
                continue;
            }
            var node = nodes.stream()
                    .filter(each -> ApiLists.name(each).equals(master.name()))
                    .findFirst();
            if (node.isPresent() ? ApiLists.isMaster(node.get()) : !release.isMaintained()) {
                continue;
            }
            if (node.isEmpty()) {
                ops.add(new Op.AwaitCondition(
                        master + " is a node again",
                        ApiLists.NODES.path(),
                        List.of(master.name()),
                        0,
                        "Ready",
                        Duration.ofMinutes(5),
                        Duration.ofSeconds(1)));
            }
            // The patch replaces all taints, and those of a new node change from moment to moment.
            var patch = new Cells.Cell<>(
                    StepId.NODES_ROLES.id() + "/" + master,
                    "the node's other taints",
                    _ -> patch(node, tainting, master, cluster));
            ops.add(ApiLists.merge(
                    "give " + master + " the label " + (tainting ? "and the taint " : "") + "of a master",
                    ApiLists.node(master).path(),
                    fleet.cells().content(patch, content -> content),
                    ApiLists.NODES));
        }
        return Decision.of("the Node object was recreated without its control plane role", ops);
    }

    /** Without an API nothing is known of the nodes; the next plan tells. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    private static Content patch(Optional<JsonNode> node, boolean tainting, Host master, Cluster cluster) {
        var labels = new TreeMap<String, String>();
        Release.of(cluster).masterLabels().forEach(label -> labels.put(label, ""));
        if (cluster.mastersRunPods()) {
            labels.remove(NodeRoles.NO_BALANCERS);
        }
        var patch = new TreeMap<String, Object>(Map.of("metadata", Map.of("labels", labels)));
        if (tainting && node.filter(NodeRoles::isTaintedMaster).isEmpty()) {
            var others = node.isPresent()
                    ? Lists.stream(node.get().at("/spec/taints"))
                    : cluster.node(master).taints().stream().map(Marks::json);
            var own = Marks.json(Marks.masterTaint(cluster));
            patch.put(
                    "spec",
                    Map.of("taints", Stream.concat(others, Stream.of(own)).toList()));
        }
        return ApiLists.json(patch);
    }
}
