package io.kha.ssh;

import io.kha.Host;
import io.kha.ssh.SshRun.Purpose;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * Logs in once to each host with OpenSSH's client. Logins run in parallel with prompts switched off. One that is refused is repeated with
 * prompts while it has the terminal to itself. Thread-safe.
 */
final class ControlMasters {
    private static final Duration FOR_A_PERSON = Duration.ofMinutes(10);
    private static final Pattern RUNS_SSH = Pattern.compile("(?:\\S*[/\\\\])?ssh(?:\\.exe)?(\\s.*)");

    /** How many times longer a proxy may take to connect: it may have to start, and to log in itself. */
    private static final int PROXIED = 3;

    /** And again for a person's sign-in to a proxy. That looks like a dead host, and all other hosts wait for it. */
    private static final int SIGN_IN = 4;

    final SshProgram program;
    private final Map<SshArguments, SshRun> masters = new ConcurrentHashMap<>();
    private final Map<SshArguments, ReentrantLock> hosts = new ConcurrentHashMap<>();
    private final Map<String, Long> refusedAt = new ConcurrentHashMap<>();
    private final ReentrantLock terminal = new ReentrantLock(true);
    private int loneLogins; // guarded by terminal, like the next
    private long loneLoginEnded;

    ControlMasters(SshProgram program) {
        this.program = program;
    }

    /** Returns the host's running master, a new one, or the attempt that failed. */
    SshRun of(SshArguments arguments, Host host, Settings login) throws IOException, InterruptedException {
        var lock = hosts.computeIfAbsent(arguments, _ -> new ReentrantLock());
        lock.lockInterruptibly();
        try {
            var master = masters.get(arguments);
            if (master == null || !master.succeeded() || !master.process().isAlive()) {
                master = start(arguments, host, login);
                masters.put(arguments, master);
            }
            return master;
        } finally {
            lock.unlock();
        }
    }

    private SshRun start(SshArguments given, Host host, Settings login) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        SshArguments arguments;
        Duration timeout;
        terminal.lockInterruptibly(); // Match exec may ask too
        try {
            var config = SshRun.of(program, given, Purpose.CONFIGURATION, FOR_A_PERSON);
            if (!config.succeeded()) {
                boolean offline = config.output().contains("Could not resolve host"); // for CanonicalizeHostname
                throw config.failure(offline ? Kind.UNREACHABLE : Kind.REFUSED, host, login, program);
            }
            arguments = adjusted(given, config);
            boolean proxied = config.line("proxy(jump|command) .*").isPresent();
            timeout = login.connectTimeout.multipliedBy(proxied ? PROXIED : 1);
            // The first host opens the bastion or signs in to the proxy for all that wait here.
            if (proxied
                    && (loneLogins == 0 || loneLoginEnded - begun < 0)
                    && masters.values().stream().noneMatch(it -> it.process().isAlive())) {
                boolean proxyMayAsk = loneLogins++ == 0 && hasOtherProxy(config) && program.canAsk();
                var run = proxyMayAsk
                        ? attended(arguments.within(timeout.multipliedBy(SIGN_IN)))
                        : logIn(arguments, timeout, begun);
                loneLoginEnded = System.nanoTime();
                return run;
            }
        } finally {
            terminal.unlock();
        }
        return logIn(arguments, timeout, begun);
    }

    private SshRun logIn(SshArguments arguments, Duration timeout, long begun)
            throws IOException, InterruptedException {
        var quiet =
                SshRun.of(program, arguments.within(timeout).withoutPrompts(), Purpose.LOGIN, timeout.plus(Dial.LOGIN));
        if (quiet.refusal().isEmpty() || quiet.hostKey().isPresent() || !program.canAsk()) {
            return quiet;
        }
        terminal.lockInterruptibly();
        try {
            // After wrong answers to a bastion, the other hosts behind it do not ask again.
            return refusedAt.getOrDefault(quiet.refusal().get(), begun) - begun > 0
                    ? quiet
                    : attended(arguments.within(FOR_A_PERSON)); // ConnectTimeout keeps running while a bastion asks
        } finally {
            terminal.unlock();
        }
    }

    private SshRun attended(SshArguments arguments) throws IOException, InterruptedException {
        var run = SshRun.of(program, arguments, Purpose.ATTENDED_LOGIN, FOR_A_PERSON);
        run.refusal().ifPresent(line -> refusedAt.put(line, System.nanoTime() + SharedConnection.REFUSED.toNanos()));
        return run;
    }

    private static boolean hasOtherProxy(SshRun config) {
        return config.line("proxycommand (.*)")
                .filter(RUNS_SSH.asMatchPredicate().negate())
                .isPresent();
    }

    /** Adds the options that depend on what {@code ssh -G} printed. */
    private SshArguments adjusted(SshArguments given, SshRun config) {
        var arguments = given;
        if (config.line("stdinnull (.*)").isPresent()) { // unknown before OpenSSH 8.7
            arguments = arguments.with("-oSessionType=default", "-oStdinNull=no", "-oForkAfterAuthentication=no");
        }
        // A proxy such as Teleport finds hosts by their names.
        if (config.line("hostname (.*)").filter(given.alias()::equals).isPresent() && !hasOtherProxy(config)) {
            arguments = arguments.with("-oHostName=" + given.address());
        }
        var proxy = RUNS_SSH.matcher(config.line("proxycommand (.*)").orElse(""));
        return proxy.matches() ? arguments.with("-oProxyCommand=" + program.forBastion() + proxy.group(1)) : arguments;
    }
}
