package io.kha.ssh;

import io.kha.Host;
import io.kha.internal.util.Lists;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The login of each host as OpenSSH's configuration changes a common one. Hosts with the same jump hosts share them. Thread-safe. */
final class ConfiguredLogins {
    private final Settings common;
    private final List<ConfigLine> lines;
    private final Function<Settings, Ssh> transport;
    private final Map<List<String>, SharedConnection> jumps = new ConcurrentHashMap<>();

    ConfiguredLogins(Settings common, Function<Settings, Ssh> transport) {
        this.common = common;
        this.lines = common.config;
        this.transport = transport;
    }

    /** @throws IllegalArgumentException if kha cannot follow the configuration for this host */
    Settings of(Host host, Optional<String> dnsName) {
        var address = dnsName.orElse(host.address());
        var said =
                new HostConfig(lines, HostConfig.names(lines, host.name()) ? host.name() : address, common.user, null);
        return login(said, address).with(s -> said.jumps().ifPresent(way -> s.jump = jump(way, List.of())));
    }

    private Settings login(HostConfig said, String address) {
        var keys = said.keys();
        if (keys.isEmpty() && common.keys.isEmpty()) {
            keys = usualKeys();
        }
        // ssh passes over a key that is not there. For a key in an agent, the public half is enough.
        var usable = keys.stream()
                .filter(key -> Files.exists(key) || (common.agent != null && Files.exists(Path.of(key + ".pub"))))
                .map(LoginKey::in)
                .toList();
        return common.with(s -> {
            s.config = List.of();
            s.user = said.user();
            s.port = said.port().orElse(s.port);
            s.keys = Lists.concat(usable, s.keys);
            s.keyAlias = said.keyAlias().orElse(null);
            said.agent().ifPresent(socket -> s.agent = socket);
            said.knownHosts().ifPresent(files -> s.knownHosts = Lists.concat(files, Settings.MACHINES_KNOWN_HOSTS));
            said.hostName()
                    .filter(name -> !name.equals(address) && !s.addresses.containsKey(Address.canonical(address)))
                    .ifPresent(name ->
                            s.addresses = Settings.with(s.addresses, Address.canonical(address), Address.of(name, 0)));
        });
    }

    private static List<Path> usualKeys() {
        return Stream.of("id_rsa", "id_ecdsa", "id_ed25519")
                .map(name -> Settings.expand(Path.of("~/.ssh", name)))
                .toList();
    }

    /** The connection to the last host of a way. As in ssh, only the first host's own jump hosts count. */
    private @Nullable SharedConnection jump(List<String> way, List<String> behind) {
        if (way.isEmpty()) {
            return null;
        }
        var last = way.get(way.size() - 1);
        if (behind.contains(last)) {
            throw new IllegalArgumentException("the jump host " + last
                    + " is reached by way of itself; give it ProxyJump none, above the other lines");
        }
        int at = last.lastIndexOf('@');
        var address = Address.parse(last.substring(at + 1));
        var said = new HostConfig(lines, address.name(), common.user, at < 0 ? null : last.substring(0, at));
        var before =
                way.size() > 1 ? way.subList(0, way.size() - 1) : said.jumps().orElse(List.of());
        var login = login(said, address.name()).with(s -> {
            s.password = null; // that of the cluster's hosts is not for others
            s.port = address.port() == 0 ? said.port().orElse(22) : address.port();
            s.jump = jump(before, Lists.with(behind, last));
        });
        return jumps.computeIfAbsent(
                way, any -> new SharedConnection(Host.of(address.name(), address.name()), transport.apply(login)));
    }
}
