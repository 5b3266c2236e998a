package io.kha.internal.render;

import io.kha.Cluster;
import io.kha.internal.util.Lists;
import java.util.List;

/**
 * The user that runs etcd in a hardened cluster. The benchmark wants all keys to belong to root, and kubeadm renews them in place. So
 * etcd has no copies, and reads its two keys as a member of the group root.
 */
public final class EtcdUser {
    public static final String NAME = "etcd";
    public static final String OWNER = NAME + ":" + NAME;

    public static final List<String> KEYS =
            List.of(PkiFiles.ETCD_SERVER + PkiFiles.KEY, PkiFiles.ETCD_PEER + PkiFiles.KEY);
    public static final String KEY_MODE = "0640";

    /** The end of the lines that kha adds to the manifest of a stacked member. */
    public static final String MARK = "# kha's hardening";

    private EtcdUser() {}

    /** Whether the definition's members run as this user. */
    public static boolean isWanted(Cluster cluster) {
        return cluster.hardening().isPresent() && cluster.etcd().existing().isEmpty();
    }

    /** The owner of a member's folder. */
    public static String owner(Cluster cluster) {
        return isWanted(cluster) ? OWNER : "root:root";
    }

    /** Whether a member's unit or manifest has the user. */
    public static boolean isIn(String unitOrManifest) {
        return unitOrManifest.contains("\nUser=" + NAME + "\n") || unitOrManifest.contains(MARK);
    }

    /** The command that gives all data to an owner. It follows no link but the folder's own. */
    public static List<String> chown(String owner, Cluster cluster) {
        return List.of("chown", "-R", "-h", owner, cluster.etcd().dataDir() + "/");
    }

    /** The commands after which the user can run a member. They do no harm to a member that runs as root. */
    public static List<List<String>> handover(Cluster cluster) {
        var certificates = List.of(PkiFiles.ETCD_CA, PkiFiles.ETCD_SERVER, PkiFiles.ETCD_PEER).stream()
                .map(pair -> pair + PkiFiles.CERTIFICATE)
                .toList();
        return List.of(
                chown(OWNER, cluster),
                List.of("chmod", "0700", cluster.etcd().dataDir()),
                Lists.concat(List.of("chmod", KEY_MODE), KEYS),
                Lists.concat(List.of("chmod", "g+rX", PkiFiles.ETCD_FOLDER), certificates));
    }
}
