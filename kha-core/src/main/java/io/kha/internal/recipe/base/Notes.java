package io.kha.internal.recipe.base;

import io.kha.internal.render.ControlPlaneFiles;
import io.kha.internal.render.Flanneld;
import java.util.List;

/** The files in which kha and its scripts note on a host what they have done there. */
public final class Notes {

    /** The name of the cluster that has claimed the host. */
    public static final String CLUSTER = "/var/lib/kha/cluster";

    /** The identity of that cluster. */
    public static final String IDENTITY = "/var/lib/kha/identity";

    /** Exists from the beginning of a reset until it ends, or until an apply takes the host back. */
    public static final String RESET_BEGUN = "/var/lib/kha/reset-begun";

    /** On a master. Only from binaries does it have a text: the settings that cannot change. */
    public static final String MASTER = "/var/lib/kha/control-plane";

    /** On a worker. */
    public static final String WORKER = "/var/lib/kha/node";

    /** On a member of etcd, once etcd has had a quorum. */
    public static final String ETCD_FORMED = "/var/lib/kha/etcd-formed";

    /** Exists once Docker has read its default mode of IPC. */
    public static final String DOCKER_IPC = "/var/lib/kha/docker-ipc";

    /** On masters: the addresses of hosts that a definition had and dropped. Other unknown nodes joined by a command. */
    public static final String DROPPED_HOSTS = "/var/lib/kha/dropped";

    /** Exists while containerd still has to be restarted to read its configuration, such as its mirrors. */
    public static final String CONTAINERD_UNREAD = "/var/lib/kha/containerd-unread";

    /** The same for its settings and drop-ins. */
    public static final String CONTAINERD_RESTART = "/var/lib/kha/containerd-restart";

    /** The images that are not known to be on the disk yet; a marker in /run tells whether the host has rebooted since. A reset keeps images, and so this note. */
    public static final String IMAGES_ARRIVING = "/var/lib/kha/images-arriving";

    /** The packages that are being installed, on one line, and then those from before. It exists until the new ones are on the disk. */
    public static final String INSTALLING = "/var/lib/kha/installing";

    /** The images that the host has from the archives. Their pins outlast a reset, and only this note says which are kha's. */
    public static final String PINNED_IMAGES = "/var/lib/kha/pinned-images";

    /** The versions and digests of containerd's programs and of runc, where kha has sent them. */
    public static final String CONTAINERD = "/var/lib/kha/containerd";

    /** The digest of the configuration that NetworkManager has read. */
    public static final String NETWORK_MANAGER = "/var/lib/kha/network-manager";

    /** On a member: a backup's snapshot, until the member's data has been made from it. */
    public static final String SENT_BACKUP = "/var/lib/kha/restore.db.gz";

    /** On masters: the folder of the snapshots that kha keeps. */
    public static final String SNAPSHOTS = "/var/lib/kha/backups";

    /** On a member: what the cluster was before the last restore. */
    public static final String RESTORE_FORMER = "/var/lib/kha/restore-former";

    /** The name of the host's last update. */
    public static final String UPDATED = "/var/lib/kha/updated";

    /** The names of the updates before that one. */
    public static final String EARLIER_UPDATES = "/var/lib/kha/settings/earlier-updates";

    /** Exists while a restore wipes the host. */
    public static final String RESTORE_WIPING = "/var/lib/kha/restore-wiping";

    /** The restore for which a host was found fit to be rebuilt. */
    public static final String RESTORE_TRIED = "/var/lib/kha/restore-tried";

    /** On a host that restores have wiped: a folder for each, with the keys and the etcd data that the host had. */
    public static final String REBUILT = "/var/lib/kha/restore-kept";

    /** How far the last restore has come on the host. */
    public static final String RESTORE = "/var/lib/kha/restore";

    /** Exists from the beginning of a restore to its end. */
    public static final String RESTORE_BEGUN = "/var/lib/kha/unfinished-restore";

    /** On masters: the keys and the stage of a rotation. The markers of its steps begin with this name too. */
    public static final String ROTATION = "/var/lib/kha/rotation";

    /** The folder of the settings that are in force. */
    public static final String SETTINGS = "/var/lib/kha/settings/";

    /** The version of a new kubelet, and the flags that it was found to have. */
    public static final String KUBELET_ASKED = SETTINGS + "kubelet-asked";

    /** The edits by hand that the last change of kube-proxy's settings has kept. */
    public static final String KUBE_PROXY_EDITS = SETTINGS + "kube-proxy-edits";

    /** On a master that had super-admin.conf at its adoption. The file stays there. */
    public static final String OWN_SUPER_ADMIN = SETTINGS + "super-admin";

    /** The definition's files and folders that kha has written. */
    public static final String FILES = ControlPlaneFiles.NOTE;

    /** The folder with the files of hosts that the control plane has run with, while it is restarted with others. */
    public static final String FILES_BEFORE = SETTINGS + "files-before";

    /** The files that the host had before kha took them over. The names of their copies begin with this name too. */
    public static final String ORIGINALS = "/var/lib/kha/originals";

    /** The values that the definition's kernel settings had before kha set them. */
    public static final String SYSCTL_FOUND = SETTINGS + "sysctl-found";

    /** On masters: the last applies, with their definitions. */
    public static final String HISTORY = SETTINGS + "history.json.gz";

    /** The definition's ports that kha has opened, each with its firewall. */
    public static final String PORTS_OPENED = SETTINGS + "ports-opened";
    /** Begins the name of a snapshot's folder while a backup is downloaded. */
    public static final String SNAPSHOT_PREFIX = "/var/lib/kha/snapshot-";

    /** Begins the name of a marker for work that has begun and not ended. */
    public static final String UNFINISHED_PREFIX = "/var/lib/kha/unfinished-";

    /** The folder in which scripts keep copies of kubeadm's files while they change them. */
    public static final String BEFORE_KUBEADM = "/var/lib/kha/before-kubeadm";

    /** The name of the last update for which the script {@code reboot-if-needed} has rebooted the host. */
    static final String REBOOTED = "/var/lib/kha/rebooted";

    /** A copy of the cluster's authority, left by an interrupted reset of an earlier release. */
    static final String AUTHORITY = "/var/lib/kha/ca.crt";

    /** The folder with the output and the result of each detached command. */
    public static final String RUNS = "/var/lib/kha/runs/";

    /** Patterns for what the script {@code reset} deletes. The runtime's notes stay with its configuration; name, identity and the reset's marker go later. */
    public static final List<String> OF_THE_CLUSTER = List.of(
            RUNS + "*",
            SNAPSHOTS,
            BEFORE_KUBEADM + "*",
            AUTHORITY,
            MASTER,
            WORKER,
            ETCD_FORMED,
            NETWORK_MANAGER,
            SETTINGS.replaceFirst("/$", ""),
            ROTATION + "*",
            RESTORE + "*",
            SNAPSHOT_PREFIX + "*",
            Flanneld.SUBNET,
            DROPPED_HOSTS,
            UPDATED,
            REBOOTED,
            UNFINISHED_PREFIX + "*");

    private Notes() {}
}
