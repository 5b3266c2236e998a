package io.kha.internal.adoption;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.Diagnostic;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.ExistingEtcd;
import io.kha.Host;
import io.kha.Kubeadm.Component;
import io.kha.Secret;
import io.kha.internal.nodes.Runtimes;
import io.kha.internal.render.BridgeCni;
import io.kha.internal.render.EncryptionConfig;
import io.kha.internal.render.EtcdArguments;
import io.kha.internal.render.EtcdUnit;
import io.kha.internal.render.HostsFile;
import io.kha.internal.render.Keepalived;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Matches;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads back what only kha makes, for a cluster of an earlier release, which has no history: its etcd, VIP, bridge and keys for Secrets. */
public final class FoundOwn {
    private static final Read.File HOSTS = Read.text("/etc/hosts");
    private static final Read.File KEYS = Read.secret(EncryptionConfig.PATH);

    public static final List<Read<?>> READS =
            List.of(HOSTS, KEYS, Read.text(Keepalived.CONFIG), Read.text(Keepalived.CHECK), Read.text(BridgeCni.PATH));

    public static final Read.File UNIT = Read.text(EtcdUnit.PATH);

    private static final Pattern FLAG = Pattern.compile("(?m)^ +\"?--([\\w-]+)=(.*?)\"?(?: \\\\)?$");

    private FoundOwn() {}

    public static Cluster added(Cluster found, Seen master) {
        var bridge = master.text(BridgeCni.PATH);
        var network = Cni.bridge(found.network().podSubnet());
        var sized = network.nodePrefix() == found.network().nodePrefix()
                ? network
                : network.nodePrefix(found.network().nodePrefix());
        return found.with(c -> {
            if (!bridge.isEmpty()) {
                c.network(
                        number("\"mtu\" ?: (\\d{1,5})", bridge).map(sized::mtu).orElse(sized));
            }
            vip(found, master).ifPresent(c::endpoint);
        });
    }

    /** Turns the flag that names kha's encryption file into settings, so that new masters get that file. */
    public static Cluster withEncryption(Cluster found, Seen master, Consumer<Diagnostic> warnings) {
        var flags = found.kubeadm().extraArgs(Component.APISERVER);
        var file = Optional.ofNullable(master.get(KEYS).secret()).orElse(Secret.of(""));
        var keys = all("name: key-\\w+, secret: \"([^\"]+)", file.revealText());
        var names = EncryptionConfig.names(file);
        if (names.isEmpty() || !EncryptionConfig.PATH.equals(flags.get(EncryptionConfig.FLAG))) {
            return found;
        }
        var kubeadm = found.kubeadm().withoutExtraArgs(Component.APISERVER, List.of(EncryptionConfig.FLAG));
        if (keys.isEmpty()) {
            return found.with(
                    c -> c.kubeadm(_ -> kubeadm.encryptSecrets(names.getFirst().equals(EncryptionConfig.OWN))));
        }
        warnings.accept(Diagnostic.warning(
                master.host().name(),
                "the definition refers to the cluster's encryption keys as secrets",
                "keep their copies beside the definition out of version control"));
        return found.with(c -> c.kubeadm(
                _ -> kubeadm.encryptionKeys(keys.stream().map(Secret::of).toArray(Secret[]::new))));
    }

    private static Optional<Endpoint> vip(Cluster found, Seen master) {
        var config = master.text(Keepalived.CONFIG);
        return all("virtual_ipaddress \\{\\s*(\\S+)", config).stream()
                .limit(1)
                .map(address -> Endpoint.vip(address).port(found.endpoint().port()))
                .filter(vip -> vip.address().equals(found.endpoint().address()))
                .map(vip -> number("virtual_router_id (\\d{1,3})", config)
                        .filter(id -> id != vip.routerId())
                        .map(vip::routerId)
                        .orElse(vip))
                .<Endpoint>map(vip -> number("127.0.0.1/(\\d{1,5})", master.text(Keepalived.CHECK))
                        .map(vip::healthPort)
                        .orElse(vip))
                .findFirst();
    }

    /** The members of an etcd that kubeadm does not run, if all of them are hosts that kha keeps; else none. */
    public static List<Host> members(Cluster found, Seen master) {
        var members = new ArrayList<Host>();
        var urls = urls(found);
        var known = HostsFile.byName(master.text(HOSTS.path()));
        for (var url : urls) {
            known.entrySet().stream()
                    .filter(host -> Ip.bracketed(host.getValue()).equals(url.getHost()))
                    .findFirst()
                    .ifPresent(host -> members.add(Host.of(host.getKey(), host.getValue())
                            .port(master.host().port())));
        }
        return members.size() == urls.size() ? members : List.of();
    }

    private static List<URI> urls(Cluster found) {
        return found.etcd().existing().map(ExistingEtcd::endpoints).orElse(List.of()).stream()
                .map(URI::create)
                .toList();
    }

    /** With kha's own etcd, by the unit of a member. A member without one runs in a container. */
    public static Cluster withEtcd(Cluster found, List<Host> members, String unit) {
        var flags = new TreeMap<String, String>();
        FLAG.matcher(unit).results().forEach(flag -> flags.put(flag.group(1), flag.group(2)));
        var plain = Etcd.external();
        var etcd = (members.equals(found.masters()) ? plain : plain.members(members))
                .clientPort(urls(found).getFirst().getPort())
                .peerPort(number(":(\\d{1,5})$", flags.getOrDefault("listen-peer-urls", ""))
                        .orElse(plain.peerPort()))
                .dataDir(flags.getOrDefault("data-dir", plain.dataDir()));
        var own = found.with(c -> {
            c.etcd(unit.isEmpty() || !Runtimes.runs(found.runtime(), plain) ? etcd : etcd.unit());
            if (unit.contains("ExecStart=/usr/local/bin/")) { // which kha has sent
                c.downloads(downloads -> downloads);
            }
        });
        EtcdArguments.of(own, members.getFirst(), members, true)
                .lasting()
                .forEach(flag -> flags.remove(flag.substring(2, flag.indexOf('='))));
        return own.with(c -> c.etcd(own.etcd().extraArgs(flags)));
    }

    private static List<String> all(String pattern, String text) {
        return Matches.of(Pattern.compile(pattern), text).toList();
    }

    private static Optional<Integer> number(String pattern, String text) {
        return all(pattern, text).stream().findFirst().map(Integer::valueOf);
    }
}
