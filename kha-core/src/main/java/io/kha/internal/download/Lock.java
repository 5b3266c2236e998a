package io.kha.internal.download;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps other threads and processes from an entry of the cache. The system releases it when its process dies. */
public final class Lock implements AutoCloseable {
    /** A process loses its lock on a file when it closes any channel to that file, so only one thread may have one. */
    private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

    private static final Duration AGAIN = Duration.ofMillis(Stop.MILLIS);

    private final Path path;
    private final FileChannel channel;

    private Lock(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /**
     * Waits for the lock. Its file is never deleted: another process may be waiting on it.
     *
     * @param guarded the name by which the watcher is told of a wait
     */
    static Lock take(Path folder, String name, String guarded, Watcher watcher)
            throws IOException, InterruptedException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
        }
        var path = folder.toRealPath().resolve(name);
        var waited = false;
        while (!OPEN.add(path)) {
            pause(waited, guarded, watcher);
            waited = true;
        }
        var lock = open(path);
        try {
            while (!lock.isTaken()) {
                pause(waited, guarded, watcher);
                waited = true;
            }
            return lock;
        } catch (IOException | InterruptedException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void pause(boolean again, String guarded, Watcher watcher) throws InterruptedException {
        if (!again) {
            watcher.waiting(guarded);
        }
        Stop.pause(AGAIN, watcher);
    }

    /** Takes the lock unless somebody has it. */
    public static Optional<Lock> ifFree(Path folder, String name) throws IOException {
        var path = (Files.isDirectory(folder) ? folder : Files.createDirectories(folder))
                .toRealPath()
                .resolve(name);
        if (!OPEN.add(path)) {
            return Optional.empty();
        }
        var lock = open(path);
        var taken = false;
        try {
            taken = lock.isTaken();
            return taken ? Optional.of(lock) : Optional.empty();
        } finally {
            if (!taken) {
                lock.close();
            }
        }
    }

    private static Lock open(Path path) throws IOException {
        try {
            return new Lock(path, FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        } catch (IOException | RuntimeException e) {
            OPEN.remove(path);
            throw e;
        }
    }

    private boolean isTaken() throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false; // a copy of kha in another class loader has it
        }
    }

    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            OPEN.remove(path);
        }
    }
}
