package io.kha.internal.operations;

import static io.kha.internal.util.JsonTrees.JSON;
import static io.kha.internal.util.JsonTrees.asText;

import io.kha.Backup;
import io.kha.ErrorCode;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.internal.recipe.backup.BackupContents;
import io.kha.internal.shell.Sha256;
import io.kha.internal.util.JsonSize;
import io.kha.transport.Read;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.bouncycastle.crypto.io.InvalidCipherTextIOException;
import org.bouncycastle.util.io.TeeInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A backup's file as it was read: a ZIP archive of {@code backup.json}, the keys under their paths, and {@code snapshot.db.gz}.
 *
 * @param bytes the size of the snapshot without compression
 */
record BackupFile(BackupContents contents, long bytes) {
    private static final String ABOUT = "backup.json";
    private static final String SNAPSHOT = "snapshot.db.gz";
    private static final String NO_BACKUP = "the file is not a complete backup of format 1";
    private static final int DIGEST = 32;

    /** Keys and files are held in memory. */
    private static final int MOST_FILES = 4096;

    private static final int MOST_MIB = 32;

    /** Writes all but the snapshot, which goes into the returned stream. */
    static OutputStream begin(OutputStream out, BackupContents contents) throws IOException {
        var zip = new ZipOutputStream(new BufferedOutputStream(out, 1 << 16));
        zip.setLevel(Deflater.NO_COMPRESSION);
        zip.putNextEntry(new ZipEntry(ABOUT));
        zip.write(JSON.writeValueAsBytes(
                contents.about().put("taken", contents.taken().toString())));
        for (var key : contents.keys().entrySet()) {
            zip.putNextEntry(new ZipEntry(key.getKey().substring(1)));
            zip.write(key.getValue().reveal());
        }
        zip.putNextEntry(new ZipEntry(SNAPSHOT));
        return zip;
    }

    /** What messages call a backup that is read. */
    static String name(Backup backup) {
        return backup.input().isPresent()
                ? "the streamed backup"
                : backup.file().toString();
    }

    static void requirePresent(Backup backup) {
        if (backup.input().isEmpty() && !Files.isRegularFile(backup.file())) {
            throw ErrorCode.LOCAL_IO.exception(backup.file() + " is not a file", "give the path of a backup");
        }
        if (backup.input().isEmpty() && !Files.isReadable(backup.file())) {
            throw ErrorCode.LOCAL_IO.exception(
                    backup.file() + " may not be read by this user", "run kha as the file's owner");
        }
    }

    /** Why a backup could not be read. */
    static String cause(IOException e) {
        return e instanceof InvalidCipherTextIOException
                ? "the passphrase is wrong, or the file is damaged"
                : String.valueOf(e.getMessage());
    }

    static String remedy(IOException e) {
        return (e instanceof InvalidCipherTextIOException ? "check the passphrase, or " : "")
                + "use another backup file";
    }

    /** Reads a backup's own file or stream. */
    static BackupFile read(Backup backup, OutputStream snapshot, Wording wording) throws IOException {
        return backup.input().isPresent()
                ? read(backup.input().get(), backup, snapshot, wording)
                : read(backup.file(), backup, snapshot, wording);
    }

    /** Reads and checks all of a file, and copies the compressed snapshot. */
    static BackupFile read(Path file, Backup backup, OutputStream snapshot, Wording wording) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return read(in, backup, snapshot, wording);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no such file", e);
        } catch (AccessDeniedException e) {
            throw new IOException("this user may not read the file", e);
        }
    }

    private static BackupFile read(InputStream source, Backup backup, OutputStream snapshot, Wording wording)
            throws IOException {
        var raw = new BufferedInputStream(source) {
            @Override
            public void close() {} // the source is the caller's
        };
        raw.mark(1);
        if (raw.read() < 0) {
            throw new IOException("the file is empty");
        }
        raw.reset();
        try (var plain = new BufferedInputStream(BackupCipher.around(raw, backup, wording))) {
            if (!BackupCipher.beginsLike(plain, BackupCipher.ZIP)) {
                plain.transferTo(OutputStream.nullOutputStream()); // fails for a wrong passphrase
                throw new IOException(NO_BACKUP);
            }
            return unpacked(plain, snapshot);
        } catch (EOFException e) {
            throw new IOException("the file is cut off", e);
        }
    }

    private static BackupFile unpacked(InputStream plain, OutputStream snapshot) throws IOException {
        try (var zip = new WholeZip(plain)) {
            JsonNode about = JSON.missingNode();
            var keys = new TreeMap<String, Secret>();
            long bytes = 0;
            long held = 0;
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(SNAPSHOT)) {
                    var copied = new TeeInputStream(zip, snapshot);
                    bytes = check(new GZIPInputStream(copied, 1 << 16));
                    copied.transferTo(OutputStream.nullOutputStream());
                } else if (entry.getName().equals(ABOUT)) {
                    about = about(zip);
                } else if (!entry.isDirectory()) {
                    var key = zip.readNBytes(Read.File.LIMIT);
                    held += key.length + entry.getName().length();
                    if (keys.size() == MOST_FILES || held > MOST_MIB << 20) {
                        throw new IOException("the file has more than " + MOST_FILES + " keys and files, or more than "
                                + MOST_MIB + " MiB of them");
                    }
                    keys.put("/" + entry.getName(), Secret.of(key));
                }
            }
            plain.transferTo(OutputStream.nullOutputStream());
            if (about.path("format").asInt(0) != 1 || bytes == 0 || keys.isEmpty()) {
                throw new IOException(NO_BACKUP);
            }
            return new BackupFile(BackupContents.from(about, Instant.parse(asText(about.path("taken"))), keys), bytes);
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new IOException("the file is damaged", e);
        } catch (UncheckedIOException | InvalidCipherTextIOException e) {
            var cause = e instanceof UncheckedIOException unchecked ? unchecked.getCause() : (IOException) e;
            // The passphrase has decrypted the start. GCM fails alike for a missing end and for a changed byte.
            throw cause instanceof InvalidCipherTextIOException
                    ? new IOException("the file is cut off or damaged", cause)
                    : cause;
        }
    }

    private static JsonNode about(InputStream in) throws IOException {
        var text = new String(in.readNBytes(16 << 20), StandardCharsets.UTF_8);
        try {
            if (!JsonSize.fits(JSON, text, Runtime.getRuntime().maxMemory())) {
                throw new IOException("its " + ABOUT + " is too large for the Java heap");
            }
            return JSON.readTree(text);
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    /** etcd ends a snapshot with the SHA-256 of all before. Returns the size. */
    private static long check(InputStream in) throws IOException {
        var digest = Sha256.start();
        var buffer = new byte[1 << 16];
        long bytes = in.readNBytes(buffer, 0, DIGEST);
        for (int read; (read = in.readNBytes(buffer, DIGEST, buffer.length - DIGEST)) > 0; bytes += read) {
            digest.update(buffer, 0, read);
            System.arraycopy(buffer, read, buffer, 0, DIGEST);
        }
        if (!Arrays.equals(digest.digest(), Arrays.copyOf(buffer, DIGEST))) {
            throw new IOException("the snapshot does not match etcd's checksum");
        }
        return bytes;
    }
}
