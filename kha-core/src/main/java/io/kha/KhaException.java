package io.kha;

import io.kha.internal.util.Lists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The base class of kha's exceptions. Thrown when a call cannot start or has no result. A step that fails during an apply is not thrown but
 * returned, as {@link Outcome.Failed}.
 */
public class KhaException extends RuntimeException implements JsonDocument {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final transient @Nullable List<Diagnostic> diagnostics;
    private final transient @Nullable String summary;

    /** Creates an exception with a message, and the code {@link ErrorCode#UNKNOWN}. */
    public KhaException(String message) {
        this(ErrorCode.UNKNOWN, message);
    }

    /** Creates an exception with a message and a cause, whose code it takes if that is a {@code KhaException}. */
    public KhaException(String message, Throwable cause) {
        this(ErrorCode.UNKNOWN.unlessIn(cause), message, cause);
    }

    /** Creates an exception with a code and a message. */
    public KhaException(ErrorCode code, String message) {
        super(message);
        this.code = code;
        this.diagnostics = null;
        this.summary = null;
    }

    /** Creates an exception with a code, a message and a cause. */
    public KhaException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
        this.diagnostics = null;
        this.summary = null;
    }

    /** Creates an exception for several problems, which give it its {@link #code()}. */
    public KhaException(List<Diagnostic> diagnostics, String message, @Nullable Throwable cause) {
        this(diagnostics, null, message, cause);
    }

    KhaException(List<Diagnostic> diagnostics, @Nullable String summary, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = ErrorCode.likelyCause(diagnostics);
        this.summary = summary;
        this.diagnostics = diagnostics.isEmpty() ? null : List.copyOf(diagnostics);
    }

    /** Creates an exception that lists problems below a summary, such as "no backup was made". */
    public static KhaException listing(String summary, List<Diagnostic> diagnostics) {
        return new KhaException(diagnostics, summary, listed(summary, merged(diagnostics)), null);
    }

    /** Creates an exception for one problem. */
    public static KhaException about(Diagnostic it) {
        return about(it, it.message(), null);
    }

    /** The same with a cause, and a message that has the same facts in another form. */
    public static KhaException about(Diagnostic it, String message, @Nullable Throwable cause) {
        var diagnostics = List.of(it);
        return new KhaException(diagnostics, "", message, cause);
    }

    /** Merges problems that several hosts have alike into one that names them all, for a person to read. */
    static List<Diagnostic> merged(List<Diagnostic> problems) {
        return Lists.grouped(problems, it -> List.of(it.severity(), it.what(), it.remedy())).values().stream()
                .map(alike -> {
                    var places = alike.stream().map(Diagnostic::where).distinct();
                    return alike.getFirst().as(alike.getFirst().severity(), places.collect(Collectors.joining(", ")));
                })
                .toList();
    }

    static String listed(String summary, List<Diagnostic> problems) {
        return problems.stream().map(it -> "\n  - " + it.message()).collect(Collectors.joining("", summary + ":", ""));
    }

    /** What the message has besides the diagnostics; absent if it is not made of them. */
    Optional<String> summary() {
        return Optional.ofNullable(summary);
    }

    /**
     * The kind of error. Among several errors, this is the code of the likely cause.
     *
     * <p>If etcd has lost its quorum because two masters are off, the code is {@code host-unreachable}. If one host is
     * off and another has a changed SSH host key, it is {@code host-key}, because no retry would fix that.
     */
    public ErrorCode code() {
        return code;
    }

    /** Whether the same call may succeed later; see {@link ErrorCode#retryable()}. */
    public boolean retryable() {
        return code().retryable();
    }

    /** Each problem behind this exception; at least one. */
    public List<Diagnostic> diagnostics() {
        return diagnostics != null ? diagnostics : List.of(code().error("", String.valueOf(getMessage()), ""));
    }
}
