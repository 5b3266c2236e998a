package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Refuses other plans while a restore is under way: they would start members with data of two different times. Tells verify and backups too. */
public final class RestoreFinished extends FixedReadsStep
        implements MaintenanceStep, ClassifyingCheck, NeedsControlPlane {
    public RestoreFinished() {
        super(StepId.ETCD_WHOLE, "no restore is under way", RestoreProgress.READS);
    }

    /** As a step and as a check, this class inherits the method twice. */
    @Override
    public List<Read<?>> reads(io.kha.step.Scope scope) {
        return RestoreProgress.READS;
    }

    @Override
    public List<Host> hosts(Cluster cluster) {
        return cluster.etcdMembers();
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return problem(fleet).<Decision>map(Decision.Refused::new).orElseGet(Decision::satisfied);
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        return problem(fleet).stream()
                .map(found ->
                        Reported.finding(fleet, Diagnostic.Severity.ERROR, id(), "", found.what(), Remedies.of(found)))
                .map(finding -> new Finding(finding).root(Rank.OPERATION))
                .toList();
    }

    /** Whether a plan's hosts show a restore that an ordinary plan can finish, by {@link Restore#finishing}. */
    public static boolean isDue(Fleet fleet) {
        return Known.orEmpty(() -> new RestoreProgress(fleet).committed()).isPresent();
    }

    /** What to tell somebody who finds etcd stopped, if a restore is the cause. Needs {@link RestoreProgress#READS} of the members. */
    public static Optional<Diagnostic> problem(Fleet fleet) {
        var progress = new RestoreProgress(fleet);
        var kind = progress.latest().map(Restore.Kind::of).orElse(Restore.Kind.RESTORE);
        if (progress.committed().isPresent()) {
            return Optional.of(Reported.error(
                    fleet,
                    "etcd",
                    "a restore has replaced the data of all etcd members, but has not finished",
                    Remedies.of("apply ", Remedy.NEW_PLAN, ", which finishes the work")
                            .or(Remedies.of("or roll back to the data from before the restore by ", Remedy.UNDO_RESTORE)
                                    .when(kind == Restore.Kind.RESTORE))));
        }
        if (progress.members().stream()
                .noneMatch(seen -> seen.get(RestoreProgress.BEGUN).exists())) {
            return Optional.empty();
        }
        if (kind != Restore.Kind.RESTORE) {
            return Optional.of(Reported.error(
                    fleet,
                    "etcd",
                    "the undo of a restore was started and has not finished",
                    Remedies.of(Remedy.UNDO_RESTORE.run(), " again")));
        }
        long having = progress.members().stream()
                .filter(seen -> seen.file(Notes.ETCD_FORMED).exists())
                .count();
        if (2 * having <= progress.members().size()
                || Known.orElse(() -> ControlPlane.existing(fleet).isEmpty(), false)) {
            return Optional.of(Reported.error(
                    fleet,
                    "etcd",
                    "a restore was started and has not finished",
                    Remedies.of("to continue, ", Remedy.RESTORE.run(), " again")));
        }
        var swapped = progress.members().stream()
                .anyMatch(seen -> RestoreProgress.reached(progress.latest().orElse(""), Restore.Stage.SWAPPED, seen));
        return Optional.of(Reported.error(
                fleet,
                "etcd",
                "a restore was started and has not finished",
                Remedies.of("to continue, ", Remedy.RESTORE.run(), " again")
                        .or(
                                swapped
                                        ? "to roll back to the data from before the restore"
                                        : "to abandon the restore and keep the cluster's current data",
                                ", ",
                                Remedy.UNDO_RESTORE.run())));
    }
}
