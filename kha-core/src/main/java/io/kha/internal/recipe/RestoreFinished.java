package io.kha.internal.recipe;

import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Scope;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;

/** Refuses other plans while a restore is under way: they would start members with data of two different times. */
final class RestoreFinished implements MaintenanceStep {
    /** On members from the first stop to the end of a restore, whichever ends. */
    static final Read.File BEGUN = Read.text("/var/lib/kha/unfinished-restore");

    @Override
    public String id() {
        return "etcd/whole";
    }

    @Override
    public String title() {
        return "no restore is under way";
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(BEGUN);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return seen.get(BEGUN).exists()
                ? Decision.refused(
                        "etcd",
                        "a restore was begun and has not ended",
                        "apply the plan of kha.restore(cluster, backup) again; the restore goes on where it stopped")
                : Decision.satisfied();
    }
}
