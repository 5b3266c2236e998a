package io.kha.internal.inventory;

import io.kha.internal.releases.ReleaseFile;
import java.nio.file.Path;
import java.util.Collection;

/** Where the released files of a definition come from. */
public interface ReleaseSource {
    /**
     * A released file on this machine.
     *
     * @param path the program, or for an archive the folder with its content
     * @param sha256 the digest of the file as it was released; empty for a stand-in
     */
    record Got(Path path, String sha256) {}

    /** Whether {@link #get} needs no network for a file. */
    boolean has(ReleaseFile file);

    /** Announces the files that {@link #get} will be asked for, so that one failure can name all that are missing. */
    default void expect(Collection<ReleaseFile> files) throws InterruptedException {}

    /** Returns a file whose digest was compared. */
    Got get(ReleaseFile file) throws InterruptedException;
}
