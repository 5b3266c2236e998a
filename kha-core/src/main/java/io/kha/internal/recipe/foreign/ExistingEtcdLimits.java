package io.kha.internal.recipe.foreign;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Rotation;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.shell.Words;
import io.kha.internal.step.Reviewer.Draft;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Trait;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** What kha leaves to the owner of an existing etcd. */
public final class ExistingEtcdLimits {
    private static final String WHERE = "etcd.existing";
    private static final List<Read.File> MEMBER =
            List.of(Read.file(PkiFiles.ETCD_PEER + PkiFiles.CERTIFICATE), Read.file(StackedEtcd.MANIFEST.path()));

    private ExistingEtcdLimits() {}

    /** Fails for an existing etcd, which may hold more than this cluster. */
    public static void requireOwnEtcd(Cluster cluster) {
        if (cluster.etcd().existing().isPresent()) {
            throw KhaException.about(Diagnostics.of(
                            "kha neither backs up nor restores an existing etcd, which " + cluster.name() + " uses")
                    .withDetail(
                            ". ",
                            "Take snapshots with etcdctl, and keep a copy of " + PkiFiles.FOLDER + " from one master")
                    .withCode(ErrorCode.UNSUPPORTED));
        }
    }

    /** The reads for {@link #resetRefusal}. */
    public static List<Read<?>> resetReads(Cluster cluster) {
        return cluster.etcd().existing().isPresent() ? List.copyOf(MEMBER) : List.of();
    }

    /** Refuses to reset a host whose member was set up with kubeadm's files: these and its data would go too. */
    public static Optional<Decision> resetRefusal(Seen seen, Cluster cluster) {
        return MEMBER.stream()
                .filter(file ->
                        cluster.etcd().existing().isPresent() && seen.get(file).exists())
                .findFirst()
                .map(file -> Decision.refused(
                        seen.host().name(),
                        "the host has " + file.path() + ", so a reset would destroy a member of the existing etcd",
                        "first take the member out of etcd, and remove the file"));
    }

    /** Warns of what a plan does not do for an existing etcd. */
    public static List<Diagnostic> warnings(Draft plan) {
        var cluster = plan.fleet().cluster();
        var steps = plan.steps();
        if (cluster.etcd().existing().isEmpty()) {
            return List.of();
        }
        if (Trait.DESTROYS_CLUSTER.isAmong(steps)) {
            return List.of(Diagnostic.warning(
                    WHERE,
                    "the cluster's data stays in etcd, with its Secrets, and kha refuses to create a new cluster on top of it",
                    "after the reset, run `etcdctl del --prefix " + Words.quote(EtcdAnswers.prefix(cluster)) + "`"));
        }
        return StepId.UPGRADE_CONTROL_PLANE.isAmong(steps)
                        || StepId.stage(steps).equals(Optional.of(Rotation.TRUST_BOTH))
                ? List.of(Diagnostic.warning(
                        WHERE,
                        "kha keeps no snapshot of an existing etcd before an upgrade or a rotation",
                        "first take one with `etcdctl snapshot save`, and a copy of " + PkiFiles.FOLDER
                                + " of one master"))
                : List.of();
    }
}
