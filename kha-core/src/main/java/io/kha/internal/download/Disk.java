package io.kha.internal.download;

import io.kha.internal.shell.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/** What the cache does with files and folders. */
public final class Disk {
    private Disk() {}

    public static String sha256(Path file) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(file), Sha256.start())) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }

    /** Fails before the disk is full, which would harm other programs too. Some file systems tell no size at all. */
    static void requireRoom(Path beside, long bytes) throws IOException {
        var store = Files.getFileStore(beside);
        var free = store.getUsableSpace();
        if (store.getTotalSpace() > 0 && free < bytes) {
            throw new IOException("No space left on device: " + bytes + " bytes are needed, and " + free + " are free");
        }
    }

    /** Gives a file or folder its name, after its content is on the disk. */
    static void publish(Path from, Path to) throws IOException {
        for (var path : tree(from)) {
            if (Files.isRegularFile(path)) {
                try (var file = FileChannel.open(path, StandardOpenOption.WRITE)) {
                    file.force(true);
                }
            }
        }
        Files.createDirectories(to.getParent());
        if (Files.isDirectory(to)) {
            delete(to);
        }
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A file, or a folder and all in it; nothing if there is neither. A folder comes after its content. */
    static List<Path> tree(Path top) throws IOException {
        if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (var all = Files.walk(top)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        }
    }

    public static void delete(Path top) throws IOException {
        for (var path : tree(top)) {
            Files.delete(path);
        }
    }
}
