package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Kubeadm;
import io.kha.internal.recipe.base.Names;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.base.Where;
import io.kha.internal.recipe.etcd.EtcdJoined;
import io.kha.internal.recipe.etcd.EtcdServersCheck;
import io.kha.internal.recipe.etcdmember.EtcdMembership;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.recipe.pki.EncryptionFile;
import io.kha.internal.recipe.state.Apiservers;
import io.kha.internal.recipe.state.ControlPlane;
import io.kha.internal.recipe.state.Pending;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.recipe.state.RunningSettings;
import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the cluster was when a restore began, to tell later whether its data still fits. Every member has this text in a file of kha, and a
 * copy in its data folder. The copy moves with the data, so it shows which folder has the former data after any interruption.
 *
 * @param text lines of a name, a space and a value
 */
record FormerCluster(String text) {
    static final Read.File READ = Read.text(Notes.RESTORE_FORMER);

    static List<Read<?>> reads(Cluster cluster) {
        return List.of(READ, copy("member", cluster), copy(Names.BEFORE_RESTORE, cluster));
    }

    /** Marks the data from before a restore, and moves with it. */
    static Read.File copy(String folder, Cluster cluster) {
        return Read.text(cluster.etcd().dataDir() + "/" + folder + "/kha-former");
    }

    /** The latest that a member has. */
    static Optional<FormerCluster> of(Fleet fleet) {
        return new RestoreProgress(fleet)
                .members().stream()
                        .map(seen -> new FormerCluster(seen.text(READ.path())))
                        .filter(former -> !former.id().isEmpty())
                        .max(Comparator.comparingLong(former -> Restore.second(former.id())));
    }

    /** The cluster as it is before a restore stops it. */
    static FormerCluster before(Restore restore, Fleet fleet) {
        var cluster = fleet.cluster();
        var lines = new ArrayList<>(List.of(
                "restore " + restore.id(), "endpoint " + cluster.endpoint().hostPort()));
        lines.add("kubernetes "
                + versions(fleet).stream()
                        .findFirst()
                        .orElse(cluster.kubernetes().toString()));
        peers(restore, fleet).forEach(url -> lines.add("member " + url));
        nodes(fleet).forEach(host -> lines.add("node " + host.name()));
        ControlPlane.existing(fleet).map(fleet::seen).ifPresent(master -> {
            EncryptionFile.names(master, fleet).forEach(name -> lines.add("encryption " + name));
            var encryption = new RunningSettings(master, cluster).encryptionFile();
            // A certificate stands for its key. The former data fits any configuration, but only its own keys for
            // Secrets.
            new TreeSet<>(restore.contents().keys().keySet())
                    .stream()
                            .filter(path -> RestoredKeys.isPlaced(path, cluster) && !path.endsWith(PkiFiles.KEY))
                            .filter(path -> !ControlPlaneFiles.isOne(path) || encryption.equals(Optional.of(path)))
                            .forEach(path ->
                                    lines.add("file " + master.file(path).sha256() + " " + path));
        });
        return new FormerCluster(String.join("\n", lines) + "\n");
    }

    /** etcd's members, which the definition of a restore need not name. Without a quorum etcd does not tell, but the apiservers or the history know them too. */
    private static Set<String> peers(Restore restore, Fleet fleet) {
        var cluster = fleet.cluster();
        var list = EtcdJoined.membership(fleet.answering(cluster.etcdMembers()), fleet);
        var peers = new TreeSet<>(list.peers().keySet());
        if (!list.known()) {
            var progress = new RestoreProgress(fleet);
            progress.members().stream()
                    .filter(seen -> progress.has(seen, "member")
                            || seen.file(Notes.ETCD_FORMED).exists())
                    .forEach(seen -> peers.add(EtcdMembership.peer(seen.host(), cluster)));
            if (cluster.etcd().isStacked() && !peers.isEmpty()) {
                var own = History.of(fleet.advisory());
                var names = cluster.masters().stream().map(Host::name).toList();
                // Masters without a history get the backup's when the run begins.
                Restore.masters(
                                own.newest().isPresent()
                                        ? own
                                        : restore.history().orElse(own))
                        .filter(master -> !names.contains(master.name()))
                        .forEach(master -> peers.add(EtcdMembership.peer(master, cluster)));
            }
            if (!cluster.etcd().isStacked()
                    && !cluster.kubeadm().extraArgs(Kubeadm.Component.APISERVER).containsKey("etcd-servers")) {
                Apiservers.existing(fleet)
                        .forEach(master -> EtcdServersCheck.servers(fleet.seen(master))
                                .forEach(url -> peers.add(url.replaceFirst(
                                        ":\\d+$", ":" + cluster.etcd().peerPort()))));
            }
        }
        return peers;
    }

    /** The versions of Kubernetes that the masters run. */
    static List<String> versions(Fleet fleet) {
        return Apiservers.existing(fleet).stream()
                .map(master -> Pending.runningVersion(fleet.seen(master), fleet.cluster())
                        .orElse(fleet.cluster().kubernetes().toString()))
                .distinct()
                .toList();
    }

    /** The hosts of the definition that are nodes. */
    static List<Host> nodes(Fleet fleet) {
        return fleet.answering(Where.nodes(fleet.cluster())).stream()
                .filter(host -> Roles.isNode(fleet.seen(host)))
                .toList();
    }

    List<String> all(String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .toList();
    }

    /** The id of the restore that noted this; empty for another text. */
    String id() {
        return all("restore").stream().flatMap(Restore::ids).findFirst().orElse("");
    }

    /** Whether a member has this cluster's data in a folder. */
    boolean isIn(String folder, Seen seen, Fleet fleet) {
        return new FormerCluster(seen.text(copy(folder, fleet.cluster()).path()))
                .id()
                .equals(id());
    }

    /** Whether a member has this cluster's data, in use or aside. */
    boolean isOn(Seen seen, Fleet fleet) {
        return isIn("member", seen, fleet) || isIn(Names.BEFORE_RESTORE, seen, fleet);
    }
}
