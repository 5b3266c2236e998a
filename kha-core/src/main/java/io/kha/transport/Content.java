package io.kha.transport;

import io.kha.Secret;
import io.kha.internal.util.FileText;
import java.nio.file.Path;
import java.util.Objects;

/** The content of a file, of a request, or of a program's input. Immutable and thread-safe. */
public sealed interface Content {

    /** Text in UTF-8 that plans and errors may show. */
    record Text(String text) implements Content {}

    /** Bytes that no output may show. */
    record Hidden(Secret secret) implements Content {}

    /**
     * A file on this machine, which is sent as a stream.
     *
     * @param path the path of the file
     * @param size the size in bytes
     * @param sha256 the digest in lower-case hex; the host checks it before the file is put in place
     */
    record Local(Path path, long size, String sha256) implements Content {}

    /**
     * Content that is only known during an apply, such as a key that does not exist yet. Plans show the reason. Transports never receive
     * it.
     */
    record Later(String reason) implements Content {}

    /** Returns text that plans and errors may show. */
    static Content of(String text) {
        return new Text(Objects.requireNonNull(text));
    }

    /** Returns bytes that no output may show. */
    static Content of(Secret secret) {
        return new Hidden(Objects.requireNonNull(secret));
    }

    /** Returns whether the content is known. */
    default boolean known() {
        return !(this instanceof Later);
    }

    /** The number of bytes; 0 if the content is not known yet. */
    default long size() {
        return switch (this) {
            case Text _, Hidden _ -> inline().length;
            case Local local -> local.size();
            case Later _ -> 0;
        };
    }

    /**
     * Returns the bytes of {@link Text} or {@link Hidden} content.
     *
     * @throws IllegalStateException for other content
     */
    default byte[] inline() {
        return switch (this) {
            case Text(var text) -> FileText.bytes(text);
            case Hidden(var secret) -> secret.reveal();
            case Local _, Later _ -> throw new IllegalStateException("the content is not held in memory: " + this);
        };
    }

    /** The SHA-256 digest in lower-case hex; empty if the content is not known yet. */
    default String sha256() {
        return switch (this) {
            case Text _, Hidden _ -> Digests.sha256(inline());
            case Local local -> local.sha256();
            case Later _ -> "";
        };
    }
}
