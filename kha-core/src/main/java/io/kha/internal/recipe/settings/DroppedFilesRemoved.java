package io.kha.internal.recipe.settings;

import io.kha.Loss;
import io.kha.internal.recipe.host.OriginalsKept;
import io.kha.internal.recipe.host.RepositoriesPlaced;
import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.recipe.state.OriginalFiles;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import java.util.List;
import java.util.stream.Stream;

/** Removes the files of earlier definitions, after the programs that read them have restarted. Gives back those that the host had before. */
public final class DroppedFilesRemoved extends FixedReadsStep implements MaintenanceStep, Destructive {
    public DroppedFilesRemoved() {
        super(
                StepId.SETTINGS_DROPPED_FILES,
                "files that are no longer defined are removed",
                List.of(DefinedFiles.NOTE, OriginalFiles.LIST));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var defined = DefinedFiles.of(seen.host(), fleet.cluster());
        var originals = OriginalFiles.listed(seen, fleet).stream()
                .filter(path -> !defined.containsKey(path)
                        && !RepositoriesPlaced.paths(fleet.cluster()).contains(path)
                        && !OriginalsKept.paths(seen.host(), fleet.cluster()).contains(path))
                .toList();
        var inUse = new FilesInUse(seen, fleet);
        var needed = Stream.concat(
                        DefinedFiles.deleted(seen, fleet, defined).stream(),
                        originals.stream()
                                .filter(path -> !OriginalFiles.restored(path, seen, fleet)
                                        .isEmpty()))
                .flatMap(path -> inUse.user(path).map(user -> path + ", which " + user + " names").stream())
                .toList();
        if (!needed.isEmpty()) {
            return Decision.refused(
                    seen.host().name(),
                    "system.files no longer has " + String.join("; ", needed),
                    "keep the file in system.files, or remove the setting that refers to it");
        }
        // The note comes first: a file that is noted and no longer listed would be deleted.
        return Decision.of(
                "the definition no longer has these files",
                Lists.concat(
                        DefinedFiles.removed(seen, fleet, defined), OriginalFiles.givenBack(originals, seen, fleet)));
    }

    @Override
    public List<Loss> losses(Seen seen, Fleet fleet) {
        return DefinedFiles.deleted(seen, fleet, DefinedFiles.of(seen.host(), fleet.cluster())).stream()
                .map(path -> Loss.of(
                        Loss.FILE,
                        seen.host().name(),
                        path,
                        id(),
                        "the file is deleted, because system.files no longer has it"))
                .toList();
    }
}
