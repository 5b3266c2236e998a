package io.kha.internal.inventory;

import io.kha.internal.util.NewFile;
import io.kha.internal.util.TextDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps what was read from large files for later processes, in the folder {@code digests} of the cache. A note begins with a digest of the
 * file's version and of its own text, so one that is outdated or damaged counts as missing, and none needs a lock or a sync. Without a
 * cache, nothing is kept. Thread-safe.
 */
record FileNotes(@Nullable Path cache, Clock clock) {
    /** Smaller files are read as quickly as a note, and many of them are temporary. */
    static final int SMALLEST = 1 << 18;

    /** A file that changed later may change again without a new time, if its file system's clock is coarse or not this machine's. */
    private static final Duration SETTLED = Duration.ofSeconds(3);

    private static final int LARGEST_NOTE = 1 << 20;

    /** The noted text, or else the computed one. A kind needs a new name when its text gets another form or meaning. */
    String get(String kind, FileVersion file, Supplier<String> compute) {
        if (cache == null || file.size() < SMALLEST || file.inode() == null) {
            return compute.get();
        }
        var note = cache.resolve("digests").resolve(TextDigest.of(kind + " " + file.path()));
        var key = kind + " " + file;
        return read(note, key).orElseGet(() -> {
            var settled = file.time().toInstant().plus(SETTLED).isBefore(clock.instant());
            var text = compute.get();
            if (settled && file.isCurrent()) {
                write(note, withDigest(key, text));
            }
            return text;
        });
    }

    private static String withDigest(String key, String text) {
        return TextDigest.of(key + "\n" + text) + "\n" + text;
    }

    private static Optional<String> read(Path note, String key) {
        try {
            var all = Files.isRegularFile(note) && Files.size(note) <= LARGEST_NOTE ? Files.readString(note) : "";
            return Optional.of(all.substring(all.indexOf('\n') + 1)).filter(text -> all.equals(withDigest(key, text)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void write(Path note, String text) {
        try {
            Files.createDirectories(note.getParent());
            NewFile.replace(note, "note", part -> Files.writeString(part, text));
        } catch (IOException e) { // a cache may be read-only
            LoggerFactory.getLogger(FileNotes.class).debug("cannot write {}: {}", note, e.toString());
        }
    }
}
