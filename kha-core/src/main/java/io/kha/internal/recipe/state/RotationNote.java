package io.kha.internal.recipe.state;

import io.kha.Cluster;
import io.kha.Kubeadm;
import io.kha.PlannedStep;
import io.kha.Problem;
import io.kha.Rotation;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Trait;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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

    public String state() {
        return "the rotation of " + keys + " has " + (done ? "ended" : "begun") + " the stage " + stage;
    }

    public String remedy(Cluster cluster) {
        return Remedy.ROTATE_STAGE.applied(cluster, next());
    }

    /** A further remedy for work that cannot wait: the replacement of a dead master, without which no stage runs. A restore names its own, after it has checked the backup. */
    private static String otherWay(List<String> postponed, Cluster cluster) {

        if (postponed.stream().noneMatch(Trait.ADDS_MASTER::isOf)
                || cluster.leaving().isEmpty()) {
            return "";
        }
        return cluster.etcd().isStacked()
                ? "; if a master is dead, first let a second master leave with it, and add both places again after the rotation"
                : "; if a master is dead, first name the new host only in " + Remedy.ETCD_MEMBERS.in(cluster)
                        + ", and as a master after the rotation";
    }

    /** What other plans say during a rotation. */
    public static List<Problem> problems(Fleet fleet, List<PlannedStep> steps) {
        var postponed = steps.stream()
                .map(PlannedStep::id)
                .filter(Trait.NEEDS_ONE_AUTHORITY::isOf)
                .distinct()
                .toList();
        try {
            return of(fleet)
                    .map(note -> postponed.isEmpty()
                            ? Problem.warning("rotation", note.state(), note.remedy(fleet.cluster()))
                            : Problem.error(
                                    "rotation",
                                    note.state() + ", and these steps have to wait for its end: "
                                            + String.join(", ", postponed),
                                    note.remedy(fleet.cluster()) + otherWay(postponed, fleet.cluster())))
                    .stream()
                    .toList();
        } catch (UnknownRead u) {
            return u.why() == UnknownRead.Why.UNASKED
                    ? List.of()
                    : List.of(Problem.error("rotation", String.valueOf(u.getMessage()), "plan again"));
        }
    }

    /** The definition with which a master's units run: with the signer apart, while the cluster has two authorities. */
    public static Cluster withSigner(Seen master, Cluster cluster) {
        if (RotationNote.of(master)
                        .filter(note -> note.stage() != Rotation.DISTRUST_OLD)
                        .isEmpty()
                || !master.file(RotationNote.SIGNER).exists()) {
            return cluster;
        }
        var flags = new TreeMap<>(cluster.kubeadm().extraArgs(Kubeadm.Component.CONTROLLER_MANAGER));
        flags.put("cluster-signing-cert-file", RotationNote.SIGNER);
        return cluster.with(c -> c.kubeadm(k -> k.extraArgs(Kubeadm.Component.CONTROLLER_MANAGER, flags)));
    }
}
