package io.kha.ssh;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.InvalidClusterException;
import io.kha.internal.util.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Finds what is wrong with the files of a cluster's logins, each thing once, and contacts neither a host nor an agent. */
final class LoginFiles {
    private static final String WHERE = "ssh";
    private static final String CORRECT = "correct the file, or name another one";

    private final Set<Diagnostic> problems = new LinkedHashSet<>();
    private final Set<Object> seen = new HashSet<>();

    private LoginFiles() {}

    static List<Diagnostic> warnings(Cluster cluster, Function<Host, Settings> logins) {
        var files = new LoginFiles();
        for (var host : Lists.concat(cluster.hosts(), cluster.leaving())) {
            try {
                var login = logins.apply(host);
                if (login.system != null) {
                    var _ = SshArguments.of(login, host, cluster.dnsName(host));
                    files.syntax(login.configFile.orElseGet(Settings::usersConfig));
                }
                files.check(login);
            } catch (IllegalArgumentException e) {
                if (!files.error(e)) {
                    break; // or a large, bad file is read for each host
                }
            }
        }
        var errors = files.problems.stream().filter(Diagnostic::isError).toList();
        if (!errors.isEmpty()) {
            throw new InvalidClusterException(cluster.name(), errors);
        }
        return List.copyOf(files.problems);
    }

    /** Does not ask {@code ssh -G}, which would run the commands of {@code Match exec} and look up names. */
    private void syntax(Path config) {
        if (seen.add(config) && Files.isRegularFile(config)) {
            var _ = ConfigLine.read(config);
        }
    }

    private void check(Settings login) {
        login.unusedLine.ifPresent(line -> problems.add(
                Diagnostic.warning(WHERE, line, "ignore this warning if the line is meant for other hosts")));
        for (var key : login.keys) {
            try {
                if (key.required() && seen.add(key) && (login.agent == null || key.half() == null)) {
                    KeyFile.text(key, login.wording);
                }
            } catch (KeyFile.UnusableException e) {
                if (key.file() != null && Files.notExists(key.file())) { // whoever only checks needs no secret
                    problems.add(Diagnostic.warning(
                            WHERE,
                            String.valueOf(e.getMessage()),
                            "provide the key file before kha connects to the hosts"));
                } else if (login.system == null) { // ssh reads more types of keys
                    error(e);
                }
            }
        }
        if (login.knownHostsGiven || login.knownHostsOverConfig) {
            login.knownHosts.stream().filter(seen::add).forEach(this::knownHosts);
        }
    }

    private void knownHosts(Path file) {
        if (Files.notExists(file)) {
            problems.add(Diagnostic.warning(WHERE, file + " does not exist", "put the hosts' keys into it"));
        }
        try {
            KnownHosts.read(List.of(file), _ -> false);
        } catch (IOException e) {
            error(e);
        }
    }

    private boolean error(Exception e) {
        return problems.add(Diagnostic.error(WHERE, String.valueOf(e.getMessage()), CORRECT));
    }
}
