package io.kha.internal.recipe;

import io.kha.Host;
import io.kha.internal.render.PkiFiles;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Content;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** An operation before which a master keeps a snapshot. */
interface SnapshotOccasion {
    /** The word for the operation in step ids and in the names of snapshots. */
    String kind();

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
        public String kind() {
            return "upgrade";
        }

        @Override
        public List<Read<?>> reads() {
            return List.of(ControlPlaneUpgraded.UNFINISHED.read());
        }

        @Override
        public Optional<String> due(Fleet fleet) {
            var cluster = fleet.cluster();
            if (!ControlPlaneUpgraded.isDue(fleet)) {
                var members = cluster.etcd().isStacked() ? List.<Host>of() : SurvivingMembers.of(fleet);
                return members.isEmpty()
                                || !members.stream().allMatch(member -> otherEtcd(fleet.seen(member), fleet)
                                        .isPresent())
                        ? Optional.empty()
                        : otherEtcd(fleet.seen(members.get(0)), fleet).map(etcd -> "of-etcd-" + digest(etcd));
            }
            var begun = fleet.answering(cluster.masters()).stream()
                    .map(fleet::seen)
                    .filter(ControlPlane.INIT::marked)
                    .anyMatch(master ->
                            ControlPlaneUpgraded.running(master, cluster).isEmpty()
                                    || master.get(ControlPlaneUpgraded.UNFINISHED.read())
                                            .exists());
            return begun
                    ? Optional.empty()
                    : Optional.of("to-" + cluster.kubernetes().toString().replaceAll("[^\\w.-]", "-"));
        }

        /** The image or the program's digest that a member is to get; empty if it keeps its own. */
        private static Optional<String> otherEtcd(Seen member, Fleet fleet) {
            var cluster = fleet.cluster();
            if (cluster.etcd().containers(cluster.runtime())) {
                var container = new EtcdContainer(cluster, member.host(), fleet.inventory());
                return Optional.of(container.image(member))
                        .filter(image -> !image.equals(container.imageInUse(member)));
            }
            return Optional.ofNullable(fleet.inventory().programs().get("etcd"))
                    .map(Content::sha256)
                    .filter(sent -> !sent.equals(member.get(ETCD).sha256()));
        }

        /** Another etcd alone may be what brings the quorum back. */
        @Override
        public Decision withoutQuorum(Fleet fleet) {
            return !ControlPlaneUpgraded.isDue(fleet)
                    ? Decision.satisfied()
                    : Decision.refused(
                            "etcd",
                            "kha keeps a snapshot before an upgrade, but no member of etcd is healthy",
                            "first apply the definition with the version that the cluster has, and upgrade when verify finds etcd healthy");
        }
    }

    /** The first stage of a rotation. */
    record BeforeRotation() implements SnapshotOccasion {
        @Override
        public String kind() {
            return "rotation";
        }

        @Override
        public List<Read<?>> reads() {
            return List.of(RotationNote.READ);
        }

        @Override
        public Optional<String> due(Fleet fleet) {
            return ControlPlane.existing(fleet)
                    .filter(any -> RotationNote.of(fleet).isEmpty())
                    .map(fleet::seen)
                    .map(master -> "of-"
                            + digest(BackupContents.PATHS.stream()
                                    .filter(path -> !path.endsWith(PkiFiles.KEY))
                                    .map(path -> master.file(path).sha256())
                                    .collect(Collectors.joining())));
        }

        @Override
        public Decision withoutQuorum(Fleet fleet) {
            return Decision.refused(
                    "etcd",
                    "kha keeps a snapshot before a rotation, but no member of etcd is healthy",
                    "apply the definition first, and rotate when verify finds etcd healthy");
        }
    }

    /** A restore, which is what mends an etcd that can give no snapshot. */
    record BeforeRestore(Restore restore) implements SnapshotOccasion {
        @Override
        public String kind() {
            return "restore";
        }

        @Override
        public List<Read<?>> reads() {
            return List.of(Restore.NOTE);
        }

        @Override
        public Optional<String> due(Fleet fleet) {
            var begun = fleet.answering(fleet.cluster().etcdMembers()).stream()
                    .anyMatch(member -> restore.reached(Restore.Stage.STOPPED, fleet.seen(member)));
            return begun ? Optional.empty() : Optional.of(restore.id());
        }

        @Override
        public Decision withoutQuorum(Fleet fleet) {
            return Decision.satisfied();
        }

        /** A restore that fails before its first note begins again under another second. */
        @Override
        public String attempted(String operation) {
            return operation.replaceFirst("-\\d+$", "");
        }

        @Override
        public boolean mendsEtcd() {
            return true;
        }

        @Override
        public boolean needs(SnapshotName snapshot) {
            return snapshot.taken().equals(restore.contents().taken());
        }
    }

    private static String digest(String text) {
        return Content.of(text).sha256().substring(0, 12);
    }
}
