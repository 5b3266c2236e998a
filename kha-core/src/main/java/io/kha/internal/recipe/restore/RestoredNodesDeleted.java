package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.internal.nodes.NodeRoles;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.removal.NodesDeleted;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.workloads.DrainsPaced;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Content;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.MissingNode;

/** Deletes the backup's nodes whose hosts are gone or were installed anew. They look Ready, so no host could join under their names. Lifts kha's cordons from the others. */
final class RestoredNodesDeleted extends FixedReadsStep {
    private static final Content UNCORDON = Content.of("{\"metadata\": {\"annotations\": {\"" + DrainsPaced.CORDONED
            + "\": null, \"" + NodeRoles.READY_BEFORE + "\": null}}, \"spec\": {\"unschedulable\": null}}");

    private final Restore restore;

    RestoredNodesDeleted(Restore restore) {
        super(StepId.RESTORE_NODES, "the Node objects of lost hosts are deleted", List.of(ApiLists.NODES));
        this.restore = restore;
    }

    private List<Host> lost(Fleet fleet) {
        var kept = Stream.concat(Where.nodes(fleet.cluster()).stream(), fleet.cluster().leaving().stream())
                .filter(host -> fleet.answers(host)
                        ? fleet.seen(host).get(Roles.KUBELET).exists()
                        : restore.backup().isEmpty()
                                || !fleet.cluster().leaving().contains(host))
                .map(Host::name)
                .toList();
        // An unfinished first build has no history that would name its dead masters.
        var dead = restore.history().filter(it -> it.applied().isEmpty()).stream()
                .flatMap(_ -> fleet.cluster().leaving().stream());
        var defined = Stream.concat(Where.nodes(fleet.cluster()).stream(), dead)
                .map(Host::name)
                .toList();
        // A node that no definition names, as after a join command, may well live.
        var had = restore.backup().isPresent() ? restore.ownNodes() : new RestoreProgress(fleet).nodes();
        return Stream.concat(had.stream(), defined.stream())
                .distinct()
                .filter(name -> !kept.contains(name))
                .map(name -> new Host(name, "", 0))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var there = ApiLists.nodes(fleet);
        return decide(
                fleet,
                there::containsKey,
                name -> there.getOrDefault(name, MissingNode.getInstance())
                        .at("/metadata/annotations")
                        .has(DrainsPaced.CORDONED));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return decide(fleet, _ -> true, _ -> true);
    }

    private Decision decide(Fleet fleet, Predicate<String> exists, Predicate<String> cordoned) {
        var deleted =
                lost(fleet).stream().filter(host -> exists.test(host.name())).map(NodesDeleted::deletion);
        // The drain that the backup caught may have ended since, and then no host knows of it.
        var uncordoned = FormerCluster.nodes(fleet).stream()
                .filter(host -> restore.kind() == Restore.Kind.RESTORE && cordoned.test(host.name()))
                .map(host ->
                        ApiLists.merge("uncordon " + host, ApiLists.node(host).path(), UNCORDON, ApiLists.NODES));
        return Decision.of(
                "the backup has nodes of lost hosts, or nodes that kha had cordoned",
                Stream.concat(deleted, uncordoned).toList());
    }
}
