package io.kha.internal.model;

import io.kha.Addons;
import io.kha.Binaries;
import io.kha.CloudProvider;
import io.kha.Cni;
import io.kha.ContainerRuntime;
import io.kha.Dns;
import io.kha.Downloads;
import io.kha.DualStack;
import io.kha.Endpoint;
import io.kha.Etcd;
import io.kha.Hardening;
import io.kha.Host;
import io.kha.Images;
import io.kha.Kubeadm;
import io.kha.Maintenance;
import io.kha.OperatingSystem;
import io.kha.Pki;
import io.kha.Pool;
import io.kha.Programs;
import io.kha.ServiceProxy;
import io.kha.SshLogin;
import io.kha.Version;
import io.kha.internal.util.Ip;
import io.kha.internal.util.Lists;
import io.kha.transport.Engine;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A cluster's definition before validation: null where nothing was set. Immutable. */
public record Draft(
        String name,
        @Nullable String kubernetes,
        List<Host> masters,
        List<Host> listedWorkers,
        List<Pool> pools,
        boolean mastersRunPods,
        Etcd etcd,
        @Nullable Endpoint endpoint,
        @Nullable Cni network,
        String serviceSubnet,
        @Nullable DualStack dualStack,
        String dnsDomain,
        Dns dns,
        @Nullable ContainerRuntime runtime,
        ServiceProxy serviceProxy,
        @Nullable CloudProvider cloudProvider,
        Addons addons,
        Programs programs,
        @Nullable Downloads downloads,
        Images images,
        Kubeadm kubeadm,
        Pki pki,
        OperatingSystem system,
        List<Host> leaving,
        List<String> outForRepair,
        Maintenance maintenance,
        @Nullable Hardening hardening,
        @Nullable Binaries binaries,
        SshLogin ssh,
        @Nullable DownloadEnvironment downloadEnvironment,
        boolean forRenewal) {

    /** A definition with a name and defaults only. */
    public static Draft named(String name) {
        return new MutableDraft(name).draft();
    }

    /** Removes blanks around values, and writes the version, addresses, networks and DNS names in canonical form. */
    public Draft normalised() {
        return withHosts(host -> host);
    }

    /** The normalised definition with a change of each host, wherever it is named. */
    public Draft withHosts(UnaryOperator<Host> change) {
        var mode = binaries != null
                        && etcd.inContainer().isEmpty()
                        && etcd.existing().isEmpty()
                        && !etcd.isStacked()
                ? etcd.unit()
                : etcd;
        var next = new MutableDraft(this);
        next.name = name.strip();
        next.kubernetes = version().map(Version::toString).orElse(kubernetes);
        next.masters = normalised(masters, change);
        next.workers = normalised(listedWorkers, change);
        next.pools = pools.stream()
                .map(pool -> pool.hosts(normalised(pool.hosts(), change)))
                .toList();
        next.etcd = etcd.members().isEmpty() ? mode : mode.members(normalised(etcd.members(), change));
        next.serviceSubnet = Ip.canonicalNetwork(serviceSubnet.strip());
        next.dnsDomain = dnsDomain.strip().toLowerCase(Locale.ROOT);
        next.leaving = normalised(leaving, change);
        next.outForRepair = outForRepair.isEmpty() ? outForRepair : repairsByName();
        next.ssh = ssh.hosts().isEmpty() ? ssh : loginsByName();
        return next.draft();
    }

    /** Names stay when DNS names are resolved. A second, different login of a host keeps its word, for the checks to find. */
    private SshLogin loginsByName() {
        var known = among(normalised(Lists.concat(hosts(), leaving), host -> host));
        var logins = new LinkedHashMap<>(ssh.hosts());
        ssh.hosts().forEach((word, login) -> {
            var name = known.apply(Host.of(Ip.canonical(word))).name();
            if (logins.getOrDefault(name, login).equals(login)) {
                logins.remove(word);
                logins.put(name, login);
            }
        });
        logins.values().removeIf(SshLogin::isEmpty);
        return ssh.withoutHosts(ssh.hosts().keySet()).hosts(logins);
    }

    /** The definition as it is the same for everybody, however they reach its hosts. */
    public Draft withoutLogins() {
        var next = new MutableDraft(this);
        next.ssh = SshLogin.defaults();
        next.pools = pools.stream().map(pool -> pool.ssh(_ -> next.ssh)).toList();
        return next.draft();
    }

    /** Names stay when DNS names are resolved. A word of no host stays too, for the checks to find. */
    private List<String> repairsByName() {
        var known = new HostWords(normalised(hosts(), host -> host));
        return outForRepair.stream()
                .map(word -> known.first(word).map(Host::name).orElse(word))
                .distinct()
                .toList();
    }

    private static List<Host> normalised(List<Host> hosts, UnaryOperator<Host> change) {
        return hosts.stream()
                .map(change)
                .map(h -> {
                    var address = Ip.canonical(h.address());
                    return address.equals(h.address()) ? h : new Host(h.name(), address, h.port());
                })
                .toList();
    }

    /** The Kubernetes version, when it can be read. */
    public Optional<Version> version() {
        if (kubernetes == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(Version.parse(kubernetes.strip()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The container runtime that was set, else the version's default. */
    public Optional<ContainerRuntime> effectiveRuntime() {
        return runtime != null
                ? Optional.of(runtime)
                : version().map(it -> it.atLeast(1, 24) ? ContainerRuntime.containerd() : ContainerRuntime.docker());
    }

    /** Whether the runtime is known, and is this one. */
    public boolean uses(Engine engine) {
        return effectiveRuntime().filter(given -> given.engine() == engine).isPresent();
    }

    /** Whether these are the programs of a definition that names no source of Kubernetes. */
    public static boolean namesNoSource(Programs programs) {
        return programs.equals(Programs.apt());
    }

    /** The settings of downloads: those that were set, else the defaults if no source of Kubernetes is named. */
    public Optional<Downloads> effectiveDownloads() {
        return downloads == null && namesNoSource(programs)
                ? Optional.of(Downloads.defaults())
                : Optional.ofNullable(downloads);
    }

    /** The endpoint that was set, else a single master's own address. */
    public Optional<Endpoint> effectiveEndpoint() {
        if (endpoint != null) {
            return Optional.of(endpoint);
        }
        return masters.size() == 1
                ? Optional.of(Endpoint.existing(masters.getFirst().address(), kubeadm.bindPort()))
                : Optional.empty();
    }

    /** All workers: the listed ones, then those that only a pool has. */
    public List<Host> workers() {
        if (pools.isEmpty()) {
            return listedWorkers;
        }
        var further = new LinkedHashSet<Host>();
        poolHosts().forEach(further::addAll);
        masters.forEach(further::remove);
        listedWorkers.forEach(further::remove);
        return Lists.concat(listedWorkers, further);
    }

    /** The hosts that each pool names. One given by a word alone is the master or listed worker with that address or name. */
    public List<List<Host>> poolHosts() {
        var known = among(Lists.concat(masters, listedWorkers));
        return pools.stream()
                .map(pool -> pool.hosts().stream().map(known).toList())
                .toList();
    }

    /** Replaces a host that is given by a word alone with the one of these that has this address or name. */
    private static UnaryOperator<Host> among(List<Host> hosts) {
        Map<String, Host> known = new LinkedHashMap<>();
        hosts.forEach(host -> known.putIfAbsent(host.address(), host));
        hosts.forEach(host -> known.putIfAbsent(host.name(), host));
        return host -> {
            var meant = known.getOrDefault(host.address(), host);
            return meant.equals(host) || host.equals(Host.of(host.address())) ? meant : host;
        };
    }

    /** The pool of each host that is in one. */
    public Map<Host, Pool> poolsByHost() {
        var all = new LinkedHashMap<Host, Pool>();
        var hosts = poolHosts();
        for (int i = 0; i < pools.size(); i++) {
            for (var host : hosts.get(i)) {
                all.putIfAbsent(host, pools.get(i));
            }
        }
        pools.stream().filter(Pool::isMasters).forEach(pool -> masters.forEach(host -> all.putIfAbsent(host, pool)));
        return all;
    }

    /** etcd's members; the masters by default. One given by a word alone is the master or worker with that address or name. */
    public List<Host> etcdMembers() {
        if (etcd.members().isEmpty()) {
            return etcd.existing().isPresent() ? List.of() : masters;
        }
        return etcd.members().stream()
                .map(among(Lists.concat(masters, workers())))
                .toList();
    }

    /** Every host once: masters, etcd members, workers. */
    public List<Host> hosts() {
        var all = new LinkedHashSet<>(masters);
        all.addAll(etcdMembers());
        all.addAll(workers());
        return List.copyOf(all);
    }

    /** The tenth address of the services' network, which kubeadm gives to the cluster's DNS. */
    public String clusterDns() {
        return Ip.network(serviceSubnet)
                .orElseThrow()
                .getLower()
                .withoutPrefixLength()
                .increment(10)
                .toCanonicalString();
    }
}
