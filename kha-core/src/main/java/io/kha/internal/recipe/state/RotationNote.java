package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.Rotation;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.Reviewer;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far a rotation has come. Every master has the note, and the furthest counts.
 *
 * @param done whether the stage has ended on all hosts
 */
public record RotationNote(Set<Rotation.Key> keys, Rotation stage, boolean done) {
    public static final Read.File READ = Read.text(Notes.ROTATION);

    public static final String FOLDER = PkiFiles.FOLDER + "rotation/";

    /** controller-manager does not sign with a file of two certificates (kubeadm#1350). */
    public static final String SIGNER = RotationNote.FOLDER + "signer.crt";

    public static Optional<RotationNote> of(Seen master) {
        var words = List.of(master.text(READ.path()).split("\\s+"));
        var keys = Stream.of(Rotation.Key.values())
                .filter(key -> words.contains(key.name()))
                .collect(Collectors.toCollection(TreeSet::new));
        return Stream.of(Rotation.values())
                .filter(stage -> words.contains(stage.name()))
                .findFirst()
                .map(stage -> new RotationNote(keys, stage, words.contains("done")));
    }

    public static Optional<RotationNote> of(Fleet fleet) {
        return fleet.answering(fleet.cluster().masters()).stream()
                .flatMap(master -> of(fleet.seen(master)).stream())
                .max(Comparator.comparing(RotationNote::stage).thenComparing(RotationNote::done));
    }

    /** Empty also if only files of the rotation itself are left. */
    public static Optional<RotationNote> underWay(Fleet fleet) {
        return of(fleet).filter(note -> !note.isOver());
    }

    /** The keys for which the work of a stage is due or done; none if the rotation is elsewhere. */
    public static Set<Rotation.Key> keysIn(Rotation stage, Fleet fleet) {
        return of(fleet)
                .filter(note -> note.stage() == stage && !note.isOver())
                .map(RotationNote::keys)
                .orElse(Set.of());
    }

    public List<Op> write(Seen seen) {
        return NeededOps.text(
                seen,
                READ.path(),
                keys.stream().sorted().map(Rotation.Key::name).collect(Collectors.joining(" ")) + "\n" + stage
                        + (done ? " done\n" : " begun\n"));
    }

    /** The stage to apply next. */
    public Rotation next() {
        return !done ? stage : stage == Rotation.TRUST_BOTH ? Rotation.ISSUE_NEW : Rotation.DISTRUST_OLD;
    }

    /** Whether only files of the rotation itself are left. */
    public boolean isOver() {
        return done && stage == Rotation.DISTRUST_OLD;
    }

    /** Whether some masters may sign and serve with the old keys, and others with the new. */
    public boolean hasTwoSigners() {
        return stage == Rotation.ISSUE_NEW && !done;
    }

    /** kubeadm pairs a CA's key with the first certificate of its bundle, and a stage can stop between the two files. */
    public static List<Op> beforeSigning(Seen master, Cluster cluster) {
        return of(master).filter(RotationNote::hasTwoSigners).isEmpty()
                ? List.of()
                : List.of(HostScript.of("signer-first")
                        .restarting(master.host(), cluster)
                        .attached(Duration.ofMinutes(1), Map.of()));
    }

    public String state(Fleet fleet) {
        return "the rotation of " + spelled(keys, fleet) + " has " + (done ? "finished" : "begun") + " the stage "
                + Remedy.spelled(stage, fleet);
    }

    public static List<String> spelled(Collection<Rotation.Key> keys, Fleet fleet) {
        return keys.stream().sorted().map(key -> Remedy.spelled(key, fleet)).toList();
    }

    public Remedies remedy(Cluster cluster) {
        var out = cluster.outForRepair().stream().map(Host::name).toList();
        return Remedies.of(Remedy.END_REPAIR.of(String.join(", ", out)).on(out), ", apply ", Remedy.NEW_PLAN, ", and ")
                .when(!out.isEmpty())
                .and(Remedy.ROTATE_STAGE.run(next()));
    }

    /** Postpones the steps of another plan that cannot run now, and warns of the rotation. A restore ends it. */
    public static List<Diagnostic> review(Reviewer.Draft plan) {
        try {
            var note = of(plan.fleet()).orElse(null);
            if (note == null || Trait.REPLACES_DATA.isIn(plan.recipe())) {
                return List.of();
            }
            var remedy = joinFirst(plan).and(note.remedy(plan.fleet().cluster()));
            if (Trait.ENDS_RESTORE.isIn(plan.recipe()) && Trait.NEEDS_ONE_AUTHORITY.isAmong(plan.steps())) {
                return List.of(Reported.error(
                        plan.fleet(), "rotation", note.state(plan.fleet()), remedy)); // no part of an undo can wait
            }
            for (var step : plan.steps()) {
                if (!note.isOver() && Trait.NEEDS_ONE_AUTHORITY.isOf(step.id())) {
                    plan.postpone(step.id(), "the rotation of CAs or keys has to finish first", remedy);
                } else if (note.hasTwoSigners() && Trait.NEEDS_ONE_SIGNER.isOf(step.id())) {
                    plan.postpone(step.id(), "the rotation's stage has to finish first", remedy);
                }
            }
            return List.of(Reported.warning(plan.fleet(), "rotation", note.state(plan.fleet()), remedy));
        } catch (UnknownRead u) {
            return u.why() == UnknownRead.Why.UNASKED
                    ? List.of()
                    : List.of(Reported.error(
                            plan.fleet(), "rotation", String.valueOf(u.getMessage()), Remedies.of(Remedy.RETRY)));
        }
    }

    /** A stage needs all hosts joined, and a join would wait with the upgrade. */
    private static Remedies joinFirst(Reviewer.Draft plan) {
        return Trait.JOINS.isAmong(plan.steps())
                        || Stream.of(StepId.values())
                                .map(StepId::id)
                                .filter(Trait.JOINS::isOf)
                                .anyMatch(id -> plan.fleet().postpones(id))
                ? withRunningVersion(plan.fleet())
                        .map(first -> first.and(", then "))
                        .orElse(Remedies.NONE)
                : Remedies.NONE;
    }

    /** The advice to apply the definition without its upgrade; empty if it has none. */
    public static Optional<Remedies> withRunningVersion(Fleet fleet) {
        return Apiservers.existing(fleet).stream()
                .flatMap(master -> Pending.runningVersion(fleet.seen(master), fleet.cluster()).stream())
                .findFirst()
                .map(version -> Remedies.of(
                        "set ",
                        Remedy.SET_VERSION.of(version),
                        " until the rotation finishes, and apply ",
                        Remedy.NEW_PLAN));
    }

    /** The definition with which a master's units run: with the signer apart, while the cluster has two authorities. */
    public static Cluster withSigner(Seen master, Fleet fleet) {
        var cluster = fleet.cluster();
        if (of(fleet).filter(note -> note.stage() != Rotation.DISTRUST_OLD).isEmpty()
                || !master.file(RotationNote.SIGNER).exists()) {
            return cluster;
        }
        var flags = Map.of("cluster-signing-cert-file", RotationNote.SIGNER);
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.CONTROLLER_MANAGER, flags)));
    }
}
