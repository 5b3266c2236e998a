package io.kha;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/** A backup's file on the machine that runs kha, for {@link Kha#backup} and {@link Kha#restore}. Immutable. */
public final class Backup {
    private final Path file;
    private final Optional<Secret> key;

    private Backup(Path file, Optional<Secret> key) {
        this.file = file;
        this.key = key;
    }

    /** A backup without encryption. The file has all Secrets of the cluster and the keys of its authorities. */
    public static Backup at(Path file) {
        return new Backup(Objects.requireNonNull(file, "file"), Optional.empty());
    }

    /**
     * The same file, encrypted.
     *
     * @param key a passphrase or random bytes. Nobody can read the file without it
     */
    public Backup encrypted(Secret key) {
        if (key.reveal().length == 0) {
            throw new IllegalArgumentException("the backup's key is empty");
        }
        return new Backup(file, Optional.of(key));
    }

    /** The path of the file. */
    public Path file() {
        return file;
    }

    /** The key; empty without encryption. */
    public Optional<Secret> key() {
        return key;
    }

    @Override
    public String toString() {
        return file + (key.isPresent() ? " (encrypted)" : "");
    }
}
