package io.kha.ssh;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.BackgroundThreads;
import io.kha.internal.util.Diagnostics;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AuthMethod;

/** Says who we are to a host whose key has been verified. */
record Login(Settings settings, Host host, BackgroundThreads background) {
    private static final Set<DisconnectReason> REFUSALS = Set.of(
            DisconnectReason.AUTH_CANCELLED_BY_USER,
            DisconnectReason.NO_MORE_AUTH_METHODS_AVAILABLE,
            DisconnectReason.ILLEGAL_USER_NAME);

    /** Reports unusable keys before a host is contacted. With an agent, the file of the public half is enough. */
    static void requireKeys(Settings settings, Host host) {
        try {
            for (LoginKey key : settings.agent == null ? settings.keys : List.<LoginKey>of()) {
                if (key.required()) {
                    KeyFile.text(key, settings.passphrase, settings.wording);
                }
            }
        } catch (KeyFile.UnusableException e) {
            throw new TransportException(Kind.AUTHENTICATION, host.name(), String.valueOf(e.getMessage()));
        }
    }

    /**
     * Logs in.
     *
     * @throws TransportException of kind AUTHENTICATION when the user is refused, UNREACHABLE when the connection ends or is silent
     */
    void in(SSHClient client) throws IOException {
        LoginMethods means = means();
        if (means.methods().isEmpty() && !means.passedOver().isEmpty()) {
            throw refused(String.join("; ", means.passedOver()));
        }
        if (means.methods().isEmpty()) {
            throw refused(
                    settings.agent == null
                            ? "no key, agent or password to log in with as " + settings.user + ": give "
                                    + Remedy.CREDENTIALS.in(settings.wording) + "; if ssh can log in, use "
                                    + Remedy.SYSTEM_SSH.in(settings.wording)
                            : "the agent at " + settings.agent + " holds no key: add a key (ssh-add)");
        }
        SSHException last = null;
        for (AuthMethod method : means.methods()) {
            try {
                client.auth(settings.user, method);
                return;
            } catch (SSHException e) {
                last = e;
                if (!(innermost(e) instanceof UserAuthException)) {
                    break; // the connection has ended, which the next method would tell less of
                }
            }
        }
        throw failed(client, means, Objects.requireNonNull(last, "one method at least"));
    }

    /** Tells a user that is refused from a connection that ended: sshj puts both into the same exception. */
    private TransportException failed(SSHClient client, LoginMethods means, SSHException e) {
        Throwable inner = innermost(e);
        String message = inner.getMessage() == null ? inner.toString() : inner.getMessage();
        boolean broken = inner instanceof IOException || inner instanceof TimeoutException;
        if (broken && !(inner instanceof UserAuthException) && !saysNo(inner)) {
            return new TransportException(
                    Kind.UNREACHABLE,
                    host.name(),
                    host.address() + " port " + host.port() + ": the connection broke during SSH authentication: "
                            + message,
                    e);
        }
        var takes = client.getUserAuth().getAllowedMethods();
        var system = Remedy.SYSTEM_SSH.in(settings.wording);
        if (client.getUserAuth().hadPartialSuccess()) {
            return refused(
                    Diagnostics.of("sshd wants a second factor from user " + settings.user + " ("
                                    + String.join(", ", takes) + ")")
                            .withDetail(": ", "use the system's ssh, which can ask for it, with " + system),
                    e);
        }
        return refused(
                Diagnostics.of("refused user " + settings.user + " with " + String.join(" and ", means.names()))
                        .withDetail(": ", inner.equals(e) ? "" : message)
                        .withDetail("; ", takes.isEmpty() ? "" : "sshd takes " + String.join(", ", takes))
                        .withAside(
                                settings.agent != null && saysNo(inner)
                                        ? "each key of the agent counts for MaxAuthTries: name the right key with "
                                                + Remedy.KEY.in(settings.wording)
                                        : "check that the key is in the user's ~/.ssh/authorized_keys there, and that the user may log in")
                        .withDetail(". Also, ", String.join("; ", means.passedOver()))
                        .withDetail(". ", "If ssh can log in, use " + system),
                e);
    }

    /** The first cause, in kha's words where the cause is a timeout of the socket. */
    private static Throwable innermost(Throwable e) {
        Throwable inner = e;
        while (inner.getCause() != null && !(inner.getCause() instanceof SocketTimeoutException)) {
            inner = inner.getCause();
        }
        return inner;
    }

    /** Whether a host ended the connection because it lets the user try no more; OpenSSH has no reason of its own for it. */
    private static boolean saysNo(Throwable end) {
        return end instanceof SSHException s
                && (REFUSALS.contains(s.getDisconnectReason())
                        || String.valueOf(s.getMessage()).startsWith("Too many authentication failures"));
    }

    private LoginMethods means() throws IOException {
        try {
            return LoginMethods.of(settings, background);
        } catch (KeyFile.UnusableException e) {
            throw refused(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException().initCause(e);
        }
    }

    private TransportException refused(String why) {
        return new TransportException(Kind.AUTHENTICATION, host.name(), why);
    }

    private TransportException refused(Diagnostic why, Exception cause) {
        return new TransportException(Kind.AUTHENTICATION, why.as(Diagnostic.Severity.ERROR, host.name()), cause);
    }
}
