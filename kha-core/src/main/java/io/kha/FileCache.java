package io.kha;

import io.kha.internal.inventory.InventoryReader;
import io.kha.internal.inventory.LocalFiles;

/**
 * Digests of binaries and images, and unpacked archives of binaries, for {@link Kha.Builder#fileCache several instances of Kha}. A file is
 * read again when it was replaced, or changed, also if its size and time of modification were kept. The cache holds nothing of any cluster. Thread-safe.
 */
public final class FileCache implements AutoCloseable {
    private final LocalFiles files = new LocalFiles(null);

    private FileCache() {}

    /** Creates an empty cache. Close it after the last {@link Kha} that uses it. */
    public static FileCache create() {
        return new FileCache();
    }

    InventoryReader reader() {
        return new InventoryReader(files);
    }

    /** Removes the unpacked binaries. A {@link Kha} with this cache can no longer plan, apply or verify. Further calls have no effect. */
    @Override
    public void close() {
        files.close();
    }
}
