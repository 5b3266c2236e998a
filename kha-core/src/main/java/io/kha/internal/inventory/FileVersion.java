package io.kha.internal.inventory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import org.jspecify.annotations.Nullable;

/** A file of this machine in one state. A changed or replaced file is another version. */
record FileVersion(
        Path path, long size, FileTime time, @Nullable Object inode) {
    static FileVersion of(Path path) throws IOException {
        var file = Files.readAttributes(path, BasicFileAttributes.class);
        return new FileVersion(path.toAbsolutePath(), file.size(), file.lastModifiedTime(), file.fileKey());
    }

    /** Whether the file is still there, and unchanged. */
    boolean isCurrent() {
        try {
            return equals(of(path));
        } catch (IOException e) {
            return false; // the next plan that needs the file reports why
        }
    }
}
