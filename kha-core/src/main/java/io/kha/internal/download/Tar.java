package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.KhaException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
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
    public static InputStream open(Path path) throws IOException {
        var file = new BufferedInputStream(Files.newInputStream(path), BUFFER);
        try {
            file.mark(4);
            var head = HexFormat.of().formatHex(file.readNBytes(4));
            file.reset();
            for (var other : OTHERS.entrySet()) {
                if (head.startsWith(other.getKey())) {
                    throw ErrorCode.INVALID_FILE.exception(
                            path + " has a compression that kha cannot read: unpack the file with `" + other.getValue()
                                    + " " + path + "`, and use the unpacked file");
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
    public static TarArchiveEntry next(ArchiveInputStream<?> tar) throws IOException {
        return (TarArchiveEntry) tar.getNextEntry();
    }

    /**
     * Unpacks the programs of an archive into an empty folder, which the caller removes after a failure. Images ({@code *.tar}) are left out,
     * and a link to a file becomes a hard link.
     *
     * @throws KhaException if the archive is damaged, has a path or a link that leads outside of it, or unpacks to more than 4 GiB or 20,000
     *     entries
     * @throws IOException if the archive cannot be opened, or the folder cannot be written
     */
    public static void unpack(Path archive, Path into) throws IOException {
        new Unpacking(archive, into, 4L << 30, 20_000).run();
    }
}
