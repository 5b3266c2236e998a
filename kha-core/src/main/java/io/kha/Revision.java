package io.kha;

import io.kha.internal.definition.Edits;
import io.kha.internal.recipe.identity.History;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One apply in a cluster's history, with the definition that it has applied. Immutable. See {@link Kha#history(Cluster)}. */
public final class Revision implements JsonDocument {
    private final History.Entry entry;
    private final List<History.Entry> earlier;

    private Revision(History.Entry entry, List<History.Entry> earlier) {
        this.entry = entry;
        this.earlier = List.copyOf(earlier);
    }

    static List<Revision> of(History history) {
        var all = history.entries();
        return IntStream.range(0, all.size())
                .mapToObj(at -> new Revision(all.get(at), all.subList(at + 1, all.size())))
                .toList();
    }

    /**
     * How the definition differs from the last finished revision before this one, or from the previous revision if none had finished.
     * Empty for the oldest revision in the history. Secrets are not compared.
     */
    public List<Highlight> edits() {
        return new History(earlier)
                .applied()
                .or(() -> earlier.stream().findFirst())
                .map(base -> List.copyOf(Edits.between(base.form(), entry.form())))
                .orElse(List.of());
    }

    /** The number of the apply. The first one that was recorded has 1. */
    public int number() {
        return entry.number();
    }

    /** When the apply began, by the clock of the machine that ran it. */
    public Instant time() {
        return Instant.parse(entry.began());
    }

    /** Who has run the apply, as {@link Kha.Builder#author} has told it. */
    public String author() {
        return entry.author();
    }

    /** The version of kha that has run the apply. */
    public String khaVersion() {
        return entry.kha();
    }

    /** The same as {@link Kha#version()} shows it: with the commit and its date, if they were recorded. */
    public String khaBuild() {
        return entry.build().toString();
    }

    /** What the apply was: {@code build}, {@code apply}, {@code restore}, {@code undo-restore}, or {@code record} if it only began the history. Later versions may have others. */
    public String operation() {
        return entry.operation();
    }

    /** Whether the apply has ended with all its steps. If not, it is still running, or it has failed, or was stopped. */
    public boolean ended() {
        return entry.ended();
    }

    /**
     * The definition as YAML, without secrets, comments and defaults. Paths and references are as its file had them, so write it where that
     * file was, and read it with {@link Definition#read}.
     */
    public String definition() {
        return entry.definition();
    }

    /** What the definition needs and the history does not have, such as files and secrets: a few words for each such setting. */
    public Map<String, String> needs() {
        return Collections.unmodifiableMap(entry.needs());
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Revision other && entry.equals(other.entry);
    }

    @Override
    public int hashCode() {
        return entry.hashCode();
    }

    /** Returns one line without the definition. */
    @Override
    public String toString() {
        return Shown.visible(number() + "  " + time() + "  " + operation() + (ended() ? "" : " (unfinished)") + " by "
                + author() + ", kha " + khaBuild());
    }
}
