package io.kha.ssh;

import io.kha.Diagnostic;
import io.kha.transport.TransportException;

/** A host took a connection and ended it before anything was said. Another try may succeed, and sooner is not better. */
final class TurnedAwayException extends TransportException {
    private static final long serialVersionUID = 1L;

    TurnedAwayException(String host, String where, Throwable cause) {
        super(
                Kind.UNREACHABLE,
                Diagnostic.error(host, where + " closed the connection before sshd's greeting", "")
                        .withDetail(
                                ". ",
                                "The likely cause is too many connections at once (MaxStartups in sshd_config), or a temporary block after failed authentication (PerSourcePenalties)"),
                cause);
    }
}
