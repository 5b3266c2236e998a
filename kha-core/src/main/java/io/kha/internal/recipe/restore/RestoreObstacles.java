package io.kha.internal.recipe.restore;

import io.kha.Version;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.backup.SavedEtcd;
import io.kha.internal.recipe.etcdmember.EtcdVersions;
import io.kha.internal.recipe.host.HostFacts;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.remedy.Remedy;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import io.kha.transport.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Why a backup cannot be restored: first what the definition or the file lacks, then what is in the way on the hosts. */
record RestoreObstacles(Restore restore, Fleet fleet) {

    /** All reasons at once; empty if there is none. */
    Optional<Decision> refusal() {
        var ownership = new Ownership(fleet);
        if (ownership.witnesses().stream().limit(1).anyMatch(host -> ownership
                .of(host)
                .isNotFrom(restore.contents().identity()))) {
            return Optional.of(RestoreAllowed.otherBackup(
                    ownership.witnesses().get(0), ownership, restore.contents().identity()));
        }
        var reasons = new RestoreReasons();
        missing(reasons);
        definition(reasons);
        keysOnMasters(reasons);
        if (restore.swaps() && !new RestoreProgress(fleet).isCommitted(restore.id())) {
            hosts(reasons);
        }
        if (reasons.advisesWiping()) {
            var unfit = fleet.cluster().hosts().stream()
                    .filter(host -> !fleet.answers(host)
                            || new HostFacts().decide(fleet.seen(host), fleet) instanceof Decision.Refused)
                    .toList();
            if (!unfit.isEmpty()) {
                reasons.add(
                        "these hosts do not answer or are unfit for a cluster: " + unfit,
                        "repair these hosts, or take them out of the definition");
            }
        }
        return reasons.refusal("backup", "the backup cannot be restored");
    }

    private void missing(RestoreReasons reasons) {
        var cluster = fleet.cluster();
        var contents = restore.contents();
        var keys = contents.missingKeys(cluster);
        if (!keys.isEmpty()) {
            reasons.add(
                    "the backup's Secrets need encryption keys that the definition lacks: " + String.join(", ", keys),
                    "add the keys that the cluster had on " + contents.taken() + " to encryptionKeys");
        }
        var lacking = BackupContents.paths(cluster).stream()
                .filter(path -> !contents.keys().containsKey(path))
                .toList();
        if (!lacking.isEmpty()) {
            reasons.add(
                    "the file lacks " + String.join(", ", lacking),
                    "take another backup's file, or define the authorities and the encryption that the cluster had");
        }
        var elsewhere = contents.keys().keySet().stream()
                .filter(path -> !BackupContents.PATHS.contains(path) && !RestoredKeys.isPlaced(path, cluster))
                .sorted()
                .toList();
        if (!elsewhere.isEmpty()) {
            reasons.add(
                    "the backup has files that are neither in " + RestoredKeys.FOLDER + " nor named by the definition: "
                            + String.join(", ", elsewhere),
                    "define the apiserver's flags and extraVolumes that the cluster had");
        }
    }

    private void definition(RestoreReasons reasons) {
        var cluster = fleet.cluster();
        var differences = restore.contents().differences(cluster);
        if (!differences.isEmpty()) {
            reasons.add(
                    "the definition differs from the backup's cluster: " + String.join(", ", differences),
                    "define what the backup has");
        }
        fleet.answering(cluster.etcdMembers()).stream()
                .flatMap(member -> EtcdVersions.wanted(fleet.seen(member), fleet).stream())
                .sorted()
                .limit(1)
                .forEach(etcd -> new SavedEtcd(restore.contents())
                        .needs(etcd)
                        .ifPresent(needed -> reasons.add(
                                "the backup has data of etcd " + needed + ", which etcd 3." + etcd.getMinor()
                                        + " cannot use",
                                "define an external etcd " + needed + " or later")));
        for (var ca : CaFiles.values()) {
            var own = restore.contents().keys().get(ca.certificate());
            if (own != null
                    && ca.given(cluster)
                            .filter(given -> !List.of(
                                            given.certificate(),
                                            CaFiles.read(given).certificate())
                                    .contains(own.revealText()))
                            .isPresent()) {
                reasons.add(
                        "the definition gives another authority than the backup's " + ca.certificate(),
                        "give the backup's authorities, or none");
            }
        }
        if (restore.swaps() && !cluster.leaving().isEmpty()) {
            reasons.add(
                    "a restore does not take hosts out",
                    "delete the leaving hosts from the definition, and keep them switched off");
        }
    }

