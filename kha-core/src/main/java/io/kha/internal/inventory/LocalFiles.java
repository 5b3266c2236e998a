package io.kha.internal.inventory;

import io.kha.KhaException;
import io.kha.internal.download.Disk;
import io.kha.transport.Content;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps what takes long to get from files of this machine: digests, names of images, unpacked programs. Thread-safe. */
public final class LocalFiles implements AutoCloseable {
    /** About 2 MiB of digests. A release of Kubernetes has some 30 files. */
    private static final int FILES = 4096;

    private final PerFile<String> digests = new PerFile<>(FILES, LocalFiles::sha256);
    private final PerFile<Optional<ImageArchive>> images = new PerFile<>(FILES, ImageArchive::of);
    private final PerFile<Optional<String>> etcdReleases = new PerFile<>(FILES, LocalFiles::readEtcdRelease);
    private final UnpackedArchives archives = new UnpackedArchives();
    private volatile boolean closed;

    Content.Local content(Path path) throws IOException {
        var file = FileVersion.of(path);
        return new Content.Local(file.path(), file.size(), digests.get(file));
    }

    Optional<ImageArchive> images(Path path) throws IOException {
        return images.get(FileVersion.of(path));
    }

    Optional<String> etcdRelease(Path program) throws IOException {
        return etcdReleases.get(FileVersion.of(program));
    }

    /** From 3.5 on, each release of etcd is built with the module of its API in the same version. */
    private static Optional<String> readEtcdRelease(Path program) {
        try (var in = Files.newInputStream(program)) {
            return GoModules.release(in, "go.etcd.io/etcd/api/v3");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized Path unpacked(Path archive, InventoryReader reader) throws IOException {
        requireOpen(); // nobody would remove the folder
        return archives.folder(archive, reader);
    }

    synchronized void release(InventoryReader reader) {
        archives.release(reader);
    }

    void requireOpen() {
        if (closed) {
            throw new KhaException("the FileCache is closed: close the cache only after the last Kha that uses it");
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
