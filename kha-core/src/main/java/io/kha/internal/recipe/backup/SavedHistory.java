package io.kha.internal.recipe.backup;

import io.kha.Secret;
import io.kha.internal.definition.Edits;
import io.kha.internal.definition.NormalForm;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.step.Fleet;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.TreeMap;

/** The cluster's history in a backup. It is among the settings, where earlier releases pass over what they do not know. */
public final class SavedHistory {
    private static final String KEY = "history";

    /** The history has no end times, and a timer may take its snapshot in the middle of an apply. */
    private static final Duration LONGEST_APPLY = Duration.ofDays(1);

    /** The settings that become flags, or files in a directory that is named after their content. */
    private static final String BY_CONTENT =
            ".*extraArgs.*|kubeadm\\.(files|patches|auditPolicy|(admission|authentication|scheduler)Config)\\b.*";

    private SavedHistory() {}

    public static BackupContents addedTo(BackupContents contents, History history) {
        var settings = new TreeMap<>(contents.settings());
        settings.put(KEY, Base64.getEncoder().encodeToString(history.packed().reveal()));
        return new BackupContents(contents.taken(), settings, contents.endpoint(), contents.nodes(), contents.keys());
    }

    /**
     * Whether the snapshot's cluster ran with the definition's values of some settings. False if the history does not tell.
     *
     * @param keys a pattern for the settings' dotted paths
     */
    public static boolean hasSettings(BackupContents contents, String keys, Fleet fleet) {
        var earlier = in(contents).entries().stream()
                .filter(entry -> !Instant.parse(entry.began()).isAfter(contents.taken()))
                .toList();
        var now = NormalForm.of(fleet.cluster(), fleet.inventory());
        for (var entry : earlier) {
            if (!canCompare(entry.form(), now, keys)
                    || Edits.between(entry.form(), now).stream()
                            .anyMatch(edit -> edit.subject().matches(keys))) {
                return false;
            }
            if (entry.ended()
                    && entry.absent().isEmpty()
                    && !History.isRestore(entry)
                    && Instant.parse(entry.began()).plus(LONGEST_APPLY).isBefore(contents.taken())) {
                return true;
            }
        }
        return !earlier.isEmpty() && earlier.getLast().number() == 1;
    }

    /** The history has neither the text nor a digest of a secret file, or of an inline value that looks secret. */
    private static boolean canCompare(NormalForm then, NormalForm now, String keys) {
        return now.needs().keySet().stream()
                .filter(key -> key.matches(keys) && key.matches(BY_CONTENT))
                .allMatch(then.contents()::containsKey);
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
