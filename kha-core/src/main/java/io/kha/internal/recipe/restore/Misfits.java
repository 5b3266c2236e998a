package io.kha.internal.recipe.restore;

import io.kha.Host;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcdmember.EtcdVersions;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.identity.Ownership;
import io.kha.internal.recipe.node.KubernetesPresent;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RotationNote;
import io.kha.internal.render.UnitProgram;
import io.kha.internal.step.Fleet;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Finds the hosts that cannot run with a backup's data as they are. */
record Misfits(Restore restore, Fleet fleet) {
    /** On a host while it is wiped, with the id of the restore that began that. */
    static final Read.File WIPING = Read.text(Notes.RESTORE_WIPING);

    /** Whether the restore has yet to replace etcd's data. Afterwards no host is wiped. */
    boolean mayRebuild() {
        return !new RestoreProgress(fleet).isCommitted(restore.id()) && !restore.isVoid(fleet);
    }

    /** Whether the restore has yet to wipe a master or a member of etcd. */
    boolean includeControlPlane() {
        var cluster = fleet.cluster();
        return mayRebuild()
                && fleet.answering(Lists.concat(Where.mastersAndEtcd(cluster), cluster.leaving())).stream()
                        .anyMatch(host -> reason(host).isPresent());
    }

    /** Why a host has to be rebuilt; empty if it fits or is bare. */
    Optional<String> reason(Host host) {
        return reason(host, "");
    }

    /** The same if the definition had this patch release. */
    Optional<String> reason(Host host, String patch) {
        var seen = fleet.seen(host);
        if (restore.reached(Restore.Stage.PREPARED, seen)) {
            return Optional.empty();
        }
        if (seen.get(WIPING).exists()) {
            return Optional.of("an earlier restore began to wipe it");
        }
        if (fleet.cluster().leaving().contains(host)) {
            return when(leaving(fleet).contains(host), "it is leaving, and would keep running as a second cluster");
        }
        return when(RotationNote.of(seen).isPresent(), "it is in the middle of a rotation")
                .or(() -> when(hasOtherKeys(seen), "it has other CAs or keys than the backup"))
                .or(() -> fleet.cluster().masters().contains(host) ? ofMaster(seen, patch) : Optional.empty())
                .or(() -> Where.isNode(fleet.cluster(), host) ? ofNode(seen) : Optional.empty())
                .or(() -> EtcdVersions.newerThanWanted(seen, fleet).map(etcd -> "it has etcd " + etcd));
    }

    /** The leaving hosts that still have a control plane or a member of this cluster. */
    static List<Host> leaving(Fleet fleet) {
        var ownership = new Ownership(fleet);
        return fleet.cluster().leaving().stream()
                .filter(host -> Ownership.hasName(host, fleet))
                .filter(host -> ownership.witnesses().stream()
                        .limit(1)
                        .anyMatch(witness -> !ownership.of(witness).differsFrom(ownership.of(host))))
                .filter(host -> Roles.isMaster(fleet.seen(host))
                        || fleet.seen(host).file(Notes.ETCD_FORMED).exists())
                .toList();
    }

    boolean hasOtherKeys(Seen seen) {
        return fleet.cluster().masters().contains(seen.host())
                ? RestoredKeys.differing(restore, seen, fleet.cluster()).stream()
                        .anyMatch(BackupContents.PATHS::contains)
                : !new RestoredTrust(restore, fleet.advisory().seen(seen.host()), fleet.cluster()).suffices();
    }

    private Optional<String> ofMaster(Seen seen, String patch) {
        var cluster = fleet.cluster();
        boolean joined = Roles.isMaster(seen);
        return Pending.runningVersion(seen, cluster)
                .filter(running -> !running.equals(patch))
                .map("its control plane has Kubernetes "::concat)
                // kubeadm upgrades etcd first, so the other manifests do not tell.
                .or(() -> when(seen.get(Pending.UPGRADE.read()).exists(), "it is in the middle of an upgrade"))
                .or(() -> when(
                        cluster.etcd().isStacked()
                                && joined != seen.get(StackedEtcd.MANIFEST).exists(),
                        joined ? "it lacks etcd's static pod" : "kubeadm has not finished there"))
                // Only a new control plane writes its endpoint into the restored objects.
                .or(() -> when(
                        joined
                                && !restore.contents()
                                        .endpoint()
                                        .equals(cluster.endpoint().hostPort()),
                        "the backup has another endpoint"));
    }

    private Optional<String> ofNode(Seen seen) {
        var cluster = fleet.cluster();
        if (!seen.get(Roles.KUBELET).exists()) {
            return Optional.empty();
        }
        var kubelet = cluster.binaries().isPresent()
                ? Pending.unitVersion(UnitProgram.KUBELET, seen, cluster)
                : Optional.of(KubernetesPresent.version(seen.get(KubernetesPresent.KUBELET)));
        return kubelet.flatMap(KubeletSkew::version)
                .filter(has -> has.minor() > cluster.kubernetes().minor()
                        || has.minor() < KubeletSkew.oldest(cluster.kubernetes()))
                .map(has -> "its kubelet has Kubernetes " + has)
                .or(() -> when(!restore.contents().nodes().contains(seen.host().name()), "it joined after the backup"));
    }

    private static Optional<String> when(boolean holds, String reason) {
        return Optional.of(reason).filter(_ -> holds);
    }
}
