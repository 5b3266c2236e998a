package io.kha.internal.inventory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A file of this machine in one state. A changed or replaced file is another version.
 *
 * @param time the ctime, which nobody can set back; on systems without one, the time of the last modification
 */
record FileVersion(
        Path path,
        long size,
        FileTime modified,
        FileTime time,
        @Nullable Object inode) {
    static FileVersion of(Path path) throws IOException {
        var file = Files.readAttributes(path, BasicFileAttributes.class);
        var time = path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? (FileTime) Files.getAttribute(path, "unix:ctime")
                : file.lastModifiedTime();
        outwait(time.toInstant());
        return new FileVersion(path.toAbsolutePath(), file.size(), file.lastModifiedTime(), time, file.fileKey());
    }

    /** A file that changes again within the same tick of its clock keeps its time, so it is read only after that tick. */
    private static void outwait(Instant changed) {
        long tick = changed.truncatedTo(ChronoUnit.SECONDS).equals(changed) ? 2000 : 20;
        long age = Duration.between(changed, Instant.now()).toMillis();
        if (age >= 0 && age < tick) {
            try {
                Thread.sleep(tick - age);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether the file is still there, and unchanged. */
    boolean isCurrent() {
        try {
            return equals(of(path));
        } catch (IOException _) {
            return false; // the next plan that needs the file reports why
        }
    }
}
