package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Secret;
import io.kha.internal.render.ControlPlaneFiles;
import java.util.Arrays;
import java.util.TreeMap;

/**
 * The definition's files for hosts, in a backup. They are kept under another path than their own, because a backup can come from anywhere
 * and so may not write all over a host.
 */
public final class SavedHostFiles {
    private static final String FOLDER = ControlPlaneFiles.FOLDER + "hosts-";

    private SavedHostFiles() {}

    /** The folder is named after the backup's time, so that no restore finds the files of another backup there. */
    public static BackupContents addedTo(BackupContents contents, Cluster cluster) {
        var keys = new TreeMap<>(contents.keys());
        cluster.system()
                .files()
                .forEach((path, file) -> keys.put(
                        FOLDER + contents.taken().getEpochSecond() + path,
                        Secret.of(file.content().inline())));
        return new BackupContents(contents.taken(), contents.settings(), contents.endpoint(), contents.nodes(), keys);
    }

    /** Whether a file of a backup is one for hosts that the definition still has, with the same content. */
    public static boolean isDefined(String saved, Secret content, Cluster cluster) {
        if (!saved.startsWith(FOLDER)) {
            return false;
        }
        var file = cluster.system().files().get(saved.substring(FOLDER.length()).replaceFirst("^\\d+", ""));
        return file != null && Arrays.equals(file.content().inline(), content.reveal());
    }
}
