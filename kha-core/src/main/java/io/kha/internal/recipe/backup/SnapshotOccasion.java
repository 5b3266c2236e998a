package io.kha.internal.recipe.backup;

import io.kha.Host;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.recipe.etcdmember.EtcdContainer;
import io.kha.internal.recipe.etcdmember.EtcdProgram;
import io.kha.internal.recipe.etcdmember.SurvivingMembers;
import io.kha.internal.recipe.pki.CaExpiry;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Machine;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Reported;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** An operation before which a master keeps a snapshot. */
public interface SnapshotOccasion {
    /** The step that keeps the snapshot. */
    StepId step();

    /** The step at which hosts wait for it. */
    StepId awaited();

    /** The word for the operation in the names of snapshots. */
    default String kind() {
        return step().withoutGroup();
    }

    /** What {@link #due} reads of a master beside its settings. */
    List<Read<?>> reads();

    /** What tells this operation from others of its kind; empty unless it is about to make its first change. */
    Optional<String> due(Fleet fleet);

    /** What all attempts at an operation have in common, from the name of its snapshot. */
    default String attempted(String operation) {
        return operation;
    }

    /** The decision when etcd has no quorum. */
    Decision withoutQuorum(Fleet fleet);

    /** Whether a snapshot is the only way back, so that without a quorum it is made from a member's disk. */
    default boolean isIrreversible(Fleet fleet) {
        return false;
    }

    /** How many masters take a snapshot, if that many are able to. */
    default int copies() {
        return 1;
    }

    /** Whether the operation goes on after etcd has failed to give a snapshot. */
    default boolean mendsEtcd() {
        return false;
    }

    /** Whether the operation needs a snapshot that is already there. */
    default boolean needs(SnapshotName snapshot) {
        return false;
    }

    /** An upgrade of Kubernetes, or of an etcd that is not stacked. */
    record BeforeUpgrade() implements SnapshotOccasion {
        private static final Read.File ETCD = Read.file(EtcdProgram.path("etcd", true));

        @Override
        public StepId step() {
            return StepId.SNAPSHOT_UPGRADE;
        }

        @Override
        public StepId awaited() {
            return StepId.SNAPSHOT_UPGRADE_AWAITED;
        }

        @Override
        public List<Read<?>> reads() {
            return List.of(Pending.UPGRADE.read());
        }

        @Override
        public Optional<String> due(Fleet fleet) {
            var cluster = fleet.cluster();
            if (!Pending.upgrade(fleet)) {
                var members = cluster.etcd().isStacked() ? List.<Host>of() : SurvivingMembers.of(fleet);
                return members.isEmpty()
                                || !members.stream()
                                        .allMatch(member -> otherEtcd(fleet.seen(member), fleet)
                                                .isPresent())
                        ? Optional.empty()
                        : otherEtcd(fleet.seen(members.getFirst()), fleet).map(etcd -> "of-etcd-" + digest(etcd));
            }
            var begun = fleet.answering(cluster.masters()).stream()
                    .map(fleet::seen)
                    .filter(Roles::isMaster)
                    .anyMatch(master -> Pending.runningVersion(master, cluster).isEmpty()
                            || master.get(Pending.UPGRADE.read()).exists());
            return begun
                    ? Optional.empty()
                    : Optional.of("to-" + cluster.kubernetes().toString().replaceAll("[^\\w.-]", "-"));
        }

        /** Each master is at risk during its own upgrade. */
        @Override
        public int copies() {
            return 2;
        }

        /** The image or the program's digest that a member is to get; empty if it keeps its own. */
        private static Optional<String> otherEtcd(Seen member, Fleet fleet) {
            var cluster = fleet.cluster();
            if (Runtimes.runsEtcd(cluster)) {
                var container = new EtcdContainer(cluster, member.host(), fleet.inventory());
                return Optional.of(container.image(member))
                        .filter(image -> !image.equals(container.imageInUse(member)));
            }
            return Optional.ofNullable(
                            Machine.files(member, fleet.inventory()).programs().get("etcd"))
                    .map(Content::sha256)
                    .filter(sent -> !sent.equals(member.get(ETCD).sha256()));
        }

        /** Another etcd alone may be what brings the quorum back. */
        @Override
        public Decision withoutQuorum(Fleet fleet) {
            if (!Pending.upgrade(fleet)) {
                return Decision.satisfied();
            }
            var version = ControlPlane.existing(fleet)
                    .flatMap(master -> Pending.runningVersion(fleet.seen(master), fleet.cluster()))
                    .map(running -> Remedies.set("kubernetes", running))
                    .orElseGet(() -> Remedies.set("kubernetes"));
            return Reported.refused(
                    fleet,
                    "etcd",
                    "kha keeps a snapshot before an upgrade, but no etcd member is healthy",
                    version.and(
                            Remedy.APPLY.as(
                                    "first apply the definition with the version that the cluster has, and upgrade when verify finds etcd healthy")));
        }
    }

    /** The first stage of a rotation. */
    record BeforeRotation() implements SnapshotOccasion {
        @Override
        public StepId step() {
            return StepId.SNAPSHOT_ROTATION;
        }

        @Override
        public StepId awaited() {
            return StepId.SNAPSHOT_ROTATION_AWAITED;
        }

        @Override
        public List<Read<?>> reads() {
            return List.of(RotationNote.READ);
        }

        @Override
        public Optional<String> due(Fleet fleet) {
            return ControlPlane.existing(fleet)
                    .filter(_ -> RotationNote.of(fleet).isEmpty())
                    .map(fleet::seen)
                    .map(master -> "of-"
                            + digest(BackupContents.PATHS.stream()
                                    .filter(path -> !path.endsWith(PkiFiles.KEY))
                                    .map(path -> master.file(path).sha256())
                                    .collect(Collectors.joining())));
        }

        @Override
        public Decision withoutQuorum(Fleet fleet) {
            return CaExpiry.refusal(fleet)
                    .orElseGet(() -> Reported.refused(
                            fleet,
                            "etcd",
                            "kha keeps a snapshot before a rotation, but no etcd member is healthy",
                            Remedy.APPLY
                                    .as("apply the definition first, and ")
                                    .and(Remedy.RETRY.as("rotate when verify finds etcd healthy"))));
        }
    }

    private static String digest(String text) {
        return Content.of(text).sha256().substring(0, 12);
    }
}