    private void keysOnMasters(RestoreReasons reasons) {
        var others = new ArrayList<String>();
        RestoredKeys.files(restore, fleet.cluster()).forEach((path, key) -> {
            var masters = fleet.answering(fleet.cluster().masters()).stream()
                    .filter(master -> fleet.seen(master).file(path).exists()
                            && !fleet.seen(master)
                                    .file(path)
                                    .sha256()
                                    .equals(Content.of(key).sha256()))
                    .toList();
            if (!masters.isEmpty() && BackupContents.PATHS.contains(path)) {
                others.add(path);
            } else if (!masters.isEmpty()) {
                reasons.add(
                        path + " on " + masters + " differs from the backup's, so Secrets may be unreadable",
                        "move that file aside and keep it, since the present data needs it; the restore brings the backup's");
            }
        });
        if (!others.isEmpty()) {
            reasons.addWiping(
                    "the masters have other keys than the backup (" + String.join(", ", others)
                            + "), so the backup is of another cluster, or a rotation has changed them",
                    "take this cluster's backup, or " + reset());
        }
    }

    private void hosts(RestoreReasons reasons) {
        var cluster = fleet.cluster();
        var contents = restore.contents();
        var running = FormerCluster.nodes(fleet).stream()
                .filter(host -> !restore.reached(Restore.Stage.STOPPED, fleet.seen(host)))
                .toList();
        var later = FormerCluster.versions(fleet).stream()
                .filter(version -> Version.parse(version).compareTo(cluster.kubernetes()) > 0)
                .toList();
        if (!later.isEmpty()) {
            reasons.addWiping(
                    "the masters run Kubernetes " + later.get(0) + ", which cannot go back to " + cluster.kubernetes(),
                    reset());
        }
        // Only a new control plane writes its endpoint into the restored objects.
        if (running.stream().anyMatch(cluster.masters()::contains)
                && !contents.endpoint().equals(cluster.endpoint().hostPort())) {
            reasons.addWiping(
                    "only bare masters can get another endpoint (" + contents.endpoint() + " -> "
                            + cluster.endpoint().hostPort() + ")",
                    "give the cluster the backup's endpoint first, or " + reset());
        }
        RotationNote.of(fleet)
                .ifPresent(note -> reasons.addWiping(
                        note.state(), "if etcd has lost its data, so that the rotation cannot end, " + reset()));
        var joined = running.stream()
                .filter(host -> !contents.nodes().contains(host.name()))
                .toList();
        if (!joined.isEmpty()) {
            reasons.addWiping(
                    "these nodes have joined after the backup, and would come back without their roles and subnets: "
                            + joined,
                    "switch these hosts off, and define bare hosts in their place; or make them bare: a worker by "
                            + Remedy.RESET_HOSTS.in(cluster) + ", a master by installing it anew; or " + reset());
        }
        if (cluster.etcd().isStacked()) {
            fleet.answering(cluster.masters()).stream()
                    .map(fleet::seen)
                    .filter(master -> !restore.reached(Restore.Stage.PREPARED, master))
                    .forEach(master -> StackedRestore.refuseHalfMade(master, reasons, reset()));
        }
    }

    private String reset() {
        return "make a backup, then " + Remedy.RESET_CLUSTER.in(fleet) + ", and restore onto the bare hosts"
                + " (a reset deletes kept snapshots, so first save those that you need with kha.copy)";
    }
}
