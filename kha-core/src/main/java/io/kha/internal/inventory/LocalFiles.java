package io.kha.internal.inventory;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.download.Disk;
import io.kha.internal.download.DownloadCache;
import io.kha.internal.download.Fetched;
import io.kha.internal.download.Network;
import io.kha.internal.download.Watcher;
import io.kha.transport.Content;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps what takes long to get from files of this machine: digests, names of images, unpacked programs. Thread-safe. */
public final class LocalFiles implements AutoCloseable {
    /** About 2 MiB of digests. A release of Kubernetes has some 30 files. */
    private static final int FILES = 4096;

    private final @Nullable Path cache;
    private final PerFile<String> digests;
    private final PerFile<String> images;
    private final PerFile<String> etcdReleases;
    private final UnpackedArchives archives = new UnpackedArchives();
    private volatile boolean closed;

    /** With the folder of a cache, all is also kept for later processes. */
    public LocalFiles(@Nullable Path cache) {
        this.cache = cache;
        var notes = new FileNotes(cache, Clock.systemUTC());
        digests = noted(notes, "sha256", LocalFiles::sha256);
        images = noted(
                notes,
                "images",
                path -> ImageArchive.of(path).map(ImageArchive::toNote).orElse(""));
        etcdReleases = noted(notes, "etcd", path -> readEtcdRelease(path).orElse(""));
    }

    private static PerFile<String> noted(FileNotes notes, String kind, Function<Path, String> read) {
        return new PerFile<>(FILES, file -> notes.get(kind, file, () -> read.apply(file.path())));
    }

    Content.Local content(Path path) throws IOException {
        var file = FileVersion.of(path);
        return new Content.Local(file.path(), file.size(), digests.get(file));
    }

    Optional<ImageArchive> images(Path path) throws IOException {
        return Optional.of(images.get(FileVersion.of(path)))
                .filter(note -> !note.isEmpty())
                .map(ImageArchive::ofNote);
    }

    Optional<String> etcdRelease(Path program) throws IOException {
        return Optional.of(etcdReleases.get(FileVersion.of(program))).filter(note -> !note.isEmpty());
    }

    /** etcd 3.5 and 3.6 name the module of their API in their own version. 3.7 is built in a Go workspace, and names none. */
    private static Optional<String> readEtcdRelease(Path program) {
        try (var in = Files.newInputStream(program)) {
            return GoModules.release(in, "go.etcd.io/etcd/api/v3");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized Path unpacked(Path archive, InventoryReader reader) throws IOException {
        requireOpen(); // nobody would remove the folder
        if (cache == null) {
            return archives.folder(archive, reader);
        }
        var file = FileVersion.of(archive);
        try {
            var folder = new DownloadCache(cache, Network.direct(), Watcher.NONE)
                    .unpacked(new Fetched(archive, digests.get(file), Optional.empty()));
            if (!file.isCurrent()) {
                Disk.delete(folder); // it may not have what its digest says
                throw new IOException(archive + " was changed while kha read it");
            }
            return folder;
        } catch (KhaException _) { // the cache may be read-only; a bad archive fails again
            return archives.folder(archive, reader);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while unpacking " + archive);
        }
    }

    synchronized void release(InventoryReader reader) {
        archives.release(reader);
    }

    void requireOpen() {
        if (closed) {
            throw ErrorCode.INVALID_CALL.exception(
                    "the FileCache is closed", "close the cache only after the last Kha that uses it");
        }
    }

    private static String sha256(Path path) {
        try {
            return Disk.sha256(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        archives.close();
    }
}
