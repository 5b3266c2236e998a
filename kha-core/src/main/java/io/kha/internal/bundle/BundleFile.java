package io.kha.internal.bundle;

import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.shell.Sha256;
import io.kha.internal.util.Shown;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import tools.jackson.core.JacksonException;

/**
 * A bundle's file: a ZIP archive of {@code bundle.json} and of each file under its digest. Opening it reads only that list, and no name in
 * the archive ever becomes a path.
 */
public final class BundleFile implements AutoCloseable {
    private static final String AGAIN = "copy the file again, or delete it and write it again";
    private static final int LARGEST_INDEX = 16 << 20;
    private static final int NAME_AT = 30; // in the header of a ZIP archive's first entry

    private final Path path;
    private final ZipFile zip;
    private final Index index;

    private BundleFile(Path path, ZipFile zip, Index index) {
        this.path = path;
        this.zip = zip;
        this.index = index;
    }

    /**
     * Writes a bundle, and leaves the stream open. Equal files give an equal bundle.
     *
     * @param files by their digests
     */
    public static void write(Index index, Map<String, Path> files, OutputStream out) throws IOException {
        var buffered = new BufferedOutputStream(out, 1 << 16) {
            @Override
            public void close() throws IOException {
                flush();
            }
        };
        try (var zip = new ZipOutputStream(buffered)) {
            zip.putNextEntry(timeless(Index.NAME));
            zip.write(index.json().getBytes(StandardCharsets.UTF_8));
            var written = new HashSet<String>();
            for (var entry : index.entries()) {
                if (written.add(entry.sha256())) {
                    // The layers of images are compressed already.
                    zip.setLevel(entry.kind() == Entry.Kind.IMAGE ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
                    zip.putNextEntry(timeless(entry.path()));
                    var file = Objects.requireNonNull(files.get(entry.sha256()));
                    try (var in = Files.newInputStream(file)) {
                        if (!copy(in, entry, zip)) {
                            throw ErrorCode.CHECKSUM_MISMATCH.exception(
                                    file + ", which is " + entry + ", has changed since it was downloaded",
                                    "delete it, and write the bundle again");
                        }
                    }
                    zip.closeEntry();
                }
            }
        }
    }

    private static ZipEntry timeless(String name) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        return entry;
    }

