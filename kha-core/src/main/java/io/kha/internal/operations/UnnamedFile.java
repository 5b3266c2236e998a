package io.kha.internal.operations;

import io.kha.internal.download.TemporaryFolder;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary file for secrets. On Linux it is in no folder, so that nothing of it stays when the process is killed. */
record UnnamedFile(Path path, Closeable removal) implements Closeable {
    private static final Path OPEN_FILES = Path.of("/proc/self/fd");

    static UnnamedFile make() throws IOException {
        if (!Files.isDirectory(OPEN_FILES)) {
            var folder = TemporaryFolder.make();
            return new UnnamedFile(Files.createFile(folder.folder().resolve("backup")), folder::close);
        }
        var named = Files.createTempFile("kha-", ".part").toRealPath();
        var held = FileChannel.open(named);
        try (var open = Files.list(OPEN_FILES)) {
            return new UnnamedFile(
                    open.filter(link -> leadsTo(link, named)).findFirst().orElseThrow(), held);
        } finally {
            Files.delete(named);
        }
    }

    private static boolean leadsTo(Path link, Path file) {
        try {
            return Files.readSymbolicLink(link).equals(file);
        } catch (IOException _) {
            return false; // closed meanwhile
        }
    }

    @Override
    public void close() throws IOException {
        removal.close();
    }
}
