package io.kha.internal.recipe.workloads;

import io.kha.Host;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.MissingNode;

/**
 * Waits for the workloads of the last drained node, then removes the notes of {@link DrainsPaced}. It ends an apply, so that it holds up
 * nothing that the workloads may need.
 */
public final class DrainsEnded extends FixedReadsStep implements MaintenanceStep {
    private final Function<Fleet, List<Host>> due;

    /** @param due the nodes that are still to be drained and come back */
    public DrainsEnded(Function<Fleet, List<Host>> due) {
        super(StepId.DRAINS_ENDED, "the evicted workloads have recovered", List.of(ApiLists.NODES));
        this.due = due;
    }

    @Override
    public Decision decide(Seen seen, Fleet planned) {
        var fleet = planned.advisory();
        var noted = ApiLists.items(fleet, ApiLists.NODES).stream()
                .filter(node -> !DrainsPaced.note(node).isEmpty())
                .toList();
        var missing = DrainsPaced.Missing.of(noted.stream(), Set.of(), fleet);
        var ops = new ArrayList<>(Lists.concat(uncordons(fleet), missing.waits()));
        ops.addAll(removals(Stream.concat(
                noted.stream().map(ApiLists::name), due.apply(fleet).stream().map(Host::name))));
        return Decision.of(missing.reason("drains have not finished"), ops);
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.of(
                "drains have not finished",
                removals(due.apply(fleet.advisory()).stream().map(Host::name)));
    }

    /** A removal that was interrupted and then called off leaves kha's cordon on a node that no step will uncordon. */
    private List<Op> uncordons(Fleet fleet) {
        var patch = Content.of("{\"metadata\": {\"annotations\": {\"" + DrainsPaced.CORDONED
                + "\": null}}, \"spec\": {\"unschedulable\": null}}");
        var nodes = ApiLists.nodes(fleet);
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(host -> nodes.getOrDefault(host.name(), MissingNode.getInstance())
                        .at("/metadata/annotations")
                        .has(DrainsPaced.CORDONED))
                .filter(host -> !due.apply(fleet).contains(host))
                .map(host ->
                        ApiLists.merge("uncordon " + host, ApiLists.node(host).path(), patch, ApiLists.NODES))
                .toList();
    }

    private static List<Op> removals(Stream<String> nodes) {
        return nodes.distinct()
                .sorted()
                .map(node -> ApiLists.merge(
                        "remove kha's readiness annotation from " + node,
                        ApiLists.NODES.path() + "/" + node,
                        DrainsPaced.patch(""),
                        ApiLists.NODES))
                .toList();
    }
}
