package io.kha.internal.recipe.state;

import static io.kha.internal.util.JsonTrees.JSON;

import io.kha.Secret;
import io.kha.internal.recipe.base.Known;
import io.kha.internal.recipe.base.Notes;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/** Reads the file in which a master has the last applies. */
public final class HistoryFile {
    private static final int MOST_UNPACKED = 16 << 20;

    private HistoryFile() {}

    public static Optional<Secret> on(Seen seen) {
        return Known.orEmpty(
                () -> Optional.ofNullable(seen.get(Read.secret(Notes.HISTORY)).secret()));
    }

    /** The newest first; none if the file is damaged. */
    public static <T> List<T> entries(Secret file, TypeReference<List<T>> type) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(file.reveal()))) {
            var entries = JSON.readValue(in.readNBytes(MOST_UNPACKED), type);
            return entries == null || entries.contains(null) ? List.of() : entries;
        } catch (IOException | JacksonException | DateTimeException _) {
            return List.of();
        }
    }
}
