package io.kha.internal.download;

import io.kha.Diagnostic;
import io.kha.Fix;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.internal.util.RetryAfter;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A failure of the network or of a server, as opposed to one of the disk. Its message says what happened, and what to do. */
public final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final List<String> notes;
    private final Retry retry;
    private final @Nullable URI missing;
    private boolean tls;

    private record Retry(boolean helps, Duration notBefore) implements Serializable {}

    /** {@code said} is what a program or a library has reported, and may be empty. */
    record Reason(String what, String said, String remedy) implements Serializable {
        String text() {
            return Diagnostics.of(what).withAside(said).what();
        }
    }

    private Failed(Reason reason, List<String> notes, Retry retry, @Nullable URI missing) {
        super(String.join(". ", Lists.concat(List.of(reason.text() + ": " + reason.remedy), notes)));
        this.reason = reason;
        this.notes = notes;
        this.missing = missing;
        this.retry = retry;
    }

    /** One that another attempt would meet again. */
    public static Failed lasting(String what, String said, String remedy) {
        return new Failed(new Reason(what, said, remedy), List.of(), new Retry(false, Duration.ZERO), null);
    }

    static Failed lasting(String what, String remedy) {
        return lasting(what, "", remedy);
    }

    static Failed passing(String what, String said, String remedy) {
        return new Failed(new Reason(what, said, remedy), List.of(), new Retry(true, Duration.ZERO), null);
    }

    /** A server's answer to a request for an address, with the wait that it asks for. */
    static Failed ofStatus(Reason reason, int status, Duration wait, URI address) {
        var passes = Set.of(408, 429, 500, 502, 503, 504).contains(status) && wait.compareTo(RetryAfter.LONGEST) <= 0;
        var retry = new Retry(passes, passes ? wait : Duration.ZERO);
        return new Failed(reason, List.of(), retry, status == 404 ? address : null);
    }

    /** The address at which the server has nothing. */
    Optional<URI> missing() {
        return Optional.ofNullable(missing);
    }

    /** Adds this failure to the details and remedies of an error. */
    Diagnostic addedTo(Diagnostic error, String prefix) {
        var details = Lists.concat(error.details(), List.of(prefix + reason.text()), notes);
        var remedies = Lists.with(error.remedies(), Fix.of(reason.remedy, List.of())).stream()
                .distinct()
                .toList();
        return error.withText(error.headline(), details)
                .withRemedies(remedies.stream().map(Fix::text).collect(Collectors.joining("; ")), remedies);
    }

    /** Sets whether the certificate or the handshake was rejected, so that further CAs could help. */
    Failed ofTls(boolean rejected) {
        tls = rejected;
        return this;
    }

    /** Takes that from what a Go program has printed. */
    public Failed ofGoProgram(String output) {
        return ofTls(output.contains("x509:"));
    }

    boolean isOfTls() {
        return tls;
    }

    /** The same failure with further sentences. */
    Failed adding(List<String> more) {
        var longer = new Failed(reason, Lists.concat(notes, more), retry, missing);
        longer.tls = tls;
        longer.initCause(getCause());
        return longer;
    }

    boolean isPassing() {
        return retry.helps;
    }

    Duration notBefore() {
        return retry.notBefore;
    }
}
