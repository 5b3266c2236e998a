package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.removal.NodesDeleted;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import java.util.List;
import java.util.stream.Stream;

/** Deletes the backup's nodes whose hosts are gone or were installed anew. They look Ready, so no host could join under their names. */
final class RestoredNodesDeleted extends FixedReadsStep {
    private final Restore restore;

    RestoredNodesDeleted(Restore restore) {
        super(StepId.RESTORE_NODES, "the API has no nodes of lost hosts", List.of(ApiLists.NODES));
        this.restore = restore;
    }

    private List<Host> lost(Fleet fleet) {
        var kept = Stream.concat(Where.nodes(fleet.cluster()).stream(), fleet.cluster().leaving().stream())
                .filter(host -> !fleet.answers(host)
                        || fleet.seen(host).get(Roles.KUBELET).exists())
                .map(Host::name)
                .toList();
        var defined = Where.nodes(fleet.cluster()).stream().map(Host::name).toList();
        // A node that no definition names, as after a join command, may well live.
        var had = restore.backup()
                .map(backup -> backup.contents().definedNodes())
                .orElseGet(() -> new RestoreProgress(fleet).nodes());
        return Stream.concat(had.stream(), defined.stream())
                .distinct()
                .filter(name -> !kept.contains(name))
                .map(name -> new Host(name, "", 0))
                .toList();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var there = ApiLists.items(fleet, ApiLists.NODES).stream()
                .map(ApiLists::name)
                .toList();
        return NodesDeleted.delete(lost(fleet).stream().filter(host -> there.contains(host.name())));
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return NodesDeleted.delete(lost(fleet).stream());
    }
}
