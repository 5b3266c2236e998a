package io.kha;

import io.kha.internal.util.Shown;
import io.kha.step.Fleet;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One thing that applying a plan destroys; see {@link Plan#destroys()}. Control characters in the texts are escaped. Later versions of kha
 * may add kinds.
 *
 * @param kind what kind of thing is destroyed: one of the constants of this record
 * @param host the name of the host that has the thing
 * @param name the name of the thing, in the form that its kind describes
 * @param step the id of the step that destroys it
 * @param what what happens to it, in a sentence for a person
 * @param addon the add-on whose removal destroys the thing, so that a {@linkplain Addons#purge purge} of it accepts the loss. Otherwise
 *     empty. Equality ignores this, since earlier saved plans lack it
 */
public record Loss(
        String kind,
        String host,
        String name,
        String step,
        String what,
        @OptionalKey String addon) implements JsonDocument {
    /** A host is wiped: the cluster's keys, files and pods on it are deleted. The name is the host's. */
    public static final String HOST = "host";

    /** A file is deleted that the definition gave to hosts, and no longer has. The name is its path. */
    public static final String FILE = "file";

    /**
     * The apiserver loses a key of the user's own encryption file, and with it all data that is still stored with that key. The name is the
     * provider and the key's name, for example {@code aescbc key1}.
     */
    public static final String ENCRYPTION_KEY = "encryption-key";

    /** The data of an etcd member is replaced by another state, as in a restore. The name is the host's. */
    public static final String ETCD_DATA = "etcd-data";

    /** The snapshots that a member's timer has taken are deleted. The name is the host's. */
    public static final String SNAPSHOTS = "snapshots";

    /** A pod is deleted that no controller creates again. The name is {@code namespace/pod}. */
    public static final String POD = "pod";

    /**
     * Pods of a controller are evicted, which deletes the data in their emptyDir volumes. The name is the controller's, for example
     * {@code shop/Deployment/web}, because the names of its pods change.
     */
    public static final String EMPTY_DIR = "empty-dir";

    /** The cluster loses a local or hostPath PersistentVolume together with its node. The name is the volume's. */
    public static final String VOLUME = "volume";

    /** A node is drained or removed, and the plan cannot tell which pods and volumes it has. The name is the host's. */
    public static final String UNKNOWN = "unknown";

    /**
     * An object of the Kubernetes API stays, but values in it are overwritten or removed. The name is as for {@link #OBJECT}, or {@code
     * namespace/Release/name} for the values of a chart.
     */
    public static final String OBJECT_DATA = "object-data";

    /**
     * What somebody has changed by hand in an object of an add-on, or in a node's file, is reverted. The name is the object's, or the
     * file's path with the setting in parentheses.
     */
    public static final String CHANGE_BY_HAND = "change-by-hand";

    /**
     * A restore rewrites a ConfigMap from the definition, and cannot see whether the backup has manual edits in it. The name is as for
     * {@link #OBJECT}. This loss is part of the restore, so it is always accepted.
     */
    public static final String BACKUP_EDITS = "backup-edits";

    /** An add-on that the definition has dropped is removed with its objects. The name is the add-on's. */
    public static final String ADDON = "add-on";

    /** The pods lose their network, because the release that runs it is uninstalled. The name is the release's. */
    public static final String NETWORK = "network";

    /**
     * An object is deleted from the Kubernetes API, with all that belongs to it, such as the data of a PVC. The name is {@code
     * Kind/name} or {@code namespace/Kind/name}.
     */
    public static final String OBJECT = "object";

    /**
     * An operation of one of kha's own steps can delete or overwrite something, and the step says neither what is lost nor why nothing is.
     * The name is the operation, such as {@code remove /etc/motd}.
     */
    public static final String UNEXPLAINED = "unexplained";

    private static final List<String> ACCEPTABLE =
            List.of(EMPTY_DIR, POD, FILE, OBJECT, OBJECT_DATA, CHANGE_BY_HAND, ADDON, BACKUP_EDITS);
    private static final List<String> NEVER_ACCEPTABLE =
            List.of(HOST, ETCD_DATA, ENCRYPTION_KEY, SNAPSHOTS, VOLUME, NETWORK, UNKNOWN, UNEXPLAINED);

    /** The names of objects that hold other data. The kind is ? where kha cannot tell. */
    private static final Pattern HOLDS_DATA =
            Pattern.compile("([^/]*/)?(PersistentVolume(Claim)?|Namespace|CustomResourceDefinition|\\?)/.*");

    public Loss {
        kind = Shown.visible(kind);
        host = Shown.visible(host);
        name = Shown.visible(name);
        step = Shown.visible(step);
        what = Shown.visible(what);
        addon = Shown.visible(addon);
    }

    /** Returns a loss that belongs to no add-on. */
    public static Loss of(String kind, String host, String name, String step, String what) {
        return new Loss(kind, host, name, step, what, "");
    }

    /** Returns this loss with that {@link #addon()}. */
    public Loss withAddon(String addon) {
        return new Loss(kind, host, name, step, what, addon);
    }

    /**
     * Returns a test for the losses that are of one of these kinds and {@linkplain #isAcceptable() acceptable}, or are {@link #BACKUP_EDITS}.
     *
     * @throws KhaException if a kind is unknown, or can never be accepted
     */
    public static Predicate<Loss> accepting(Collection<String> kinds) {
        var accepted = List.copyOf(kinds);
        for (var kind : accepted) {
            if (!ACCEPTABLE.contains(kind)) {
                throw ErrorCode.INVALID_CALL.exception(Shown.quoted(kind)
                        + (NEVER_ACCEPTABLE.contains(kind)
                                ? " is a kind of loss that can never be accepted in advance: review the plan,"
                                        + " then approve it at the prompt or with --confirm (in Java, acceptingAllLosses)"
                                : " is not a kind of loss")
                        + ". These kinds of loss can be accepted in advance: " + String.join(", ", ACCEPTABLE));
            }
        }
        return loss -> loss.kind.equals(BACKUP_EDITS) || (loss.isAcceptable() && accepted.contains(loss.kind));
    }

    /**
     * Whether this loss can be accepted in advance, by its kind. That is never so for hosts, etcd's data, keys, snapshots, volumes, the
     * network, PVCs, namespaces, CRDs, and what kha cannot name.
     */
    public boolean isAcceptable() {
        return ACCEPTABLE.contains(kind)
                && !(List.of(OBJECT, OBJECT_DATA, CHANGE_BY_HAND).contains(kind)
                        && HOLDS_DATA.matcher(name).matches());
    }

    /** The name, and the host if that is another and not the API. */
    String where() {
        return name.equals(host) || host.equals(Fleet.API.name()) ? name : name + " on " + host;
    }

    private List<String> parts() {
        return List.of(kind, host, name, step, what);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Loss loss && parts().equals(loss.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    /** Returns the thing and what happens to it, in one line. */
    @Override
    public String toString() {
        return where() + ": " + what;
    }
}
