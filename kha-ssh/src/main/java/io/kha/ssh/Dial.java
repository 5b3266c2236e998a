package io.kha.ssh;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.BackgroundThreads;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Patience;
import io.kha.ssh.SharedConnection.Share;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import io.kha.transport.Tunnel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javax.net.SocketFactory;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;
import org.jspecify.annotations.Nullable;

/** An attempt to connect to a host and log in. Confined to one thread. */
final class Dial {
    static final Duration LOGIN = Duration.ofSeconds(30);
    static final int UNANSWERED = 5;
    private static final long WINDOW = 256 << 10;
    private static final int PACKET = 32 << 10;

    private final Settings settings;
    private final Config config;
    private final Host host;
    private final BackgroundThreads background;
    private final HostKeyCheck check;
    private final FirstAnswer answer;
    private volatile @Nullable Socket socket;

    Dial(Settings settings, Config config, Settings.Reached reached, BackgroundThreads background) {
        this(settings, config, reached, background, FirstAnswer.patient());
    }

    Dial(Settings settings, Config config, Settings.Reached reached, BackgroundThreads background, FirstAnswer answer) {
        this.answer = answer;
        this.settings = settings;
        this.config = config;
        this.host = reached.dialled();
        this.background = background;
        this.check = new HostKeyCheck(settings, reached.known());
    }

    /** Connects, verifies the host's key and logs in, perhaps by way of another host, whose connection is then a part of this one. */
    SshShell connect(@Nullable Share way) throws InterruptedException {
        return connect(way, true);
    }

    /** Looks at the host's key without logging in, and returns it if it is unknown. */
    Optional<HostKey> unknownKey(@Nullable Share way) throws InterruptedException {
        try {
            connect(way, false).close();
        } catch (TransportException e) {
            if (check.unknownKey().isEmpty()) {
                throw e;
            }
        }
        return check.unknownKey();
    }

    private SshShell connect(@Nullable Share way, boolean login) throws InterruptedException {
        SSHClient client = client(way);
        var shell = new SshShell(host, client, this::breakOff, way, background);
        boolean connected = false;
        try {
            Bounded.call(
                    background,
                    "kha-" + host.name() + "-connect",
                    settings.connectTimeout.plus(LOGIN),
                    answer::isOverdue,
                    () -> {
                        client.connect(host.address(), host.port());
                        if (login) {
                            new Login(settings, host, background).in(client);
                        }
                        return client;
                    },
                    shell::breakOff);
            connected = true;
            return shell;
        } catch (InterruptedException | TransportException e) {
            throw e;
        } catch (Exception e) {
            throw explain(client, e);
        } finally {
            if (!connected) {
                shell.close();
            }
        }
    }

    SSHClient client(@Nullable Share way) {
        var client = new SSHClient(config);
        client.addHostKeyVerifier(check);
        client.setConnectTimeout((int) Math.min(Integer.MAX_VALUE, settings.connectTimeout.toMillis()));
        client.setTimeout((int) settings.keepAlive.toMillis());
        client.setSocketFactory(new Sockets(way));
        var connection = client.getConnection();
        connection.setWindowSize(WINDOW);
        connection.setMaxPacketSize(PACKET);
        // A host may take its time to read what it was sent; whether it lives is watched in other ways.
        connection.setTimeoutMs(Integer.MAX_VALUE);
        var keepAlive = (KeepAliveRunner) connection.getKeepAlive();
        keepAlive.setKeepAliveInterval((int) settings.keepAlive.toSeconds());
        keepAlive.setMaxAliveCount(UNANSWERED);
        return client;
    }

    /** How long a host may be silent before it is given up. */
    static Duration silence(Settings settings) {
        return settings.keepAlive.multipliedBy(UNANSWERED);
    }

    private void breakOff() {
        Socket s = socket;
        if (s != null) {
            try {
                s.close();
            } catch (IOException _) {
                socket = null;
            }
        }
    }

