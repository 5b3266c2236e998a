package io.kha.internal.inventory;

import io.kha.internal.download.Tar;
import io.kha.internal.download.TemporaryFolder;
import io.kha.internal.util.FailLate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Unpacks archives of programs, each once, into temporary folders. {@link #close()} removes the folders. Not thread-safe. */
final class UnpackedArchives implements AutoCloseable {
    private final Map<FileVersion, Unpacked> folders = new HashMap<>();

    private record Unpacked(TemporaryFolder folder, Set<InventoryReader> readers) {}

    /** Returns the folder with the unpacked content of a tar archive. The folder stays at least until the reader is released. */
    Path folder(Path archive, InventoryReader reader) throws IOException {
        var version = FileVersion.of(archive);
        var known = folders.get(version);
        if (known == null) {
            known = new Unpacked(unpack(archive), new HashSet<>());
            folders.put(version, known);
        }
        known.readers().add(reader);
        return known.folder().folder();
    }

    /** Removes the folders of replaced and deleted archives that no other reader uses. */
    void release(InventoryReader reader) {
        folders.values().forEach(known -> known.readers().remove(reader));
        var outdated = folders.entrySet().stream()
                .filter(e -> e.getValue().readers().isEmpty() && !e.getKey().isCurrent())
                .map(Map.Entry::getValue)
                .toList();
        folders.values().removeAll(outdated);
        FailLate.of(outdated, UnpackedArchives::remove);
    }

    private static TemporaryFolder unpack(Path archive) throws IOException {
        var folder = TemporaryFolder.make();
        var whole = false;
        try {
            Tar.unpack(archive, folder.folder());
            whole = true;
            return folder;
        } finally {
            if (!whole) {
                folder.close();
            }
        }
    }

    @Override
    public void close() {
        var all = List.copyOf(folders.values());
        folders.clear();
        FailLate.of(all, UnpackedArchives::remove);
    }

    private static void remove(Unpacked unpacked) {
        try {
            unpacked.folder().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
