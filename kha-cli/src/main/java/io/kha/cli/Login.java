package io.kha.cli;

import io.kha.Cluster;
import io.kha.ErrorCode;
import io.kha.Inventory;
import io.kha.KhaException;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.ssh.Ssh;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for SSH, which go before the definition's logins. Passwords come from the environment, because every user can read a command line. */
final class Login {
    @Option(
            names = {"-u", "--user"},
            paramLabel = "NAME",
            description =
                    "The SSH user. Users other than root need sudo. Default: root, or with --system-ssh the one that ssh chooses.")
    private @Nullable String user;

    @Option(
            names = {"-i", "--key"},
            paramLabel = "FILE",
            description =
                    "An SSH private key. Default: the keys of your ssh-agent, then id_ed25519, id_ecdsa and id_rsa in ~/.ssh.")
    private List<Path> keys = new ArrayList<>();

    @Option(
            names = {"-F", "--ssh-config"},
            paramLabel = "FILE",
            description = "An OpenSSH client configuration, such as ~/.ssh/config.")
    private @Nullable Path config;

    @Option(
            names = "--system-ssh",
            description =
                    "Connect with this machine's ssh and its configuration, as for a ProxyCommand or a second factor. Default: on if $KHA_SYSTEM_SSH is 1.")
    private @Nullable Boolean system;

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "Read SSH users, keys and addresses from this Ansible inventory.")
    private @Nullable Path inventory;

    @Option(names = "--known-hosts", paramLabel = "FILE", description = "A known_hosts file. Default: OpenSSH's files.")
    private List<Path> knownHosts = new ArrayList<>();

    @Option(
            names = "--pin",
            paramLabel = "ADDRESS=SHA256:..",
            description = "Accept only the host key with this fingerprint at this address.")
    private Map<String, String> pins = new LinkedHashMap<>();

    @Option(
            names = "--no-handover",
            description = "Upload all binaries and images from this machine, instead of copying them between hosts.")
    private boolean noHandover;

    @Option(
            names = "--connect-timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            description =
                    "How long each of three attempts waits for a host to accept the SSH connection. Default: 10, but plan, verify and status stop waiting 4 seconds after the other hosts have answered.")
    private @Nullable Integer connectSeconds;

    /** Makes plans wait for a host as long as their apply would. */
    void bePatient() {
        connectSeconds = Objects.requireNonNullElse(connectSeconds, 10);
    }

    boolean usesSystemSsh(Map<String, String> environment) {
        if (system != null) {
            return system;
        }
        var given = value(environment, "KHA_SYSTEM_SSH").orElse("0");
        if (!given.matches("(?i)1|true|yes|0|false|no")) {
            throw ErrorCode.INVALID_CALL.exception("KHA_SYSTEM_SSH is neither on nor off", "set it to 1 or 0");
        }
        return given.matches("(?i)1|true|yes");
    }

    Ssh ssh(Map<String, String> environment) {
        boolean builtIn = !usesSystemSsh(environment);
        var agent = value(environment, "SSH_AUTH_SOCK").filter(_ -> builtIn).map(Path::of);
        var ssh = (builtIn ? Ssh.as("root") : Ssh.system())
                .wording(Wording.COMMAND)
                .usualKeys();
        for (var key : keys) {
            ssh = ssh.key(key);
        }
        for (var pin : pins.entrySet()) {
            ssh = ssh.pin(pin.getKey(), pin.getValue());
        }
        ssh = agent.map(ssh::agent).orElse(ssh);
        ssh = value(environment, "KHA_SSH_PASSPHRASE")
                .map(Secret::of)
                .map(ssh::passphrase)
                .orElse(ssh);
        ssh = value(environment, "KHA_SSH_PASSWORD")
                .map(Secret::of)
                .map(ssh::password)
                .orElse(ssh);
        ssh = value(environment, "KHA_SUDO_PASSWORD")
                .map(Secret::of)
                .map(ssh::sudoPassword)
                .orElse(ssh);
        if (connectSeconds != null) {
            if (connectSeconds < 1 || connectSeconds > Duration.ofDays(1).toSeconds()) {
                throw new KhaException(
                        ErrorCode.INVALID_CALL,
                        "--connect-timeout must be between 1 second and a day, not " + connectSeconds + " seconds");
            }
            ssh = ssh.connectTimeout(Duration.ofSeconds(connectSeconds));
        }
        ssh = noHandover ? ssh.withoutHandover() : ssh;
        ssh = config == null ? ssh : ssh.config(config);
        ssh = knownHosts.isEmpty() ? ssh : ssh.knownHosts(knownHosts.toArray(Path[]::new));
        ssh = user == null ? ssh : ssh.user(user); // both go before the configuration, as with ssh
        return inventory == null ? ssh : ssh.logins(Inventory.read(inventory, Wording.COMMAND));
    }

    /** Reads the files of the logins and prints their warnings. No host is contacted. */
    void check(Cluster cluster, Terminal terminal) {
        terminal.warn(Subcommand.coded(
                ErrorCode.INVALID_DEFINITION, ssh(terminal.environment()).check(cluster)));
    }

    private static Optional<String> value(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }
}
