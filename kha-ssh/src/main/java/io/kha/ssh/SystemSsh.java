package io.kha.ssh;

import io.kha.Host;
import io.kha.internal.shell.OtherUserException;
import io.kha.internal.shell.ShellConnection;
import io.kha.transport.CommandTransport;
import io.kha.transport.Connection;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** See {@link Ssh#system()}. Its logins end when it and all its connections are closed, and it can be used again then. Thread-safe. */
final class SystemSsh {
    static final boolean WINDOWS = File.separatorChar == '\\';

    private final Map<String, String> environment;
    private final boolean multiplexes;
    private @Nullable ControlMasters masters;
    private int users;
    private boolean closing;

    SystemSsh(Map<String, String> environment, boolean multiplexes) {
        this.environment = environment;
        this.multiplexes = multiplexes;
    }

    Connection connect(Settings login, Host host, Optional<String> dnsName, boolean handover)
            throws InterruptedException {
        var use = new Use();
        try (use) {
            var arguments = SshArguments.of(login, host, dnsName);
            var all = masters();
            var master = all.of(arguments, host, login);
            if (!master.succeeded()) {
                throw master.failure(master.kind(), host, login, all.program);
            }
            var connection =
                    (ShellConnection) through(master, all.program, login).connect(host);
            var shell = connection.overSshd(login.elevation().in(login.wording)).handingOn(handover);
            return new MasterConnection(shell, all.program, master.arguments(), new Use()::close);
        } catch (OtherUserException e) {
            throw e.in(login.wording);
        } catch (IllegalArgumentException | IOException e) {
            throw refused(host, e);
        }
    }

    private CommandTransport through(SshRun master, SshProgram program, Settings login) {
        var arguments = master.arguments()
                .within(Dial.LOGIN)
                .withoutPrompts()
                .with("-oControlMaster=no", "-oControlPersist=no");
        var transport = CommandTransport.of((host, line) -> {
                    if (multiplexes && !master.process().isAlive()) {
                        throw new TransportException(Kind.UNREACHABLE, host.name(), "the SSH connection broke");
                    }
                    return program.command(arguments, line);
                })
                .connectTimeout(login.connectTimeout.plus(Dial.LOGIN));
        // If its master has just died, ssh tries to log in by itself, without the second factor.
        return multiplexes ? transport.failure("Permission denied (", Kind.UNREACHABLE) : transport;
    }

    /** The host's name in known_hosts and its key, if that is unknown. */
    Map<String, String> unknownKey(Settings login, Host host, Optional<String> dnsName) throws InterruptedException {
        var use = new Use();
        try (use) {
            var arguments =
                    SshArguments.of(login, host, dnsName).with("-oLogLevel=DEBUG1", "-oPreferredAuthentications=none");
            var all = masters();
            var run = all.of(arguments, host, login);
            var key = run.hostKey();
            var name = run.unknownHost();
            if (key.isEmpty() || (name.isEmpty() && !run.succeeded() && run.kind() != Kind.AUTHENTICATION)) {
                throw run.failure(run.kind(), host, login, all.program);
            }
            return name.map(it -> Map.of(it, key.get())).orElse(Map.of());
        } catch (IllegalArgumentException | IOException e) {
            throw refused(host, e);
        }
    }

    private static TransportException refused(Host host, Exception e) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("connecting to " + host);
        }
        var what = e instanceof IOException ? "ssh cannot be started: " : "";
        return new TransportException(Kind.REFUSED, host.name(), what + e.getMessage(), e);
    }

    private synchronized ControlMasters masters() throws IOException {
        if (masters == null) {
            masters = new ControlMasters(new SshProgram(environment, multiplexes));
        }
        return masters;
    }

    synchronized void close() {
        closing = true;
        count(0);
    }

    private synchronized void count(int more) {
        users += more;
        if (closing && users == 0 && masters != null) {
            masters.program.close();
            masters = null;
        }
    }

    /** Keeps the logins open. */
    private final class Use implements AutoCloseable {
        private final AtomicBoolean open = new AtomicBoolean(true);

        Use() {
            count(1);
        }

        @Override
        public void close() {
            if (open.getAndSet(false)) {
                count(-1);
            }
        }
    }
}
