package io.kha.internal.userfiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/** The only folder whose files an untrusted definition may name. */
public record AllowedFolder(Path path) {
    public AllowedFolder {
        path = path.toAbsolutePath().normalize();
    }

    /** Whether an absolute, normalized path and all that is under it stay within. The answer never tells what exists outside. */
    public boolean contains(Path named) {
        if (!isWithin(path, named)) {
            return false;
        }
        var existing = named;
        while (!existing.equals(path) && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        try {
            var root = path.toRealPath();
            var real = existing.toRealPath();
            return isWithin(root, real) && (!existing.equals(named) || hasOnlyOwnFiles(root, real));
        } catch (IOException | UncheckedIOException _) {
            return false; // a dangling link gets the same answer as one that leads out
        }
    }

    /** Pipes would block their reader, and links to folders can multiply a tree without end. */
    private static boolean hasOnlyOwnFiles(Path root, Path top) throws IOException {
        try (var all = Files.walk(top)) {
            for (var file : all.filter(it -> !Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                if (!Files.isRegularFile(file) || !isWithin(root, file.toRealPath())) {
                    return false;
                }
            }
            return true;
        }
    }

    /** CI keeps its token in the .git of a checkout. */
    private static boolean isWithin(Path root, Path file) {
        return file.startsWith(root)
                && !root.relativize(file).toString().matches("(?is)(.*[/\\\\])?\\.git([/\\\\].*)?");
    }
}
