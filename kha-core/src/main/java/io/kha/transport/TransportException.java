package io.kha.transport;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Fleet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a host could not be reached, has another identity than expected, or stopped answering. The message has the host's name and says
 * what to do.
 */
public class TransportException extends KhaException {
    private static final long serialVersionUID = 1L;

    /** Why a host could not be used. */
    public enum Kind {
        /** The connection could not be made, or it broke. Trying again may help. */
        UNREACHABLE,
        /** The host has another key than expected. Nothing was sent. Trying again does not help. */
        HOST_KEY,
        /** The host rejected the user, the key or the password. */
        AUTHENTICATION,
        /** The host did not answer in time. The running operation may have taken effect. */
        TIMEOUT,
        /** The host refused sudo, forwarding or a shell. */
        REFUSED,
        /** Another writer holds the host's lock. */
        HELD,
        /** An operation of an earlier writer is still running on the host. It ends by itself. */
        BUSY,
        /** The host sent an answer that kha does not understand. */
        PROTOCOL
    }

    private final Kind kind;
    private final String host;
    private final @Nullable String reason; // null in an exception that an earlier version serialized
    private transient @Nullable Diagnostic parts;

    /** Creates an exception about the host of this name. */
    public TransportException(Kind kind, String host, String message) {
        super(codeOf(kind, host), host + ": " + message);
        this.kind = kind;
        this.host = host;
        this.reason = String.valueOf(message);
    }

    /** Creates an exception about the host of this name, with a cause. */
    public TransportException(Kind kind, String host, String message, Throwable cause) {
        super(behind(codeOf(kind, host), cause), host + ": " + message, cause);
        this.kind = kind;
        this.host = host;
        this.reason = String.valueOf(message);
    }

    /** Creates an exception with a headline and details, about the host that is the diagnostic's place. The kind gives the code. */
    public TransportException(Kind kind, Diagnostic why, @Nullable Throwable cause) {
        super(behind(codeOf(kind, why.where()), cause), why.where() + ": " + why.what(), cause);
        this.kind = kind;
        this.host = why.where();
        this.reason = why.what();
        this.parts = why;
    }

    /** No retry reaches the API if the reason is lasting, such as an sshd that forbids forwarding. */
    private static ErrorCode behind(ErrorCode own, @Nullable Throwable cause) {
        var code = own;
        for (var each = cause; each != null && code.retryable(); each = each.getCause()) {
            code = Diagnostics.code(each, own);
        }
        return own.equals(ErrorCode.API_UNAVAILABLE) && !code.retryable() ? code : own;
    }

    private static ErrorCode codeOf(Kind kind, String host) {
        boolean api = Fleet.API.name().equals(host);
        return switch (kind) {
            case UNREACHABLE -> api ? ErrorCode.API_UNAVAILABLE : ErrorCode.HOST_UNREACHABLE;
            case TIMEOUT -> api ? ErrorCode.API_UNAVAILABLE : ErrorCode.HOST_TIMEOUT;
            case HOST_KEY -> api ? ErrorCode.CERTIFICATE_PROBLEM : ErrorCode.HOST_KEY;
            case AUTHENTICATION -> api ? ErrorCode.API_REJECTED : ErrorCode.AUTHENTICATION_FAILED;
            case REFUSED -> api ? ErrorCode.API_REJECTED : ErrorCode.HOST_REFUSED;
            case HELD -> ErrorCode.LOCKED;
            case BUSY -> ErrorCode.HOST_BUSY;
            case PROTOCOL -> ErrorCode.PROTOCOL_ERROR;
        };
    }

    /** Why the host could not be used. */
    public Kind kind() {
        return kind;
    }

    @Override
    public List<Diagnostic> diagnostics() {
        return List.of(parts != null ? parts.withCode(code()) : code().error(host, reason(), ""));
    }

    /** The message without the name of the host. */
    public String reason() {
        return reason != null ? reason : String.valueOf(getMessage());
    }

    /** The name of the host. */
    public String host() {
        return host;
    }
}
