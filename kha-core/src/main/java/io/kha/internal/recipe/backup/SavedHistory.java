package io.kha.internal.recipe.backup;

import io.kha.Secret;
import io.kha.internal.recipe.identity.History;
import java.util.Base64;
import java.util.TreeMap;

/** The cluster's history in a backup. It is among the settings, where earlier releases pass over what they do not know. */
public final class SavedHistory {
    private static final String KEY = "history";

    private SavedHistory() {}

    public static BackupContents addedTo(BackupContents contents, History history) {
        var settings = new TreeMap<>(contents.settings());
        settings.put(KEY, Base64.getEncoder().encodeToString(history.packed().reveal()));
        return new BackupContents(contents.taken(), settings, contents.endpoint(), contents.nodes(), contents.keys());
    }

    /** None for a backup of an earlier release. */
    public static History in(BackupContents contents) {
        try {
            return History.unpacked(
                    Secret.of(Base64.getDecoder().decode(contents.settings().getOrDefault(KEY, ""))));
        } catch (IllegalArgumentException _) {
            return History.NONE; // as for any damaged history
        }
    }
}
