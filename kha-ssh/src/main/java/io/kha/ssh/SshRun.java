package io.kha.ssh;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.shell.OtherUserException;
import io.kha.internal.shell.Words;
import io.kha.internal.util.Diagnostics;
import io.kha.transport.TransportException;
import io.kha.transport.TransportException.Kind;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One run of OpenSSH's client, up to its end or, for a control master, its login.
 *
 * @param arguments for further commands, which use this run's control socket
 */
record SshRun(Process process, SshArguments arguments, boolean succeeded, String output) {
    private static final int POLL_MILLIS = 20;
    private static final int POLLS_A_SECOND = 1000 / POLL_MILLIS;
    private static final int MOST_OUTPUT = 256 << 10;
    private static final int MOST_SHOWN = 1500;

    /** What a run is for. */
    enum Purpose {
        CONFIGURATION,
        LOGIN,
        /** A login that shows its messages while it waits, such as an address to open in a browser. */
        ATTENDED_LOGIN
    }

    static SshRun of(SshProgram program, SshArguments given, Purpose purpose, Duration limit)
            throws IOException, InterruptedException {
        var log = Files.createTempFile(program.directory, "", "");
        var socket = Path.of(log + "s");
        var arguments = given.with("-S" + (program.multiplexes ? socket : "none"));
        // ssh discards the error output of a ProxyCommand under ControlPersist, so bastions write to the file
        // themselves.
        var command = purpose == Purpose.CONFIGURATION
                ? program.command(given.with("-G"))
                : program.multiplexes
                        ? program.command(
                                arguments.asMaster().with("-oControlPersist=no").withBastion("-E" + log))
                        : program.command(arguments, "exit");
        var process = command.redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .start();
        boolean succeeded = false;
        try {
            long deadline = System.nanoTime() + limit.toNanos();
            int shown = 0;
            for (int i = 1; !Files.exists(socket) && !process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS); i++) {
                if (System.nanoTime() - deadline > 0) {
                    return new SshRun(
                            process, arguments, false, read(log) + "\nno login within " + limit.toSeconds() + " s");
                }
                if (!program.multiplexes && OtherUserException.isIn(read(log))) {
                    break; // the login has succeeded, and the next command reports the request
                }
                if (i % POLLS_A_SECOND == 0) {
                    program.track(process);
                    var text = purpose == Purpose.ATTENDED_LOGIN ? read(log) : "";
                    program.show(text.substring(shown).replaceAll("(?m)^debug.*\\R", ""));
                    shown = text.length();
                }
            }
            boolean hasRemoteStatus = purpose != Purpose.CONFIGURATION && !program.multiplexes;
            succeeded = process.isAlive() || (hasRemoteStatus ? process.exitValue() != 255 : process.exitValue() == 0);
            return new SshRun(process, arguments, succeeded, read(log));
        } finally {
            if (process.isAlive()) {
                var tree = program.track(process);
                if (!succeeded) {
                    tree.forEach(ProcessHandle::destroy);
                }
            }
            var _ = log.toFile().delete(); // Windows refuses while a ProxyCommand has it open
        }
    }

    private static String read(Path log) throws IOException {
        try (var in = Files.newInputStream(log)) {
            return new String(in.readNBytes(MOST_OUTPUT), StandardCharsets.UTF_8);
        }
    }

    /** The first group of the first line that matches as a whole. */
    Optional<String> line(String pattern) {
        return Pattern.compile("(?m)^" + pattern + "$")
                .matcher(output)
                .results()
                .findFirst()
                .map(it -> it.group(1));
    }

    /** The line that says who refused the login. */
    Optional<String> refusal() {
        return line("(.*(?:Permission denied \\(|Too many authentication failures).*)")
                .filter(_ -> !succeeded);
    }

    /** The fingerprint and type of the host's key, which ssh logs at the level DEBUG1. */
    Optional<String> hostKey() {
        return line("debug1: Server host (?:key|certificate): (\\S+ SHA256:[\\w+/]+).*")
                .map(key -> key.replaceFirst("(\\S+) (\\S+)", "$2 ($1)"));
    }

    /** The name that known_hosts lacks. */
    Optional<String> unknownHost() {
        return line("No \\S+ host key is known for (\\p{Graph}+) and you have requested strict checking.");
    }

    /** ssh has one exit status for all its errors. */
    Kind kind() {
        if (output.contains("Host key verification failed") || output.contains(" revoked by file ")) {
            return Kind.HOST_KEY;
        }
        if (refusal().isPresent()) {
            return Kind.AUTHENTICATION;
        }
        var lasting = "(Unable to negotiate .*|.*administratively prohibited.*|.*bad configuration options"
                + "|(?!ssh:)\\S*sh: .*(?:not found|No such file or directory|Permission denied)|zsh:\\d+: .*)";
        return line(lasting).isPresent() ? Kind.REFUSED : Kind.UNREACHABLE;
    }

    TransportException failure(Kind kind, Host host, Settings login, SshProgram program) {
        var said = output.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("debug") && !line.startsWith("@@"))
                .map(line -> line.strip().replaceAll("\\p{Cc}", "?"))
                .collect(Collectors.joining(" "));
        var config = login.configFile.map(file -> "-F " + Words.shown(file.toString()) + " ");
        var check = "check that `ssh " + config.orElse("") + arguments.alias() + "` works with the same settings";
        var advice = switch (kind) {
            case HOST_KEY ->
                "kha always verifies host keys: compare the key with the one on the host's console, and add it to known_hosts or to a file given with "
                        + Remedy.KNOWN_HOSTS.in(login.wording);
            case AUTHENTICATION ->
                program.canAsk()
                        ? check
                        : check + "; a password, passphrase or second factor needs "
                                + (program.multiplexes
                                        ? "a terminal, or SSH_ASKPASS with SSH_ASKPASS_REQUIRE=force"
                                        : "WSL, because OpenSSH for Windows cannot share a connection");
            default -> check;
        };
        var unused = ConfiguredLogins.unusedLine(login.hostLines, host, arguments.alias());
        var what = unknownHost()
                .map(name -> Diagnostics.of("the host key of " + name + " is unknown")
                        .withDetail(
                                ": ",
                                Remedy.HOST_KEYS.in(login.wording)
                                        + " lists the fingerprints of nodes, and ssh itself shows that of a bastion"))
                .orElse(Diagnostics.of(headline(kind))
                        .withDetail(". ", said.substring(Math.max(0, said.length() - MOST_SHOWN))))
                .withAside(advice)
                .withDetail(". Also, ", unused.orElse(""));
        return new TransportException(kind, what.as(Diagnostic.Severity.ERROR, host.name()), null);
    }

    private String headline(Kind kind) {
        return switch (kind) {
            case HOST_KEY -> "ssh rejected a host key";
            case AUTHENTICATION -> "ssh could not log in";
            default ->
                output.contains("bad configuration options")
                        ? "the SSH configuration is not valid"
                        : "ssh could not connect";
        };
    }
}
