package io.kha.internal.inventory;

import io.kha.KhaException;
import io.kha.internal.util.FailLate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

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
            unpack(archive, folder.folder());
            whole = true;
            return folder;
        } finally {
            if (!whole) {
                folder.close();
            }
        }
    }

    private static void unpack(Path archive, Path into) throws IOException {
        var links = new LinkedHashMap<Path, Path>();
        try (var tar = new TarArchiveInputStream(Tar.open(archive))) {
            for (var entry = Tar.next(tar); entry != null; entry = Tar.next(tar)) {
                var name = entry.getName();
                if (!entry.isFile() && !entry.isSymbolicLink() && !entry.isLink()
                        || name.endsWith(".tar")
                        || name.endsWith(".docker_tag")) {
                    continue; // the archive's images are not programs
                }
                var target = inside(archive, into, into.resolve(name), name);
                var folder = Objects.requireNonNull(target.getParent()); // it is inside `into`
                Files.createDirectories(folder);
                if (entry.isLink() || entry.isSymbolicLink()) {
                    var from = entry.isLink() ? into : folder; // a hard link names a file of the archive
                    links.put(target, from.resolve(entry.getLinkName()).normalize());
                } else {
                    Files.copy(tar, target);
                }
            }
        }
        for (var link : links.entrySet()) {
            var file = link.getValue();
            for (int i = 0; i < links.size() && links.containsKey(file); i++) {
                file = links.get(file);
            }
            if (file.startsWith(into) && Files.isRegularFile(file)) { // others lead to folders, or out of the archive
                Files.createLink(link.getKey(), file);
            }
        }
    }

    private static Path inside(Path archive, Path into, Path path, String name) {
        var target = path.normalize();
        if (!target.startsWith(into) || target.equals(into)) {
            throw new KhaException(archive + " has an entry with a path outside of the archive: " + name);
        }
        return target;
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
