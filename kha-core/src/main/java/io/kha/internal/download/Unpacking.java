package io.kha.internal.download;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Shown;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Unpacks one archive of programs. It makes no symbolic link, so nothing can be written through one. */
final class Unpacking {
    private final Path archive;
    private final Path into;
    private final long mostBytes;
    private final int mostEntries;
    private final Map<Path, Path> links = new LinkedHashMap<>();
    private final byte[] buffer = new byte[64 << 10];

    Unpacking(Path archive, Path into, long mostBytes, int mostEntries) {
        this.archive = archive;
        this.into = into.toAbsolutePath().normalize();
        this.mostBytes = mostBytes;
        this.mostEntries = mostEntries;
    }

    void run() throws IOException {
        var entries = 0;
        var bytesLeft = mostBytes;
        try (var tar = new TarArchiveInputStream(open())) {
            for (var entry = next(tar); entry != null; entry = next(tar)) {
                var size = Math.max(entry.getSize(), entry.getRealSize()); // they differ for a sparse file
                if (size > bytesLeft) {
                    throw tooLarge((mostBytes >> 20) + " MiB");
                }
                if (++entries > mostEntries) {
                    throw tooLarge(mostEntries + " entries");
                }
                bytesLeft -= size;
                unpack(entry, tar);
            }
        }
        if (entries == 0) {
            throw ErrorCode.INVALID_FILE.exception(
                    archive + " is empty, or is not a tar archive", "check that it is the right file");
        }
        for (var link : links.entrySet()) {
            var file = link.getValue();
            for (int i = 0; i < links.size() && links.containsKey(file); i++) {
                file = links.get(file);
            }
            if (Files.isRegularFile(file) && !Files.exists(link.getKey())) { // others lead to folders, or to images
                Files.createLink(link.getKey(), file);
            }
        }
    }

    private void unpack(TarArchiveEntry entry, InputStream content) throws IOException {
        var name = entry.getName();
        var target = inside(into, name, "an entry with a path outside of the archive: " + Shown.plain(name));
        if (entry.isDirectory() || entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO()) {
            return;
        }
        if (target.equals(into)) {
            throw refused("a file without a name");
        }
        var folder = Objects.requireNonNull(target.getParent()); // it is inside `into`
        if (entry.isLink() || entry.isSymbolicLink()) {
            var what = "a link that leads outside of the archive: " + Shown.plain(name) + " to "
                    + Shown.plain(entry.getLinkName());
            // a hard link names a file of the archive
            links.put(target, inside(entry.isLink() ? into : folder, entry.getLinkName(), what));
            Files.createDirectories(folder);
        } else if (!name.endsWith(".tar") && !name.endsWith(".docker_tag")) { // the archive's images are not programs
            Files.createDirectories(folder);
            write(content, target, (entry.getMode() & 0100) != 0);
        }
    }

    private void write(InputStream content, Path file, boolean executable) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            for (int n = read(content); n >= 0; n = read(content)) {
                out.write(buffer, 0, n);
            }
        }
        var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (executable && view != null) {
            var permissions = view.readAttributes().permissions();
            permissions.add(PosixFilePermission.OWNER_EXECUTE);
            view.setPermissions(permissions);
        }
    }

    private Path inside(Path from, String name, String otherwise) {
        try {
            // judged without the folder's own name, by which a path could leave and come back
            var path = into.relativize(from).resolve(name).normalize();
            if (path.getRoot() != null || path.startsWith("..")) {
                throw refused(otherwise);
            }
            return into.resolve(path).normalize();
        } catch (InvalidPathException _) {
            throw refused("a name that this machine cannot give to a file: " + Shown.plain(name));
        }
    }

    private InputStream open() throws IOException {
        try {
            return Tar.open(archive);
        } catch (EOFException e) {
            throw damaged(e);
        }
    }

    private @Nullable TarArchiveEntry next(TarArchiveInputStream tar) {
        try {
            return Tar.next(tar);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    private int read(InputStream content) {
        try {
            return content.read(buffer);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    private KhaException damaged(IOException e) {
        return ErrorCode.INVALID_FILE.exception(
                archive + " is not a whole tar archive ("
                        + (e instanceof EOFException ? "the file is cut off" : Shown.plain("" + e.getMessage()))
                        + ")",
                "check that it is the right file, or get it again",
                e);
    }

    private KhaException refused(String what) {
        return KhaException.about(Diagnostics.of(archive + " has " + what)
                .withDetail(". ", "kha does not unpack this archive")
                .withDetail(". ", "Use an archive without this entry")
                .withCode(ErrorCode.INVALID_FILE));
    }

    private KhaException tooLarge(String limit) {
        return ErrorCode.INVALID_FILE.exception(
                archive + " unpacks to more than the limit of " + limit,
                "check that it is the right file, or use an archive with only the binaries");
    }
}
