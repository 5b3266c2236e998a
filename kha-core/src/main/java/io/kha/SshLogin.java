package io.kha;

import io.kha.internal.definition.Environment;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * How a definition's hosts are reached, which {@code io.kha.ssh.Ssh} follows. It has no secret, and is in no plan, history or backup.
 * Immutable: every setter returns a new value. Values are checked when a {@link Cluster} is built, but no file is read then.
 *
 * <pre>{@code
 * c.ssh(s -> s.user("ops").key(Path.of("~/.ssh/prod")).forHost("w1", h -> h.address("203.0.113.21")))
 * }</pre>
 */
@CheckReturnValue
public final class SshLogin extends Setting {
    private Optional<String> user = Optional.empty();
    private Optional<Path> key = Optional.empty();
    private Optional<Integer> port = Optional.empty();
    private Optional<String> jump = Optional.empty();
    private Optional<Path> knownHosts = Optional.empty();
    private Optional<String> address = Optional.empty();
    private Optional<Path> config = Optional.empty();
    private Optional<Path> inventory = Optional.empty();
    private Map<String, SshLogin> hosts = Map.of();

    private SshLogin() {}

    /** Returns empty SSH settings. */
    public static SshLogin defaults() {
        return new SshLogin();
    }

    /** Returns the effective settings of a host, if these are the cluster's. */
    SshLogin of(Host host, SshLogin pool) {
        return with(overriddenBy(pool), v -> v.port = v.port.filter(_ -> host.port() == 22))
                .overriddenBy(hosts().getOrDefault(host.name(), defaults()));
    }

    private SshLogin overriddenBy(SshLogin first) {
        return with(this, v -> {
            v.user = first.user().or(this::user);
            v.key = first.key().or(this::key);
            v.port = first.port().or(this::port);
            v.jump = first.jump().or(this::jump);
            v.knownHosts = first.knownHosts().or(this::knownHosts);
            v.address = first.address().or(this::address);
            v.hosts = Map.of();
        });
    }

    /** Sets the user on the hosts. One other than root becomes root by sudo. */
    public SshLogin user(String user) {
        return with(this, v -> v.user = Optional.of(Given.word("user", user)));
    }

    /** The user, if set. */
    public Optional<String> user() {
        return user;
    }

    /** Sets the file of a private key. */
    public SshLogin key(Path key) {
        return with(this, v -> v.key = Optional.of(absolute("key", key)));
    }

    /** The private key's file, if set. */
    public Optional<Path> key() {
        return key;
    }

    /** Sets the port to connect to. A host's own {@link Host#port()} overrides the port of its pool or cluster. */
    public SshLogin port(int port) {
        return with(this, v -> v.port = Optional.of(port));
    }

    /** The port, if set. */
    public Optional<Integer> port() {
        return port;
    }

    /** Sets the jump hosts as {@code ssh -J} takes them, such as {@code ops@203.0.113.5:2222}, or {@code none}. */
    public SshLogin jump(String jump) {
        return with(this, v -> v.jump = Optional.of(Given.word("jump", jump)));
    }

    /** The jump hosts, if set. */
    public Optional<String> jump() {
        return jump;
    }

    /** Sets the file with the hosts' keys, in place of OpenSSH's files. */
    public SshLogin knownHosts(Path knownHosts) {
        return with(this, v -> v.knownHosts = Optional.of(absolute("knownHosts", knownHosts)));
    }

    /** The file with the hosts' keys, if set. */
    public Optional<Path> knownHosts() {
        return knownHosts;
    }

    /** Sets the address or DNS name to connect to, if it is not the one in the cluster. Only for a host. */
    public SshLogin address(String address) {
        return with(this, v -> v.address = Optional.of(Given.word("address", address)));
    }

    /** The address to connect to, if set. */
    public Optional<String> address() {
        return address;
    }

    /** Sets a configuration of OpenSSH that gives what is set nowhere else. Only for the whole cluster. */
    public SshLogin config(Path config) {
        return with(this, v -> v.config = Optional.of(absolute("config", config)));
    }

    /** The configuration of OpenSSH, if set. */
    public Optional<Path> config() {
        return config;
    }

    /** Sets an inventory of Ansible that gives the users, keys, ports and addresses that are not set here. Only for the whole cluster. */
    public SshLogin inventory(Path inventory) {
        return with(this, v -> v.inventory = Optional.of(absolute("inventory", inventory)));
    }

    /** The inventory, if set. */
    public Optional<Path> inventory() {
        return inventory;
    }

    /** Changes the SSH settings of one host, also a leaving one, given by its name or address. Only for the whole cluster. */
    public SshLogin forHost(String host, UnaryOperator<SshLogin> change) {
        var word = Given.word("host", host);
        var login = changed("forHost", hosts.getOrDefault(word, defaults()), change);
        return with(this, v -> v.hosts = Given.plus(v.hosts, word, login));
    }

    /** Sets the SSH settings of these hosts, and keeps those of others. Only for the whole cluster. */
    public SshLogin hosts(Map<String, SshLogin> hosts) {
        var all = new TreeMap<>(this.hosts);
        all.putAll(Map.copyOf(hosts));
        return with(this, v -> v.hosts = Collections.unmodifiableMap(all));
    }

    /** Removes the SSH settings that {@link #forHost} has given to these hosts. */
    public SshLogin withoutHosts(Collection<String> hosts) {
        return with(this, v -> v.hosts = Given.minus(v.hosts, hosts));
    }

    /** The SSH settings of single hosts. A {@link Cluster} has them by the hosts' names. */
    public Map<String, SshLogin> hosts() {
        return hosts;
    }

    /** Whether nothing is set. */
    public boolean isEmpty() {
        return equals(defaults());
    }

    private static Path absolute(String name, Path file) {
        return Environment.expanded(Objects.requireNonNull(file, name)).toAbsolutePath();
    }

    @Override
    public String toString() {
        return "login" + user().map(" as "::concat).orElse("")
                + address().map(" at "::concat).orElse("");
    }
}