    private TransportException explain(SSHClient client, Exception e) {
        String where = host.address() + " port " + host.port();
        TransportException refused = check.refusal();
        if (refused != null) {
            return refused;
        }
        if (e instanceof TimeoutException && answer.isOverdue()) {
            return silent(where + " within " + Patience.SILENCE.toSeconds() + " s after the other hosts", e);
        }
        if (e instanceof SocketTimeoutException) {
            return silent(where + " within " + settings.connectTimeout.toSeconds() + " s", e);
        }
        if (isMute(client, e)) {
            answer.mute();
            return unreachable(
                    Diagnostics.of(where + " accepted the connection, but sshd sent nothing for "
                                    + silence(settings).toSeconds() + " s")
                            .withAside("check the host's load and its disks"),
                    e);
        }
        if (e instanceof TimeoutException) {
            return new TransportException(
                    Kind.UNREACHABLE,
                    host.name(),
                    where + " accepted the connection, but SSH authentication did not finish within "
                            + settings.connectTimeout.plus(LOGIN).toSeconds() + " s",
                    e);
        }
        if (e instanceof ConnectException) {
            return unreachable(
                    Diagnostics.of(where + ": " + e.getMessage()).withAside("check that sshd listens there"), e);
        }
        if (turnedAway(client, e)) {
            return new TurnedAwayException(host.name(), where, e);
        }
        String message = String.valueOf(e.getMessage());
        if (e instanceof SSHException s && s.getDisconnectReason() == DisconnectReason.KEY_EXCHANGE_FAILED) {
            return new TransportException(Kind.HOST_KEY, host.name(), message + ". Nothing was sent.", e);
        }
        if (message.startsWith("Unable to reach a settlement")) {
            // sshj names first what kha speaks, then what sshd offers
            var what = Diagnostics.of("sshd offers no algorithm that kha supports")
                    .withDetail(". ", "kha does not support algorithms that are known to be weak")
                    .withDetail(". ", message)
                    .withAside(
                            "the first list is kha's and the second is sshd's, so update sshd, or allow an algorithm of the first list in sshd_config, or use "
                                    + Remedy.SYSTEM_SSH.in(settings.wording));
            return new TransportException(Kind.REFUSED, what.as(Diagnostic.Severity.ERROR, host.name()), e);
        }
        return unreachable(Diagnostics.of(where + ": " + message), e);
    }

    private TransportException silent(String whereAndHowLong, Exception cause) {
        return unreachable(
                Diagnostics.of("no answer from " + whereAndHowLong)
                        .withAside("check that the host is up and the address right")
                        .withDetail(". ", "To wait longer, use " + Remedy.CONNECT_TIMEOUT.in(settings.wording)),
                cause);
    }

    /** Whether the host took the connection, and then sent nothing until the socket gave up. */
    private static boolean isMute(SSHClient client, Exception e) {
        return innermost(e) instanceof SocketTimeoutException && !identified(client);
    }

    private static Throwable innermost(Throwable e) {
        return e.getCause() == null ? e : innermost(e.getCause());
    }

    private TransportException unreachable(Diagnostic what, Exception cause) {
        var otherWay = "If ssh reaches the host, use " + Remedy.SYSTEM_SSH.in(settings.wording)
                + (settings.configGiven
                        ? ""
                        : ", or name your SSH configuration with " + Remedy.SSH_CONFIG.in(settings.wording));
        return new TransportException(
                Kind.UNREACHABLE, what.withDetail(". ", otherWay).as(Diagnostic.Severity.ERROR, host.name()), cause);
    }

    /** Whether the host took the connection and ended it before sshd said what it is. */
    private boolean turnedAway(SSHClient client, Exception e) {
        Socket s = socket;
        if (s == null || !s.isConnected()) {
            return false;
        }
        Throwable inner = innermost(e);
        boolean ended = inner instanceof SocketException
                || String.valueOf(inner.getMessage()).startsWith("Server closed connection during identification");
        return ended && !identified(client);
    }

    private static boolean identified(SSHClient client) {
        try {
            return client.getTransport().getServerVersion() != null;
        } catch (StringIndexOutOfBoundsException _) {
            return false; // which is how sshj 0.50 says so
        }
    }

    /** Makes the one socket of this attempt. */
    private final class Sockets extends SocketFactory {
        private final @Nullable Share way;

        Sockets(@Nullable Share way) {
            this.way = way;
        }

        @Override
        public Socket createSocket() throws IOException {
            Duration silence = silence(settings);
            try {
                socket =
                        way == null ? new WatchedSocket(silence, answer) : new TunnelSocket(tunnel(way), host, silence);
                return socket;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw (IOException) new InterruptedIOException().initCause(e);
            }
        }

        private Tunnel tunnel(Share way) throws InterruptedException {
            if (!Ip.isDnsName(host.address())) { // the jump host's lookup of a name may be what takes the time
                answer.dialling();
            }
            var tunnel = way.shell().tunnel(host.address(), host.port(), settings.connectTimeout);
            answer.accepted();
            return tunnel;
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }
    }
}
