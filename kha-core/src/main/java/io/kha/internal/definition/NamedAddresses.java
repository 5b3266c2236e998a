package io.kha.internal.definition;

import io.kha.Host;
import io.kha.SshLogin;
import io.kha.internal.model.Draft;
import io.kha.internal.util.Ip;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The addresses and DNS names to which a valid definition can make this machine connect. */
public final class NamedAddresses {
    private final Map<String, String> keys = new LinkedHashMap<>();

    private NamedAddresses() {}

    /** Returns each of them, without its port, with the first key that names it. */
    public static Map<String, String> of(Draft draft) {
        var all = new NamedAddresses();
        all.hosts("masters", draft.masters(), draft);
        all.hosts("workers", draft.listedWorkers(), draft);
        var pools = draft.poolHosts();
        for (int i = 0; i < pools.size(); i++) {
            all.hosts("pools[" + i + "].hosts", pools.get(i), draft);
            all.login("pools[" + i + "].ssh", draft.pools().get(i).ssh());
        }
        all.hosts("etcd.members", draft.etcdMembers(), draft);
        all.hosts("leaving", draft.leaving(), draft);
        all.login("ssh", draft.ssh());
        // kha reaches it through a master, but the caller's client may go there directly.
        draft.effectiveEndpoint().filter(it -> !it.isLocal()).ifPresent(it -> all.add("endpoint", it.address()));
        draft.effectiveDownloads().ifPresent(downloads -> {
            downloads.mirror().ifPresent(url -> all.add("downloads.mirror", url));
            downloads.sites().forEach((site, url) -> all.add("downloads.sites." + site, url));
            downloads.proxy().ifPresent(proxy -> all.add("downloads.proxy", proxy.url()));
        });
        return all.keys;
    }

    private void hosts(String key, List<Host> hosts, Draft draft) {
        for (int i = 0; i < hosts.size(); i++) {
            var host = hosts.get(i);
            add(key + "[" + i + "]", host.address());
            login(key + "[" + i + "].ssh", draft.ssh().hosts().getOrDefault(host.name(), SshLogin.defaults()));
        }
    }

    private void login(String key, SshLogin login) {
        login.address().ifPresent(address -> add(key + ".address", address));
        login.jump().filter(way -> !way.equalsIgnoreCase("none")).stream()
                .flatMap(way -> Stream.of(way.split(",", -1)))
                .forEach(hop -> add(key + ".jump", hop.substring(hop.lastIndexOf('@') + 1)));
    }

    private void add(String key, String server) {
        keys.putIfAbsent(Ip.canonical(Ip.host(server).toLowerCase(Locale.ROOT)), key);
    }
}
