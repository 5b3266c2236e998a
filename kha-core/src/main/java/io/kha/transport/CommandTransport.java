package io.kha.transport;

import io.kha.Host;
import io.kha.Secret;
import io.kha.internal.shell.CommandShell;
import io.kha.internal.shell.Elevation;
import io.kha.internal.shell.ShellConnection;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Lists;
import io.kha.transport.TransportException.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A transport through a client program that starts a command on a host, such as {@code ssh} or {@code docker exec}. kha adds sudo, locks,
 * uploads and tunnels. The client must pass standard input and output on unchanged and at once, without a terminal, and end when its
 * connection is dead. Several run at a time, also for one host. Immutable and thread-safe; the given functions must be thread-safe too.
 *
 * <p>When the client fails, the {@link TransportException} has its output, and one of these kinds:
 *
 * <ul>
 *   <li>{@code HOST_KEY} if OpenSSH rejects the host key.
 *   <li>{@code AUTHENTICATION} if OpenSSH fails to authenticate.
 *   <li>{@code REFUSED} if the client is not installed, the account has expired or has no shell, or sudo refuses.
 *   <li>{@code PROTOCOL} if the client allocates a terminal, or does not forward standard input.
 *   <li>{@code UNREACHABLE} if the client fails in another way, or does not start the command in time.
 * </ul>
 *
 * <p>If the connection is lost and the host never notices, an interrupted upload holds the host's lock until its
 * timeout, and kha waits for that.
 */
@CheckReturnValue
public final class CommandTransport implements Transport {
    /** OpenSSH's client has one exit status for all its errors. */
    private static final List<Map.Entry<String, Kind>> OPENSSH = List.of(
            Map.entry("Host key verification failed", Kind.HOST_KEY),
            Map.entry("Permission denied (", Kind.AUTHENTICATION),
            Map.entry("Too many authentication failures", Kind.AUTHENTICATION),
            Map.entry("Your password has expired", Kind.REFUSED),
            Map.entry("This account is currently not available", Kind.REFUSED));

    private final BiFunction<Host, String, ProcessBuilder> client;
    private final Elevation elevation;
    private final Duration timeout;
    private final List<Map.Entry<String, Kind>> failures;

    private CommandTransport(
            BiFunction<Host, String, ProcessBuilder> client,
            Elevation elevation,
            Duration timeout,
            List<Map.Entry<String, Kind>> failures) {
        this.client = client;
        this.elevation = elevation;
        this.timeout = timeout;
        this.failures = failures;
    }

    /** For a client that takes a line for the host's shell, like {@code ssh HOST}. kha appends the line as one argument. */
    public static CommandTransport ofLine(Function<Host, List<String>> client) {
        return of((host, line) -> new ProcessBuilder(Lists.with(arguments(host, client.apply(host)), line)));
    }

    /** For a client that takes a program and its arguments, like {@code docker exec -i NAME}. kha appends them. */
    public static CommandTransport ofArguments(Function<Host, List<String>> client) {
        return ofLine(host -> Lists.concat(arguments(host, client.apply(host)), List.of("/bin/sh", "-c")));
    }

    /** Without a client, the appended shell would run on this machine. */
    private static List<String> arguments(Host host, @Nullable List<String> given) {
        if (given == null || given.isEmpty() || given.stream().anyMatch(Objects::isNull)) {
            var why =
                    "the function given to CommandTransport returned no usable command: make it return a command and its arguments, such as [ssh, HOST], with no null";
            throw new TransportException(Kind.REFUSED, host.name(), why);
        }
        return given;
    }

    /** For any other client: the function gets a line for the host's shell, which has no secrets. It must not redirect the streams. */
    public static CommandTransport of(BiFunction<Host, String, ProcessBuilder> client) {
        return new CommandTransport(client, Elevation.SUDO, Duration.ofSeconds(30), OPENSSH);
    }

    /** Gives sudo this password if it asks. By default, a user other than root needs sudo without a password. */
    public CommandTransport sudoPassword(Secret password) {
        return new CommandTransport(client, Elevation.sudo(password), timeout, failures);
    }

    /** Sets how long the client may take to start a command. The default is 30 seconds. */
    public CommandTransport connectTimeout(Duration time) {
        if (time.toMillis() <= 0) {
            throw new IllegalArgumentException("the timeout must be positive: " + time);
        }
        return new CommandTransport(client, elevation, time, failures);
    }

    /**
     * Sets the kind of a failure in which the client prints this text and starts no command. The last match counts. OpenSSH's texts are
     * known, and all others mean {@link Kind#UNREACHABLE}.
     */
    public CommandTransport failure(String text, Kind kind) {
        return new CommandTransport(client, elevation, timeout, Lists.with(failures, Map.entry(text, kind)));
    }

    @Override
    public Connection connect(Host host) throws TransportException, InterruptedException {
        var shell = new CommandShell(host.name(), line -> client.apply(host, line), this::kind, timeout);
        return new ShellConnection(shell.reached(), elevation);
    }

    private Kind kind(String printed) {
        return failures.stream()
                .filter(failure -> printed.contains(failure.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Kind.UNREACHABLE, (_, later) -> later);
    }

    @Override
    public String toString() {
        return "a client program";
    }
}
