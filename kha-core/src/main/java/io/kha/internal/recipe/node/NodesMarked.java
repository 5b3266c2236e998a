package io.kha.internal.recipe.node;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Loss;
import io.kha.PlannedStep;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Gives nodes the labels and taints of their pools, lets masters run pods or not, and removes what an earlier definition has set. */
public final class NodesMarked extends FixedReadsStep implements MaintenanceStep, Destructive, Reviewer {
    private static final String UNKNOWN = "the labels and taints that the node has then";

    private final boolean restoring;

    /** @param restoring whether the plan replaces the cluster's objects, so that today's Nodes tell nothing */
    public NodesMarked(boolean restoring) {
        super(StepId.NODES_MARKS, "the nodes have their labels and taints", List.of(ApiLists.NODES));
        this.restoring = restoring;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var nodes = ApiLists.nodes(fleet);
        var ops = new ArrayList<Op>();
        for (var host : Where.nodes(fleet.cluster())) {
            differences(host, nodes, fleet).ifPresent(marks -> ops.addAll(ops(host, marks, fleet)));
        }
        return Decision.of("labels or taints differ from the definition", ops);
    }

    /** Decides on the nodes as they are now, and adds those that the plan makes anew. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        var now = fleet.advisory();
        var cluster = fleet.cluster();
        var nodes = known(now);
        var used = !cluster.pools().isEmpty() || cluster.mastersRunPods();
        var ops = new ArrayList<Op>();
        for (var host : Where.nodes(cluster)) {
            var marks = differences(host, nodes, now);
            if (marks.isPresent()) {
                ops.addAll(ops(host, marks.get(), fleet));
            } else if (used && mayDiffer(host, nodes, now)) {
                ops.add(op(host, "give " + host + " the definition's labels and taints", new Content.Later(UNKNOWN)));
            }
        }
        return Decision.of("labels or taints differ from the definition, or the nodes are new", ops);
    }

    /** The hosts that were nodes when this run began, while the API did not tell of them. Their first labels may end pods too. */
    private static List<Host> unseen(Fleet fleet, Supplier<List<Host>> atFirst) {
        return fleet.cachedForRun(NodesMarked.class, atFirst);
    }

    private boolean mayDiffer(Host host, Map<String, JsonNode> nodes, Fleet now) {
        var cluster = now.cluster();
        var isNew = now.answers(host) && !Roles.isNode(now.seen(host));
        if (Marks.note(host, cluster).isEmpty()) { // it may have marks to lose
            return restoring || (nodes.isEmpty() && !isNew);
        }
        // Some upgrades of kubeadm mark the masters again.
        return restoring
                || isNew
                || !nodes.containsKey(host.name())
                || (cluster.mastersRunPods() && cluster.masters().contains(host) && Pending.upgrade(now));
    }

    /** None if the API does not answer: the same plan may make it or bring it back. */
    private static Map<String, JsonNode> known(Fleet fleet) {
        return Known.orElse(() -> ApiLists.nodes(fleet), Map.of());
    }

    private static Optional<Marks> differences(Host host, Map<String, JsonNode> nodes, Fleet fleet) {
        return Optional.ofNullable(nodes.get(host.name()))
                .map(node -> new Marks(node, host, fleet.cluster()))
                .filter(Marks::differ);
    }

    private List<Op> ops(Host host, Marks marks, Fleet fleet) {
        var words = new ArrayList<String>();
        if (!marks.lacking().isEmpty()) {
            words.add("give " + host + " " + String.join(", ", marks.lacking()));
        }
        if (!marks.surplus().isEmpty()) {
            words.add("take from " + host + " " + String.join(", ", marks.surplus()));
        }
        // The patch has all of the node's taints, and others change those between a plan and its apply.
        var patch = new Cells.Cell<>(
                StepId.NODES_MARKS.id() + "/" + host + marks.patch(), UNKNOWN, _ -> Content.of(marks.patch()));
        var op = op(
                host,
                words.isEmpty()
                        ? "record on " + host + " which labels and taints come from the definition"
                        : String.join("; ", words),
                fleet.cells().content(patch, content -> content));
        if (restoring
                || (marks.areFirst() && !unseen(fleet, List::of).contains(host))
                || losses(host, marks, fleet.advisory()).isEmpty()) {
            return List.of(op);
        }
        // A plan that could not see the node or its pods names no loss. It lacks this request too, so its apply stops
        // here.
        var what = "check the labels and taints by which " + host + " loses pods or volumes";
        return List.of(
                new Op.Api(what, op.method(), op.path() + "?dryRun=All", op.contentType(), op.body(), Map.of()), op);
    }

    private static Op.Api op(Host host, String what, Content patch) {
        return new Op.Api(
                what,
                "PATCH",
                ApiLists.node(host).path(),
                "application/json-patch+json",
                patch,
                Map.of(ApiLists.NODES, Op.Unsettled.UNSETTLED));
    }

    /** A restore replaces today's pods anyway. */
    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        var nodes = restoring
                ? Map.<String, JsonNode>of()
                : Known.asked(() -> ApiLists.nodes(fleet)).orElse(Map.of());
        unseen(
                fleet,
                () -> fleet.answering(Where.nodes(fleet.cluster())).stream()
                        .filter(host -> nodes.isEmpty() && Known.orElse(() -> Roles.isNode(fleet.seen(host)), false))
                        .toList());
        return Where.nodes(fleet.cluster()).stream()
                .flatMap(host ->
                        differences(host, nodes, fleet).stream().flatMap(marks -> losses(host, marks, fleet).stream()))
                .toList();
    }

    private List<Loss> losses(Host host, Marks marks, Fleet fleet) {
        var what =
                "the Kubernetes API does not list the node's pods, so the plan cannot tell which pods the new labels or taints would evict";
        return Known.asked(() -> marks.losses(host).of(id(), fleet))
                .orElseGet(() -> List.of(Loss.of(Loss.UNKNOWN, host.name(), host.name(), id(), what)));
    }

    @Override
    public Review review() {
        return new Review(Topic.TAINTS, plan -> warnings(plan.fleet(), plan.steps()));
    }

    /** Warns of new taints that drive running pods away. Reads nothing itself. */
    private static List<Diagnostic> warnings(Fleet fleet, List<PlannedStep> steps) {
        if (!StepId.NODES_MARKS.isAmong(steps)) {
            return List.of();
        }
        var nodes = known(fleet);
        return Where.nodes(fleet.cluster()).stream()
                .flatMap(host -> differences(host, nodes, fleet).stream()
                        .flatMap(marks -> marks.newTaints().stream())
                        .filter(taint -> taint.effect().equals("NoExecute"))
                        .map(taint -> Reported.warning(
                                fleet,
                                host.name(),
                                "the taint " + taint
                                        + " immediately evicts all pods that do not tolerate it, regardless of their PodDisruptionBudgets",
                                Remedies.of(
                                                "run ",
                                                Remedies.command(
                                                        List.of(), "kubectl drain " + host + " --ignore-daemonsets"))
                                        .and(Remedy.APPLY.as(" before the apply and "))
                                        .and(Remedies.command(List.of(), "kubectl uncordon " + host), " after it")
                                        .or("or use the effect NoSchedule"))))
                .toList();
    }
}
