package io.kha.transport;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.internal.util.Diagnostics;
import java.util.List;

/**
 * Thrown if a host could not be reached, has another identity than expected, or stopped answering. The message has the host's name and says
 * what to do.
 */
public class TransportException extends KhaException {
    private static final long serialVersionUID = 1L;

    /** Why a host could not be used. */
    public enum Kind {
        /** The connection could not be made, or it broke. Trying again may help. */
        UNREACHABLE(ErrorCode.HOST_UNREACHABLE),
        /** The host has another key than expected. Nothing was sent. Trying again does not help. */
        HOST_KEY(ErrorCode.HOST_KEY),
        /** The host rejected the user, the key or the password. */
        AUTHENTICATION(ErrorCode.AUTHENTICATION_FAILED),
        /** The host did not answer in time. The running operation may have taken effect. */
        TIMEOUT(ErrorCode.HOST_TIMEOUT),
        /** The host refused sudo, forwarding or a shell. */
        REFUSED(ErrorCode.HOST_REFUSED),
        /** Another writer holds the host's lock. */
        HELD(ErrorCode.LOCKED),
        /** An operation of an earlier writer is still running on the host. It ends by itself. */
        BUSY(ErrorCode.HOST_BUSY),
        /** The host sent an answer that kha does not understand. */
        PROTOCOL(ErrorCode.PROTOCOL_ERROR);

        @SuppressWarnings("ImmutableEnumChecker") // ErrorCode is immutable
        private final ErrorCode code;

        Kind(ErrorCode code) {
            this.code = code;
        }
    }

    private final Kind kind;
    private final String host;

    /** Creates an exception about the host of this name. */
    public TransportException(Kind kind, String host, String message) {
        super(kind.code, host + ": " + message);
        this.kind = kind;
        this.host = host;
    }

    /** Creates an exception about the host of this name, with a cause. */
    public TransportException(Kind kind, String host, String message, Throwable cause) {
        super(kind.code, host + ": " + message, cause);
        this.kind = kind;
        this.host = host;
    }

    /** Why the host could not be used. */
    public Kind kind() {
        return kind;
    }

    @Override
    public List<Diagnostic> diagnostics() {
        return List.of(Diagnostics.error(code(), host, String.valueOf(getMessage()), ""));
    }

    /** The name of the host. */
    public String host() {
        return host;
    }
}
