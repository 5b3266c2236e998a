package io.kha.ssh;

import io.kha.Host;
import io.kha.Secret;
import io.kha.Wording;
import io.kha.internal.shell.Elevation;
import io.kha.internal.util.Copyable;
import io.kha.internal.util.Home;
import io.kha.internal.util.Lists;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All that can be set of {@link Ssh}. Changed only while {@link #with} makes it. */
final class Settings extends Copyable<Settings> {
    private static final int USUAL_PORT = 22;

    static final List<Path> MACHINES_KNOWN_HOSTS =
            List.of(Path.of("/etc/ssh/ssh_known_hosts"), Path.of("/etc/ssh/ssh_known_hosts2"));

    String user; // empty if the system's ssh chooses
    boolean userOverConfig;
    boolean userGiven; // and so goes before a definition's
    boolean knownHostsOverConfig;
    boolean knownHostsGiven;
    boolean configGiven;
    boolean inventoryGiven;
    boolean jumpOverConfig;
    int port = USUAL_PORT;
    Optional<Integer> definedPort = Optional.empty();
    Optional<String> unusedLine = Optional.empty(); // of the configuration, which looks as if it were for this host
    List<LoginKey> keys = List.of();
    boolean usualKeys;

    @Nullable
    Path agent;

    @Nullable
    Secret passphrase;

    @Nullable
    Secret password;

    Elevation elevation = Elevation.SUDO;
    List<Path> knownHosts = Lists.concat(
            List.of(Home.expanded(Path.of("~/.ssh/known_hosts")), Home.expanded(Path.of("~/.ssh/known_hosts2"))),
            MACHINES_KNOWN_HOSTS);

    @Nullable
    String keyAlias; // the name by which the host's key is known, whatever its address and port

    List<ConfigLine> config = List.of();
    Pins pins = Pins.NONE;
    boolean unknownAccepted;
    Map<String, Address> addresses = Map.of(); // to dial, by those that hosts have

    @Nullable
    SharedConnection jump;

    Map<String, Ssh> hosts = Map.of(); // by name, DNS name or address
    Map<String, Ssh> pools = Map.of();
    Duration connectTimeout = Duration.ofSeconds(10);
    boolean patienceGiven; // a timeout or a number of attempts, which no call cuts short
    boolean handover = true;
    Wording wording = Wording.JAVA;
    int connectAttempts = 3;
    Duration keepAlive = Duration.ofSeconds(5);

    @Nullable
    SystemSsh system;

    // for the system's ssh, in place of config and jump
    Optional<Path> configFile = Optional.empty();
    List<ConfigLine> hostLines = List.of();
    Optional<String> definedJump = Optional.empty();

    Settings(String user) {
        this.user = user;
    }

    /**
     * A host as it is reached.
     *
     * @param dialled where it is dialled, and how messages name it
     * @param known by what its key is looked up
     */
    record Reached(Host dialled, Host known) {}

    /** A host that was defined by a DNS name must have that name's key, so that a wrong record cannot lead to another known host. */
    Reached reached(Host host, Optional<String> dnsName) {
        int own = definedPort.orElse(host.port() == USUAL_PORT ? port : host.port());
        var other = otherAddress(host, dnsName).orElse(null);
        var dialled = other == null
                ? host.port(own)
                : new Host(host.name(), other.name(), other.port() == 0 ? own : other.port());
        if (keyAlias != null) {
            return new Reached(dialled, Host.of(host.name(), keyAlias));
        }
        return new Reached(
                dialled, other == null ? new Host(host.name(), dnsName.orElse(host.address()), own) : dialled);
    }

    /** Where a host is dialled, if not at its own address. */
    Optional<Address> otherAddress(Host host, Optional<String> dnsName) {
        return dnsName.map(addresses::get)
                .or(() -> Optional.ofNullable(addresses.get(Address.canonical(host.address()))));
    }

    /** The login that was set for this very host. */
    Optional<Ssh> loginOf(Host host, Optional<String> dnsName) {
        return Stream.of(host.name(), dnsName.orElse(host.address()), host.address())
                .flatMap(key -> Stream.ofNullable(hosts.get(Address.canonical(key))))
                .findFirst();
    }

    /** A copy of a map with one more entry. */
    static <T> Map<String, T> with(Map<String, T> map, String key, T value) {
        var all = new HashMap<>(map);
        all.put(key, value);
        return Map.copyOf(all);
    }

    static Path usersConfig() {
        return Home.expanded(Path.of("~/.ssh/config"));
    }

    /** How scripts become root. Root itself does without sudo's wrapper, which costs a round trip. Only ssh knows whom it logs in as. */
    Elevation elevation() {
        return system == null && user.equals("root") ? Elevation.NONE : elevation;
    }
}
