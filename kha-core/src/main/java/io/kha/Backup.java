package io.kha;

import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.CheckReturnValue;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** A backup's file on the machine that runs kha, or a stream with its bytes, which serves one call. Immutable. */
@CheckReturnValue
public final class Backup {
    /** A path or a stream. */
    private final Object place;

    private final Optional<Secret> key;

    private final boolean unencrypted;

    /** Whether {@link #encrypted} was called on this value. A program that then writes this one has probably dropped the result. */
    private volatile boolean keyOffered;

    private Backup(Object place, Optional<Secret> key, boolean unencrypted) {
        this.place = place;
        this.key = key;
        this.unencrypted = unencrypted;
    }

    /** A backup without encryption, in a file that only its owner can read. It has all Secrets of the cluster and the keys of its CAs. */
    public static Backup at(Path file) {
        return new Backup(Objects.requireNonNull(file, "file"), Optional.empty(), false);
    }

    /**
     * A backup to be written to a stream. It has the keys of the cluster's CAs, so it must be {@link #encrypted} or declared {@link
     * #unencrypted}. kha first makes and checks all of it in the temporary directory, so a backup that cannot be made writes nothing. kha
     * flushes the stream, and does not close it.
     */
    public static Backup to(OutputStream out) {
        return new Backup(Objects.requireNonNull(out, "out"), Optional.empty(), false);
    }

    /** A backup to be read from a stream, without encryption. kha does not close the stream. */
    public static Backup from(InputStream in) {
        return new Backup(Objects.requireNonNull(in, "in"), Optional.empty(), false);
    }

    /**
     * Returns the same backup, encrypted. kha then refuses to write the value that this was called on, if that has neither a key nor is
     * declared {@link #unencrypted}.
     *
     * @param key a passphrase or random bytes. Nobody can read the file without it
     */
    public Backup encrypted(Secret key) {
        if (key.reveal().length == 0) {
            throw new IllegalArgumentException("the backup's key is empty");
        }
        keyOffered = true;
        return new Backup(place, Optional.of(key), false);
    }

    /** The same backup without encryption, which may then be written to a stream. Whoever reads it has full access to the cluster. */
    public Backup unencrypted() {
        return new Backup(place, Optional.empty(), true);
    }

    /** Refuses to write the cluster's keys in plain text, unless that was asked for, if a key was dropped or no file mode protects them. */
    void requireProtection(Wording wording) {
        if (key.isPresent() || unencrypted) {
            return;
        }
        if (keyOffered) {
            throw ErrorCode.INVALID_CALL.exception(
                    "this backup is not encrypted: encrypted(key) was called on it, but returns a new backup",
                    "write backup = backup.encrypted(key); or pass backup.unencrypted() if you want no encryption");
        }
        if (place instanceof OutputStream) {
            throw ErrorCode.INVALID_CALL.exception(
                    "this backup is not encrypted, and would expose the cluster's CA keys and Secrets",
                    Remedy.ENCRYPT_BACKUP.in(wording));
        }
    }

    /**
     * The path of the file.
     *
     * @throws IllegalStateException for a stream
     */
    public Path file() {
        if (place instanceof Path file) {
            return file;
        }
        throw new IllegalStateException(
                "this backup has no file: it is a stream, which is either for reading or for writing");
    }

    /** The stream of {@link #to}. */
    public Optional<OutputStream> output() {
        return place instanceof OutputStream out ? Optional.of(out) : Optional.empty();
    }

    /** The stream of {@link #from}. */
    public Optional<InputStream> input() {
        return place instanceof InputStream in ? Optional.of(in) : Optional.empty();
    }

    /** The key; empty without encryption. */
    public Optional<Secret> key() {
        return key;
    }

    @Override
    public String toString() {
        return (place instanceof Path ? place.toString() : "the stream") + (key.isPresent() ? " (encrypted)" : "");
    }
}
