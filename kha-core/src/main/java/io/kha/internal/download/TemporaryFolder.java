package io.kha.internal.download;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/**
 * A temporary folder that is removed even if its process was killed: each process keeps a lock in its folder, and the next process removes
 * all folders without a lock. Otherwise they would fill the disk.
 */
public final class TemporaryFolder implements AutoCloseable {
    private static final String NAME = "kha-unpacked-";
    private static final String LOCK = ".lock";
    private static final long MAKING_MILLIS = 60_000; // one that is being made has no lock yet

    private final Path folder;
    private final FileChannel lock;

    private TemporaryFolder(Path folder, FileChannel lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /** Creates a folder, and removes those that other processes have left behind. */
    public static TemporaryFolder make() throws IOException {
        var mine = mine();
        Path folder;
        try {
            folder = Files.createTempDirectory(mine);
        } catch (IOException e) {
            throw new IOException(e + ": start Java with -Djava.io.tmpdir=DIRECTORY, naming a writable directory", e);
        }
        var lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            lock.lock();
            removeLeft(folder, mine);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        return new TemporaryFolder(folder, lock);
    }

    public Path folder() {
        return folder;
    }

    /** The start of the names of this process's folders. Their locks must not be tested, because that would release them. */
    private static String mine() {
        var process = ProcessHandle.current();
        var start = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return NAME + process.pid() + "-" + start + "-";
    }

    private static void removeLeft(Path own, String mine) throws IOException {
        var now = Files.getLastModifiedTime(own).toMillis();
        try (var others = Files.newDirectoryStream(own.getParent(), NAME + "*")) {
            for (var other : others) {
                if (!other.getFileName().toString().startsWith(mine)
                        && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                        && Files.getOwner(other).equals(Files.getOwner(own)) // nobody else can change what is in it
                        && now - Files.getLastModifiedTime(other).toMillis() > MAKING_MILLIS) {
                    removeIfLeft(other);
                }
            }
        } catch (NoSuchFileException | AccessDeniedException _) {
            return; // another process was faster, or the temporary folder cannot be listed
        }
    }

    private static void removeIfLeft(Path other) {
        try (var lock = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
            if (lock.tryLock() != null) {
                delete(other, lock);
            }
        } catch (IOException | OverlappingFileLockException _) {
            return; // another process or thread was faster
        }
    }

    @Override
    public void close() throws IOException {
        delete(folder, lock);
    }

    /** The lock goes last, so that another process can finish the work. Windows keeps a directory while a file in it is open. */
    private static void delete(Path folder, FileChannel lock) throws IOException {
        var lockFile = folder.resolve(LOCK);
        try (lock) {
            for (var file : Disk.tree(folder)) {
                if (!file.equals(folder) && !file.equals(lockFile)) {
                    Files.delete(file);
                }
            }
        }
        Files.deleteIfExists(lockFile);
        Files.deleteIfExists(folder);
    }
}
