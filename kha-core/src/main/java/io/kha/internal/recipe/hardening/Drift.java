package io.kha.internal.recipe.hardening;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.recipe.base.EtcdFolder;
import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.base.Notes;
import io.kha.internal.recipe.etcdmember.StackedEtcd;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.EtcdUser;
import io.kha.internal.render.HardenedFiles;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.FileState;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A mode or an owner on a hardened host that is not as it should be.
 *
 * @param mending the command that corrects it
 */
record Drift(String what, List<String> mending) {
    private static final Read.File RESTORE = Read.file(Notes.RESTORE_BEGUN);

    static List<Read<?>> reads(Host host, Cluster cluster) {
        var reads = new ArrayList<Read<?>>();
        files(cluster, host).forEach(path -> reads.add(Read.file(path)));
        if (cluster.etcdMembers().contains(host)) {
            reads.addAll(
                    List.of(member(cluster), RESTORE, Read.file(cluster.etcd().dataDir()), foreignData(cluster)));
            EtcdUser.KEYS.forEach(key -> reads.add(Read.file(key)));
        }
        return reads;
    }

    /** kubeadm writes super-admin.conf for root alone, so the kubelet's drop-in need not have it. */
    private static List<String> files(Cluster cluster, Host host) {
        var files = HardenedFiles.of(cluster, host);
        return cluster.masters().contains(host) ? Lists.with(files, Roles.SUPER_ADMIN.path()) : files;
    }

    /** The unit or the manifest of a member. */
    static Read.File member(Cluster cluster) {
        return cluster.etcd().isStacked() ? StackedEtcd.MANIFEST : Read.text(EtcdUnit.PATH);
    }

    /** Prints the first path in these folders that has another owner or group. */
    static Read.Command notOwnedBy(String user, String... folders) {
        var argv = Lists.concat(
                List.of("find"),
                List.of(folders),
                List.of("(", "!", "-user", user, "-o", "!", "-group", user, ")", "-print", "-quit"));
        return Read.command(argv.toArray(String[]::new));
    }

    /** Only etcd's own files count: kha keeps notes beside them. */
    private static Read.Command foreignData(Cluster cluster) {
        var member = EtcdFolder.path(cluster);
        return notOwnedBy(EtcdUser.NAME, member + "/snap", member + "/wal");
    }

    static List<Drift> on(Seen seen, Cluster cluster) {
        var all = new ArrayList<Drift>();
        for (var path : files(cluster, seen.host())) {
            var file = seen.file(path);
            if (file.isFile() && (Integer.parseInt(file.mode(), 8) & ~0600) != 0) {
                all.add(new Drift(
                        path + " has the mode " + file.mode() + ", not " + HardenedFiles.MODE,
                        List.of("chmod", HardenedFiles.MODE, path)));
            }
            if (file.isFile() && !file.owner().equals(NeededOps.ROOT)) {
                all.add(new Drift(
                        path + " belongs to " + file.owner() + ", not to " + NeededOps.ROOT,
                        List.of("chown", NeededOps.ROOT, path)));
            }
        }
        all.addAll(ofEtcd(seen, cluster));
        return all;
    }

    /** What keeps a member from running as its user. A restore's data is root's until the member starts. */
    static List<Drift> ofEtcd(Seen seen, Cluster cluster) {
        if (!cluster.etcdMembers().contains(seen.host())
                || !EtcdUser.isIn(seen.text(member(cluster).path()))
                || seen.get(RESTORE).exists()) {
            return List.of();
        }
        var all = new ArrayList<Drift>();
        var path = cluster.etcd().dataDir();
        var folder = seen.file(path);
        var isFolder = folder.kind() == FileState.Kind.DIRECTORY;
        if ((isFolder && !folder.owner().equals(EtcdUser.OWNER))
                || !seen.get(foreignData(cluster)).out().isBlank()) {
            all.add(new Drift(
                    "etcd's data in " + path + " does not all belong to " + EtcdUser.OWNER,
                    EtcdUser.chown(EtcdUser.OWNER, cluster)));
        }
        if (isFolder && !folder.mode().equals("0700")) {
            all.add(new Drift(path + " has the mode " + folder.mode() + ", not 0700", List.of("chmod", "0700", path)));
        }
        for (var key : EtcdUser.KEYS) {
            if (seen.file(key).isFile() && seen.file(key).mode().equals("0600")) {
                all.add(new Drift(
                        "the user " + EtcdUser.NAME + " cannot read " + key, List.of("chmod", EtcdUser.KEY_MODE, key)));
            }
        }
        return List.copyOf(all);
    }

    static Op run(List<String> command) {
        return NeededOps.command(command, Duration.ofMinutes(2), Map.of());
    }
}
