package io.kha.internal.recipe.node;

import io.kha.Host;
import io.kha.internal.model.ObjectConditions;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;

/** Waits for the Nodes that are to get labels and taints. They need not be Ready: the network may come later, and may need the labels. */
public final class NodesListed extends FixedReadsStep implements MaintenanceStep {
    public NodesListed() {
        super(StepId.NODES_LISTED, "the new nodes have registered", List.of(ApiLists.NODES));
    }

    @Override
    public String shownAs() {
        return StepId.NODES_MARKS.id();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var marked = marked(fleet);
        return marked.isEmpty() || ApiLists.nodes(fleet).keySet().containsAll(marked)
                ? Decision.satisfied()
                : await(marked);
    }

    /** An apply may always wait, so a plan need not show it. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return Decision.satisfied();
    }

    private static List<String> marked(Fleet fleet) {
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(host -> !Marks.note(host, fleet.cluster()).isEmpty())
                .map(Host::name)
                .toList();
    }

    private static Decision await(List<String> names) {
        return Decision.change(
                "not all hosts are nodes yet",
                new Op.AwaitCondition(
                        "the API has the nodes that are to get labels and taints",
                        ApiLists.NODES.path(),
                        names,
                        0,
                        ObjectConditions.LISTED,
                        Duration.ofMinutes(5),
                        Duration.ofSeconds(1)));
    }
}
