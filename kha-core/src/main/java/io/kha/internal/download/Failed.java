package io.kha.internal.download;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A failure of the network or of a server, as opposed to one of the disk. Its message says what happened, and what to do. */
final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean passing;
    private final Duration notBefore;
    private final @Nullable URI missing;

    private Failed(String message, boolean passing, Duration notBefore, @Nullable URI missing) {
        super(message);
        this.missing = missing;
        this.passing = passing;
        this.notBefore = notBefore;
    }

    /** One that another attempt would meet again. */
    static Failed lasting(String message) {
        return new Failed(message, false, Duration.ZERO, null);
    }

    /** The server has nothing at this address. */
    static Failed missing(String message, URI address) {
        return new Failed(message, false, Duration.ZERO, address);
    }

    Optional<URI> missing() {
        return Optional.ofNullable(missing);
    }

    static Failed passing(String message) {
        return passing(message, Duration.ZERO);
    }

    static Failed passing(String message, Duration notBefore) {
        return new Failed(message, true, notBefore, null);
    }

    boolean isPassing() {
        return passing;
    }

    Duration notBefore() {
        return notBefore;
    }
}
