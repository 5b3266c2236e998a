package io.kha.internal.download;

import io.kha.Diagnostic;
import io.kha.Fix;
import io.kha.internal.remedy.Statement;
import io.kha.internal.util.Lists;
import io.kha.internal.util.RetryAfter;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A failure of the network or of a server, as opposed to one of the disk. Its message says what happened, and what to do. */
public final class Failed extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Parts parts;
    private final transient List<String> notes;
    private final boolean passing;
    private final Duration notBefore;
    private final @Nullable URI missing;
    private final EnumSet<Trait> traits = EnumSet.noneOf(Trait.class);

    /**
     * @param said what a program or a library has reported; may be empty
     * @param status the server's HTTP status, or 0
     */
    private record Parts(String what, String said, int status, String remedy) {
        Statement statement() {
            return Statement.of(what).aside(said);
        }

        String text(List<String> notes) {
            return String.join(". ", Lists.concat(List.of(statement().text() + ": " + remedy), notes));
        }
    }

    /** What tells whether another route could help. */
    enum Trait {
        /** No connection was made. */
        UNREACHABLE,
        /** The certificate or the handshake was rejected. */
        TLS,
        /** The request may have gone on to another server. */
        REDIRECTED
    }

    private Failed(Parts parts, List<String> notes, boolean passing, Duration notBefore, @Nullable URI missing) {
        super(parts.text(notes));
        this.parts = parts;
        this.notes = notes;
        this.missing = missing;
        this.passing = passing;
        this.notBefore = notBefore;
    }

    /** One that another attempt would meet again. */
    public static Failed lasting(String what, String said, String remedy) {
        return new Failed(new Parts(what, said, 0, remedy), List.of(), false, Duration.ZERO, null);
    }

    static Failed lasting(String what, String remedy) {
        return lasting(what, "", remedy);
    }

    static Failed passing(String what, String said, String remedy) {
        return new Failed(new Parts(what, said, 0, remedy), List.of(), true, Duration.ZERO, null);
    }

    /** This failure as a server's answer to a request for an address, with the wait that it asks for. */
    Failed ofStatus(int status, Duration wait, URI address) {
        var passes = Set.of(408, 429, 500, 502, 503, 504).contains(status) && wait.compareTo(RetryAfter.LONGEST) <= 0;
        var all = new Parts(parts.what, parts.said, status, parts.remedy);
        return new Failed(all, notes, passes, passes ? wait : Duration.ZERO, status == 404 ? address : null);
    }

    /** The address at which the server has nothing. */
    Optional<URI> missing() {
        return Optional.ofNullable(missing);
    }

    /** Whether another route has got the same answer. */
    boolean isLike(Failed other) {
        return parts.status == other.parts.status
                && parts.said.equals(other.parts.said)
                && passing == other.passing
                && notBefore.equals(other.notBefore);
    }

    /** Adds this failure to the details and remedies of an error. */
    Diagnostic addedTo(Diagnostic error, String prefix) {
        var details =
                Lists.concat(error.details(), List.of(prefix + parts.statement().text()), notes);
        var remedies = Lists.with(error.remedies(), Fix.of(parts.remedy, List.of())).stream()
                .distinct()
                .toList();
        return error.withText(error.headline(), details)
                .withRemedies(remedies.stream().map(Fix::text).collect(Collectors.joining("; ")), remedies);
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

    /** The same failure with further sentences. */
    Failed adding(List<String> more) {
        var longer = new Failed(parts, Lists.concat(notes, more), passing, notBefore, missing);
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
