package io.kha.ssh;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.util.Lists;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The login of each host as OpenSSH's configuration changes a common one. Hosts with the same jump hosts share them. Thread-safe. */
final class ConfiguredLogins {
    private static final int MOST_JUMPS = 32;

    private final Settings common;
    private final List<ConfigLine> lines;
    private final Function<Settings, Ssh> transport;
    private final Map<List<String>, SharedConnection> jumps = new ConcurrentHashMap<>();
    private final Map<WeakReference<Cluster>, DefinedLogins> defined = new HashMap<>();

    ConfiguredLogins(Settings common, Function<Settings, Ssh> transport) {
        this.common = common;
        this.lines = common.config;
        this.transport = transport;
    }

    /**
     * @param own the common login, or one that an inventory made of it
     * @throws IllegalArgumentException if kha cannot follow the configuration for this host
     */
    Settings of(Settings own, Host host, Optional<String> dnsName) {
        var address = dnsName.orElse(host.address());
        var other = own.otherAddress(host, dnsName);
        boolean byName = HostConfig.names(lines, host.name());
        var alias = byName ? host.name() : other.map(Address::name).orElse(address);
        var said = new HostConfig(lines, alias, own.user, own.userOverConfig ? own.user : null, own.wording);
        var login = byName && other.isPresent()
                ? own
                : dialled(own, said, address, other.map(Address::port).orElse(0));
        return login(login, said).with(s -> {
            if (!own.jumpOverConfig) {
                said.jumps().ifPresent(way -> s.jump = jump(way, List.of()));
            }
            s.unusedLine = unusedLine(lines, host, alias);
        });
    }

    static Optional<String> unusedLine(List<ConfigLine> lines, Host host, String alias) {
        return HostConfig.onlyFor(lines, host.name(), alias)
                .map(
                        line -> line.place()
                                + " does not apply: kha matches a pattern with a host's address, not with its node's name, so add the addresses or the whole names to this line");
    }

    /** The logins of a definition. Its files are read once for each such object, so a definition that is read again sees their changes. */
    synchronized DefinedLogins in(Cluster cluster) {
        defined.keySet().removeIf(key -> key.refersTo(null));
        var key =
                defined.keySet().stream().filter(each -> each.refersTo(cluster)).findFirst();
        return defined.computeIfAbsent(
                key.orElseGet(() -> new WeakReference<>(cluster)),
                _ -> new DefinedLogins(cluster.ssh(), common, transport));
    }

    /** Sends a login to the {@code HostName}, if there is one. */
    private static Settings dialled(Settings login, HostConfig said, String address, int port) {
        return login.with(s -> said.hostName()
                .ifPresent(name ->
                        s.addresses = Settings.with(s.addresses, Address.canonical(address), Address.of(name, port))));
    }

    private static Settings login(Settings login, HostConfig said) {
        return login.with(s -> {
            s.config = List.of();
            s.user = said.user();
            s.port = said.port().orElse(s.port);
            s.keys = Lists.concat(said.keys().stream().map(LoginKey::ifUsable).toList(), s.keys);
            s.keyAlias = said.keyAlias().orElse(null);
            s.agent = said.forbidsAgent() ? null : said.agent().orElse(s.agent);
            if (!s.knownHostsOverConfig) {
                said.knownHosts().ifPresent(files -> s.knownHosts = Lists.concat(files, Settings.MACHINES_KNOWN_HOSTS));
            }
        });
    }

    /** The connection to the last host of a way. As in ssh, only the first host's own jump hosts count, and the local user is the default. */
    @Nullable
    SharedConnection jump(List<String> way, List<String> behind) {
        if (way.isEmpty()) {
            return null;
        }
        var last = way.getLast();
        if (behind.contains(last) || behind.size() > MOST_JUMPS) {
            throw new IllegalArgumentException("the jump host " + last
                    + " is reached by way of itself; give it ProxyJump none, above the other lines");
        }
        int at = last.lastIndexOf('@');
        var address = Address.parse(last.substring(at + 1));
        var said = new HostConfig(
                lines,
                address.name(),
                System.getProperty("user.name"),
                at < 0 ? null : last.substring(0, at),
                common.wording);
        var before =
                way.size() > 1 ? way.subList(0, way.size() - 1) : said.jumps().orElse(List.of());
        var own = common.addresses.containsKey(address.name()) ? common : dialled(common, said, address.name(), 0);
        var login = login(own, said).with(s -> {
            if (s.knownHostsOverConfig) { // ssh does not pass such an option on to a jump host
                said.knownHosts()
                        .ifPresent(files -> s.knownHosts =
                                Lists.concat(s.knownHosts, Lists.concat(files, Settings.MACHINES_KNOWN_HOSTS)));
            }
            s.password = null; // that of the cluster's hosts is not for others
            s.port = address.port() == 0 ? said.port().orElse(22) : address.port();
            s.jump = jump(before, Lists.with(behind, last));
        });
        return jumps.computeIfAbsent(
                way, _ -> new SharedConnection(Host.of(address.name(), address.name()), transport.apply(login)));
    }
}
