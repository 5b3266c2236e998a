package io.kha.internal.recipe.rotation;

import io.kha.Cluster;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.step.Cells;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NamedStep;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Gives a master that joins during a rotation the keys and CA bundles of a running one. kubeadm signs with the first certificate of a
 * bundle, which is the signer's in every stage.
 */
public final class RotationKeysCopied extends NamedStep implements MaintenanceStep, Reviewer {
    public RotationKeysCopied() {
        super(StepId.ROTATION_KEYS, "a joining master has the keys of the rotation");
    }

    private static Stream<String> paths(Cluster cluster) {
        return RotationRecipe.ALL.stream()
                .flatMap(key -> key.files(cluster).stream())
                .distinct();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        var reads = new ArrayList<>(StaleMasters.READS);
        paths(scope.cluster()).map(Read::file).forEach(reads::add);
        return reads;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var note = RotationNote.underWay(fleet);
        if (note.isEmpty()) {
            return Decision.satisfied();
        } else if (Roles.isNode(seen)) {
            return Decision.of(
                    "a CA or key is missing, so the rotation stage has to be repeated on this master",
                    reopen(note.get(), seen));
        }
        return Apiservers.existing(fleet).stream()
                .findFirst()
                .map(master -> decide(fleet.seen(master), seen, fleet))
                .orElseGet(Decision::satisfied);
    }

    /** The next steps copy a lost file from another master, which an interrupted stage may not have reached. */
    private static List<Op> reopen(RotationNote note, Seen seen) {
        if (note.done() || note.keys().stream().noneMatch(key -> new RotatedKey(key).isLost(seen))) {
            return List.of();
        }
        return Stream.of(StepId.STAGE_SIGNING, StepId.STAGE_ETCD, StepId.STAGE_CONTROL_PLANE)
                .flatMap(step -> NeededOps.removed(seen, RotationStep.MARKERS + step.withoutGroup()).stream())
                .toList();
    }

    private static Decision decide(Seen from, Seen to, Fleet fleet) {
        var foreign = RotationRecipe.ALL.stream()
                .filter(key -> !key.files(fleet.cluster()).isEmpty() && key.isForeign(to, from))
                .map(RotatedKey::trusted)
                .toList();
        return foreign.isEmpty()
                ? Decision.of("the host joins during a rotation", copies(from, to, fleet))
                : Decision.refused(
                        to.host().name(),
                        "these files are not the cluster's: " + String.join(", ", foreign),
                        "move them away with their keys. kha never overwrites a CA");
    }

    @Override
    public Review review() {
        return new Review(Topic.ROTATION, StaleMasters::review);
    }

    private static List<Op> copies(Seen from, Seen to, Fleet fleet) {
        return paths(fleet.cluster())
                .filter(path -> from.file(path).isFile()
                        && !from.file(path).sha256().equals(to.file(path).sha256()))
                .<Op>map(path -> NeededOps.written(path, from.file(path).mode(), content(from, path, fleet)))
                .toList();
    }

    private static Content content(Seen from, String path, Fleet fleet) {
        var cell = new Cells.Cell<Content>(
                "copy/" + path,
                "a copy from a running master",
                _ -> path.endsWith(".key")
                        ? Content.of(Objects.requireNonNull(
                                from.get(Read.secret(path)).secret(), from.host() + " has lost " + path))
                        : Content.of(from.text(path)));
        return fleet.cells().content(cell, content -> content);
    }
}
