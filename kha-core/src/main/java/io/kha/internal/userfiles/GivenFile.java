package io.kha.internal.userfiles;

import io.kha.internal.util.GivenText;
import io.kha.internal.util.SecretRule;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A small file of the controller, read when the definition named it.
 *
 * @param bytes its content; empty when it could not be read
 * @param trouble why it could not be read; empty when it was
 */
public record GivenFile(byte[] bytes, String trouble) {
    private static final int LIMIT = 1 << 20;

    /** Reads a file of at most 1 MiB. Throws nothing: the trouble is part of the answer. */
    public static GivenFile read(Path path) {
        return read(path, LIMIT);
    }

    /** Returns this file, with a trouble if {@link GivenText#of} would garble it. */
    public GivenFile asText(Path path) {
        return GivenText.trouble(bytes)
                .map(what -> new GivenFile(new byte[0], what + " in " + path))
                .orElse(this);
    }

    /** Reads a file with another limit in bytes, which must be whole MiB. */
    public static GivenFile read(Path path, int limit) {
        try (var in = Files.newInputStream(path)) {
            boolean large = Files.size(path) > limit; // a pipe has no size
            byte[] bytes = large ? new byte[0] : in.readNBytes(limit + 1);
            return large || bytes.length > limit
                    ? new GivenFile(new byte[0], "file is larger than " + (limit >> 20) + " MiB: " + path)
                    : new GivenFile(bytes, "");
        } catch (NoSuchFileException _) {
            return new GivenFile(new byte[0], "no such file: " + SecretRule.masked(path.toString()));
        } catch (AccessDeniedException _) {
            return new GivenFile(new byte[0], "this user may not read the file: " + path);
        } catch (IOException e) {
            if (Files.isDirectory(path)) {
                return new GivenFile(new byte[0], "this is a directory, not a file: " + path);
            }
            return new GivenFile(
                    new byte[0],
                    "file cannot be read: " + path + " (" + e.getClass().getSimpleName() + ")");
        }
    }
}
