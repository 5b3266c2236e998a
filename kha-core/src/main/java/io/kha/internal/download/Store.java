package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.IoErrors;
import io.kha.internal.util.TextDigest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The folder of the cache: its locks, its unfinished work, and its notes of what was checked. */
final class Store {
    private final Path top;
    private final Watcher watcher;

    Store(Path top, Watcher watcher) {
        this.top = top.toAbsolutePath().normalize();
        this.watcher = watcher;
    }

    Path folder(String name) {
        return top.resolve(name);
    }

    Lock lock(String key, String guarded) throws IOException, InterruptedException {
        return Lock.take(folder("locks"), key, guarded, watcher);
    }

    /** A place for unfinished work. Its name begins with the key of the lock that its user holds. */
    Path partial(String name) throws IOException {
        return Files.createDirectories(folder("partial")).resolve(name);
    }

    /** Whether a file or folder is as it was when it was last checked. */
    boolean isUntouched(Path path) throws IOException {
        try {
            return note(stateNote(path)).equals(Optional.of(state(path)));
        } catch (NoSuchFileException | UncheckedIOException _) {
            return false; // another process is replacing it
        }
    }

    void checked(Path path, String lockKey) throws IOException {
        write(stateNote(path), state(path), lockKey);
    }

    /** A digest of names, sizes and times. */
    private static String state(Path top) throws IOException {
        var all = new StringBuilder();
        for (var path : Disk.tree(top)) {
            all.append(top.relativize(path)).append('\n');
            if (Files.isRegularFile(path)) {
                all.append(Files.size(path) + " " + Files.getLastModifiedTime(path) + "\n");
            }
        }
        return TextDigest.of(all.toString());
    }

    private Path stateNote(Path path) {
        return folder("checked").resolve(TextDigest.of(top.relativize(path).toString()));
    }

    /** The digest in a note; empty if there is none, or if it is damaged. */
    static Optional<String> note(Path note) throws IOException {
        return Files.isRegularFile(note)
                ? Optional.of(Files.readString(note, StandardCharsets.ISO_8859_1))
                        .filter(text -> text.matches("[0-9a-f]{64}"))
                : Optional.empty();
    }

    void write(Path note, String digest, String lockKey) throws IOException {
        var part = partial(lockKey + ".note");
        try {
            Disk.publish(Files.writeString(part, digest), note);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    KhaException unusable(String what, IOException e) throws InterruptedException {
        Stop.check(watcher); // an interrupt closes files
        return ErrorCode.LOCAL_IO.exception(
                "cannot store " + what + " in the cache " + top + " (" + IoErrors.reason(e) + ")",
                "make sure that the directory has room and can be written, or "
                        + Remedy.OTHER_CACHE.in(watcher.wording()),
                e);
    }
}