    /**
     * Opens a bundle, and checks its list of files but not their content.
     *
     * @throws KhaException if it is none, or cannot be read
     */
    public static BundleFile open(Path path) {
        if (!Files.isRegularFile(path)) {
            throw ErrorCode.LOCAL_IO.exception(
                    "the bundle " + path + (Files.exists(path) ? " is not a file" : " does not exist"),
                    "write it on a machine with Internet access, using `kha bundle` or Bundle.write, and copy it here");
        }
        try {
            return open(path, zip(path));
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static ZipFile zip(Path path) throws IOException {
        try {
            return new ZipFile(path.toFile());
        } catch (ZipException | EOFException e) {
            if (Files.size(path) == 0) {
                throw ErrorCode.INVALID_FILE.exception("the bundle " + path + " is empty: " + AGAIN, e);
            }
            throw beginsAsBundle(path) ? damaged(path, "its end is missing or unreadable") : foreign(path);
        }
    }

    private static BundleFile open(Path path, ZipFile zip) throws IOException {
        try {
            var file = new BundleFile(path, zip, index(path, zip));
            file.require(file.listProblems());
            return file;
        } catch (IOException | RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    private static boolean beginsAsBundle(Path path) throws IOException {
        try (var in = Files.newInputStream(path)) {
            return new String(in.readNBytes(NAME_AT + Index.NAME.length()), StandardCharsets.ISO_8859_1)
                    .startsWith(Index.NAME, NAME_AT);
        }
    }

    private static Index index(Path path, ZipFile zip) throws IOException {
        var entry = zip.getEntry(Index.NAME);
        if (entry == null) {
            throw beginsAsBundle(path) ? damaged(path, "its list of files is missing") : foreign(path);
        }
        try (var in = zip.getInputStream(entry)) {
            var bytes = in.readNBytes(LARGEST_INDEX);
            var crc = new CRC32(); // which ZipFile does not check
            crc.update(bytes);
            if (crc.getValue() != entry.getCrc()) {
                throw damaged(path, "its list of files has changed");
            }
            var root = Index.tree(bytes);
            int format = root.path("format").asInt(0);
            if (format > Index.FORMAT) {
                throw ErrorCode.INVALID_FILE.exception(
                        "the bundle " + path + " has the format " + format + ", but this kha reads only "
                                + Index.FORMAT,
                        "use the kha that wrote it, or delete it and write it with this one");
            }
            if (format != Index.FORMAT) {
                throw foreign(path);
            }
            return Index.of(root);
        } catch (JacksonException _) {
            throw foreign(path);
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw damaged(
                    path, "its list of files is unreadable (" + Shown.plain(String.valueOf(e.getMessage())) + ")");
        }
    }

    private List<String> listProblems() {
        var problems = new ArrayList<String>();
        var listed = index.entries().stream().map(Entry::path).collect(Collectors.toSet());
        zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> !listed.contains(name) && !name.equals(Index.NAME) && !name.equals("sha256/"))
                .forEach(name -> problems.add("the entry " + Shown.quoted(name) + " is not in its list of files"));
        index.entries().stream()
                .filter(entry -> zip.getEntry(entry.path()) == null)
                .forEach(entry -> problems.add(entry + " is listed, but missing"));
        return problems;
    }

    private static KhaException foreign(Path path) {
        return ErrorCode.INVALID_FILE.exception(
                path + " is not a bundle", "name a file that `kha bundle` or Bundle.write has written");
    }

    private static KhaException damaged(Path path, String how) {
        return ErrorCode.INVALID_FILE.exception(
                "the bundle " + path + " is truncated or damaged, " + how + ": " + AGAIN);
    }

    private static KhaException unreadable(Path path, IOException e) {
        return ErrorCode.LOCAL_IO.exception(
                "the bundle " + path + " cannot be read (" + e.getMessage() + ")",
                "check its permissions, and its disk",
                e);
    }

    public Index index() {
        return index;
    }

    /** Throws one exception with all damages, if there are any. */
    void require(List<String> damages) {
        Problems.requireNone(ErrorCode.INVALID_FILE, "the bundle " + path + " is damaged", AGAIN, damages);
    }

    /**
     * Reads all files.
     *
     * @throws KhaException with each one that is damaged
     */
    public void check() {
        var problems = new ArrayList<String>();
        try {
            for (var entry : index.entries()) {
                copy(entry, OutputStream.nullOutputStream()).ifPresent(problems::add);
            }
        } catch (IOException e) {
            throw unreadable(path, e);
        }
        require(problems);
    }

    /** The content of a file of at most this size. */
    byte[] bytes(Entry entry, int limit) {
        var bytes = new ByteArrayOutputStream();
        try {
            require(
                    entry.size() > limit
                            ? List.of(entry + " has more than " + (limit >> 20) + " MiB")
                            : copy(entry, bytes).stream().toList());
        } catch (IOException e) {
            throw unreadable(path, e);
        }
        return bytes.toByteArray();
    }

    /** Writes a file's content, at most as much as the list says, and tells if it is damaged. */
    Optional<String> copy(Entry entry, OutputStream out) throws IOException {
        try (var in = zip.getInputStream(zip.getEntry(entry.path()))) {
            return copy(in, entry, out)
                    ? Optional.empty()
                    : Optional.of(entry + " does not have the size or SHA-256 that the bundle's list of files records");
        } catch (ZipException | EOFException e) {
            return Optional.of(entry + " cannot be unpacked (" + e.getMessage() + ")");
        }
    }

    private static boolean copy(InputStream in, Entry entry, OutputStream out) throws IOException {
        var digest = Sha256.start();
        var buffer = new byte[1 << 16];
        long size = 0;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            size += count;
            if (size > entry.size()) {
                return false;
            }
            digest.update(buffer, 0, count);
            out.write(buffer, 0, count);
        }
        return size == entry.size() && HexFormat.of().formatHex(digest.digest()).equals(entry.sha256());
    }

    @Override
    public void close() {
        try {
            zip.close();
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }
}
