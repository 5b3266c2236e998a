package io.kha.internal.simulation.host;

import io.kha.testing.Program;
import io.kha.transport.FileState;
import io.kha.transport.Read;
import io.kha.transport.TransportException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What kha's SSH user may do on a simulated host. */
public enum Login {
    /** The user is root, or becomes root by sudo. */
    ROOT,
    /** Scripts run as an ordinary user. */
    WITHOUT_SUDO,
    /** sudo asks for a password that kha does not have, so no script starts. */
    SUDO_WANTS_PASSWORD;

    private static final List<String> PRIVATE = List.of("/etc/kubernetes/", "/var/lib/");

    /** Fails if no script starts, or if one that needs root, as the lock does, is run by another user. */
    public void require(String host, boolean root) {
        if (this == SUDO_WANTS_PASSWORD || (root && this == WITHOUT_SUDO)) {
            var why = this == WITHOUT_SUDO
                    ? "cannot take the lock (log in as root, or become root by sudo)"
                    : "sudo: a password is required";
            throw new TransportException(TransportException.Kind.REFUSED, host, why);
        }
    }

    /** What this user gets in place of root's answer. To an ordinary user, files in private directories look absent, and probes fail. */
    public @Nullable Object answer(Read<?> read, @Nullable Object ofRoot) {
        if (this == ROOT) {
            return ofRoot;
        }
        return switch (read) {
            case Read.File file when PRIVATE.stream().anyMatch(file.path()::startsWith) -> FileState.ABSENT;
            case Read.Certificates _ -> "";
            case Read.Command command when command.argv().equals(List.of("id", "-u")) -> Program.ok("1000\n");
            case Read.Command _ -> Program.failed(1, "Permission denied");
            default -> ofRoot;
        };
    }
}
