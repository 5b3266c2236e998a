package io.kha.internal.download;

import java.io.IOException;
import java.time.Duration;

/** A failure of the network or of a server, as opposed to one of the disk. Its message says what happened, and what to do. */
final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean passing;
    private final Duration notBefore;

    private Failed(String message, boolean passing, Duration notBefore) {
        super(message);
        this.passing = passing;
        this.notBefore = notBefore;
    }

    /** One that another attempt would meet again. */
    static Failed lasting(String message) {
        return new Failed(message, false, Duration.ZERO);
    }

    static Failed passing(String message) {
        return passing(message, Duration.ZERO);
    }

    static Failed passing(String message, Duration notBefore) {
        return new Failed(message, true, notBefore);
    }

    boolean isPassing() {
        return passing;
    }

    Duration notBefore() {
        return notBefore;
    }
}
