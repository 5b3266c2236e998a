package io.kha.cli;

import io.kha.Cluster;
import io.kha.Inventory;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.ssh.Ssh;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for SSH, which go before the definition's logins. Passwords come from the environment, because every user can read a command line. */
final class Login {
    @Option(
            names = {"-u", "--user"},
            paramLabel = "NAME",
            description = "The user on the hosts. Default: root. Any other needs sudo.")
    private @Nullable String user;

    @Option(
            names = {"-i", "--key"},
            paramLabel = "FILE",
            description =
                    "A private key. Default: those of your agent, then id_ed25519, id_ecdsa and id_rsa in ~/.ssh.")
    private List<Path> keys = new ArrayList<>();

    @Option(
            names = {"-F", "--ssh-config"},
            paramLabel = "FILE",
            description = "A file such as ~/.ssh/config to follow.")
    private @Nullable Path config;

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "Take the hosts' logins from this inventory of Ansible.")
    private @Nullable Path inventory;

    @Option(names = "--known-hosts", paramLabel = "FILE", description = "The hosts' keys. Default: OpenSSH's files.")
    private List<Path> knownHosts = new ArrayList<>();

    @Option(names = "--pin", paramLabel = "ADDRESS=SHA256:..", description = "Accept only this key of this host.")
    private Map<String, String> pins = new LinkedHashMap<>();

    @Option(names = "--no-handover", description = "Send all programs and images from here, not from host to host.")
    private boolean noHandover;

    Ssh ssh(Map<String, String> environment) {
        var agent = value(environment, "SSH_AUTH_SOCK").map(Path::of);
        var ssh = Ssh.as("root").wording(Wording.COMMAND).sudo().usualKeys();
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
        ssh = noHandover ? ssh.withoutHandover() : ssh;
        ssh = config == null ? ssh : ssh.config(config);
        ssh = knownHosts.isEmpty() ? ssh : ssh.knownHosts(knownHosts.toArray(Path[]::new));
        ssh = user == null ? ssh : ssh.user(user); // both go before the configuration, as with ssh
        return inventory == null ? ssh : ssh.logins(Inventory.read(inventory, Wording.COMMAND));
    }

    /** Reads the files of the logins and prints their warnings. No host is contacted. */
    void check(Cluster cluster, Terminal terminal) {
        ssh(terminal.environment()).check(cluster).forEach(warning -> terminal.err()
                .println(terminal.shown("warning: " + warning)));
    }

    private static Optional<String> value(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }
}
