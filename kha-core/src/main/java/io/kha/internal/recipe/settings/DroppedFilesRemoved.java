package io.kha.internal.recipe.settings;

import io.kha.internal.recipe.state.DefinedFiles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import java.util.List;

/** Removes the files of earlier definitions, after the programs that read them have restarted. */
public final class DroppedFilesRemoved extends FixedReadsStep implements MaintenanceStep {
    public DroppedFilesRemoved() {
        super(
                StepId.SETTINGS_DROPPED_FILES,
                "the host has no files of earlier definitions",
                List.of(DefinedFiles.NOTE));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return Decision.of(
                "the definition no longer has these files",
                DefinedFiles.removed(seen, DefinedFiles.of(seen.host(), fleet.cluster())));
    }
}
