package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One apply in a cluster's history, with the definition that it has applied. See {@link Kha#history(Cluster)}.
 *
 * @param number the number of the apply. The first one that was recorded has 1
 * @param time when the apply began, by the clock of the machine that ran it
 * @param author who has run the apply, as {@link Kha.Builder#author} has told it
 * @param khaVersion the version of kha that has run the apply
 * @param khaBuild the same as {@link Kha#version()} shows it: with the commit and its date, if they were recorded
 * @param operation what the apply was: {@code build}, {@code apply}, {@code restore}, {@code undo-restore}, or {@code record} if it only
 *     began the history. Later versions may have others
 * @param ended whether the apply has ended with all its steps. If not, it is still running, or it has failed, or was stopped
 * @param definition the definition as YAML, without secrets, comments and defaults. Paths and references are as its file had them, so
 *     write it where that file was, and read it with {@link Definition#read}
 * @param needs what the definition needs and the history does not have, such as files and secrets: a few words for each such setting
 * @param edits how the definition differs from the last finished revision before this one, or from the previous revision if none had
 *     finished. Empty for the oldest revision in the history. Secrets are not compared
 */
public record Revision(
        int number,
        Instant time,
        String author,
        String khaVersion,
        String khaBuild,
        String operation,
        boolean ended,
        String definition,
        Map<String, String> needs,
        @JsonIgnore List<Highlight> edits)
        implements JsonDocument {
    public Revision {
        needs = Collections.unmodifiableMap(new LinkedHashMap<>(needs));
        edits = List.copyOf(edits);
    }

    /** Returns one line without the definition. */
    @Override
    public String toString() {
        return Shown.visible(number + "  " + time + "  " + operation + (ended ? "" : " (unfinished)") + " by " + author
                + ", kha " + khaBuild);
    }
}
