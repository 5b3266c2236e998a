package io.kha.internal.inventory;

import io.kha.KhaException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Reads tar archives, with or without gzip and whatever their names are. */
public final class Tar {
    private static final int BUFFER = 64 << 10;

    /** The programs that unpack other compressions, by the first bytes of the file. */
    private static final Map<String, String> OTHERS =
            Map.of("28b52ffd", "unzstd", "fd377a58", "unxz", "425a68", "bunzip2");

    private Tar() {}

    /**
     * Opens the archive and returns its uncompressed content.
     *
     * @throws KhaException if the archive has another compression than gzip
     */
    static InputStream open(Path path) throws IOException {
        var file = new BufferedInputStream(Files.newInputStream(path), BUFFER);
        try {
            file.mark(4);
            var head = HexFormat.of().formatHex(file.readNBytes(4));
            file.reset();
            for (var other : OTHERS.entrySet()) {
                if (head.startsWith(other.getKey())) {
                    throw new KhaException(path + " has a compression that kha cannot read: unpack the file with `"
                            + other.getValue() + " " + path + "`, and use the unpacked file");
                }
            }
            return head.startsWith("1f8b") ? new GZIPInputStream(file, BUFFER) : file;
        } catch (IOException | KhaException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the next entry; null after the last. Uses a method that commons-compress before 1.26 also has. */
    @Nullable
    static TarArchiveEntry next(ArchiveInputStream<?> tar) throws IOException {
        return (TarArchiveEntry) tar.getNextEntry();
    }

    /** Unpacks the programs of an archive into an empty folder. */
    public static void unpack(Path archive, Path into) throws IOException {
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
}
