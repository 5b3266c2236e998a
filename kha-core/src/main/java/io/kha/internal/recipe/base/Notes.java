package io.kha.internal.recipe.base;

/** The files in which kha notes on a host what it has done there. */
public final class Notes {

    /** The name of the cluster that has claimed the host. */
    public static final String CLUSTER = "/var/lib/kha/cluster";

    /** On a master. Only from binaries does it have a text: the settings that cannot change. */
    public static final String MASTER = "/var/lib/kha/control-plane";

    /** On a worker. */
    public static final String WORKER = "/var/lib/kha/node";

    /** On a member of etcd, once etcd has had a quorum. */
    public static final String ETCD_FORMED = "/var/lib/kha/etcd-formed";

    public static final String DOCKER_IPC = "/var/lib/kha/docker-ipc";

    /** On masters: the addresses of hosts that a definition had and dropped. Other unknown nodes joined by a command. */
    public static final String DROPPED_HOSTS = "/var/lib/kha/dropped";

    /** Exists while containerd still has to read its configuration. */
    public static final String CONTAINERD_UNREAD = "/var/lib/kha/containerd-unread";

    /** The digest of the configuration that NetworkManager has read. */
    public static final String NETWORK_MANAGER = "/var/lib/kha/network-manager";

    public static final String SENT_BACKUP = "/var/lib/kha/restore.db.gz";

    public static final String SNAPSHOTS = "/var/lib/kha/backups";

    public static final String RESTORE_FORMER = "/var/lib/kha/restore-former";

    public static final String UPDATED = "/var/lib/kha/updated";

    public static final String IDENTITY = "/var/lib/kha/identity";

    public static final String RESTORE = "/var/lib/kha/restore";

    public static final String RESTORE_BEGUN = "/var/lib/kha/unfinished-restore";

    public static final String ROTATION = "/var/lib/kha/rotation";

    public static final String SETTINGS = "/var/lib/kha/settings/";

    public static final String SNAPSHOT_PREFIX = "/var/lib/kha/snapshot-";

    static final String UNFINISHED_PREFIX = "/var/lib/kha/unfinished-";

    private Notes() {}
}
