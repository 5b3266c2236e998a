package io.kha.internal.download;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A failure of the network or of a server, as opposed to one of the disk. Its message says what happened, and what to do. */
public final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean passing;
    private final Duration notBefore;
    private final @Nullable URI missing;
    private final EnumSet<Trait> traits = EnumSet.noneOf(Trait.class);

    /** What tells whether another route could help. */
    enum Trait {
        /** No connection was made. */
        UNREACHABLE,
        /** The certificate or the handshake was rejected. */
        TLS,
        /** The request may have gone on to another server. */
        REDIRECTED
    }

    private Failed(String message, boolean passing, Duration notBefore, @Nullable URI missing) {
        super(message);
        this.missing = missing;
        this.passing = passing;
        this.notBefore = notBefore;
    }

    /** One that another attempt would meet again. */
    public static Failed lasting(String message) {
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

    Failed with(Trait trait, boolean applies) {
        if (applies) {
            traits.add(trait);
        }
        return this;
    }

    /** Takes the traits from what a Go program has printed. Those do not tell of redirects. */
    public Failed ofGoProgram(String output) {
        return with(Trait.TLS, output.contains("x509:"))
                .with(Trait.UNREACHABLE, output.contains("dial tcp"))
                .with(Trait.REDIRECTED, true);
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** The same failure with more text at the end of its message. */
    Failed adding(String text) {
        var longer = new Failed(getMessage() + text, passing, notBefore, missing);
        longer.traits.addAll(traits);
        longer.initCause(getCause());
        return longer;
    }

    boolean isPassing() {
        return passing;
    }

    Duration notBefore() {
        return notBefore;
    }
}
