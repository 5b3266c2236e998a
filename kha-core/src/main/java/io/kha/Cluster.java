package io.kha;

import io.kha.internal.definition.Sources;
import io.kha.internal.model.BuiltWith;
import io.kha.internal.model.DownloadEnvironment;
import io.kha.internal.model.Draft;
import io.kha.internal.model.HostMoves;
import io.kha.internal.model.MutableDraft;
import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Given;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a cluster: its hosts, versions, addresses and networks. Always valid: building one throws an
 * {@link InvalidClusterException} with all problems at once. Immutable and thread-safe. Clusters are equal if their definitions are.
 */
public final class Cluster implements JsonDocument {
    final Draft draft;
    final Sources sources;
    private final Derived derived;
    private final List<Diagnostic> warnings;
    private final Map<String, String> dnsNames; // by address
    private final Wording wording;

    /** The warnings of calls that have replaced a list or a section of the builder; see {@link LostSettings}. */
    final List<Diagnostic> replacing;

    private final @Nullable BuiltWith builtWith; // null for a definition alone
    private int hash; // kept, because steps look their caches up by the definition
    final Function<BuiltWith, Cluster> asBuilt = built -> new Cluster(this, built, Cluster.this.replacing);

    Cluster(Draft draft, List<Diagnostic> warnings, Map<String, String> dnsNames, Wording wording, Sources sources) {
        this.builtWith = null;
        this.replacing = List.of();
        this.sources = sources.adding(draft.system().origins());
        this.wording = wording;
        this.dnsNames = Map.copyOf(dnsNames);
        this.draft = draft;
        this.derived = new Derived(draft);
        this.warnings = Diagnostics.all(ErrorCode.INVALID_DEFINITION, warnings);
    }

    private Cluster(Cluster definition, @Nullable BuiltWith builtWith, List<Diagnostic> replacing) {
        this.replacing = replacing;
        this.builtWith = builtWith;
        this.sources = definition.sources;
        this.wording = definition.wording;
        this.dnsNames = definition.dnsNames;
        this.draft = definition.draft;
        this.derived = definition.derived;
        this.warnings = definition.warnings;
    }

    /**
     * Creates a cluster.
     *
     * @param name the name of the cluster, an RFC 1123 label
     * @param settings sets the properties of the cluster
     * @throws InvalidClusterException if the definition has errors; the exception lists all of them
     */
    public static Cluster of(String name, Consumer<? super Builder> settings) {
        return Given.changed(builder(name), settings).build();
    }

    /** Returns a builder for a cluster of this name, an RFC 1123 label. */
    public static Builder builder(String name) {
        return new Builder(Draft.named(Objects.requireNonNull(name, "name")));
    }

    /**
     * Returns a copy of this cluster with changes.
     *
     * @param settings sets the properties to change
     * @throws InvalidClusterException if the new definition has errors; the exception lists all of them
     */
    @CheckReturnValue
    public Cluster with(Consumer<? super Builder> settings) {
        var built = Given.changed(new Builder(draft), settings).build(wording);
        // The copy still knows the names of its secrets, whether its definition was trusted, and what it was built
        // with.
        var copy = new Cluster(built.draft, built.warnings, Map.of(), wording, sources.afterChange());
        return new Cluster(copy, builtWith, List.of()).replacing(Lists.concat(replacing, built.replacing));
    }

    private Cluster replacing(Collection<Diagnostic> calls) {
        return calls.isEmpty()
                ? this
                : new Cluster(this, builtWith, calls.stream().distinct().toList());
    }

    /** The name of the cluster. */
    public String name() {
        return draft.name();
    }

    /** The version of Kubernetes. */
    public Version kubernetes() {
        return derived.version;
    }

    /** The hosts of the control plane, in the order given. */
    public List<Host> masters() {
        return draft.masters();
    }

    /** The hosts that only run pods, in the order given. Those that only a pool names come last. */
    public List<Host> workers() {
        return derived.workers;
    }

    /** The pools of nodes, in the order given. */
    public List<Pool> pools() {
        return draft.pools();
    }

    /** The settings of a host's node: the cluster's, with those of the host's pool on top. */
    public NodeSettings node(Host host) {
        return derived.nodes.apply(Objects.requireNonNull(host, "host"));
    }

    /** Whether a host is a worker that keeps its version, by {@link Pool#holdVersion(boolean)} or {@link Maintenance#holdWorkers(boolean)}. */
    public boolean holdsVersion(Host host) {
        return derived.held.contains(host);
    }

    /** Whether the masters take ordinary pods. The default is false. */
    public boolean mastersRunPods() {
        return draft.mastersRunPods();
    }

    /** The hosts that run etcd members. The default is the masters; none for an {@linkplain Etcd#existing() existing etcd}. */
    public List<Host> etcdMembers() {
        return derived.etcdMembers;
    }

    /** Every host once: masters, then other etcd members, then workers. */
    public List<Host> hosts() {
        return derived.hosts;
    }

    /**
     * Returns the host with a name, or else with that address.
     *
     * @throws NoSuchElementException if the cluster has no such host; the message lists all hosts
     */
    public Host host(String name) {
        return derived.host(name, name());
    }

    /** The DNS name that a host's address was looked up by. Only the clusters that plans, steps and transports get have been looked up. */
    public Optional<String> dnsName(Host host) {
        return Optional.ofNullable(dnsNames.get(host.address()));
    }

    /** The settings of etcd. */
    public Etcd etcd() {
        return draft.etcd();
    }

    /** The address of the Kubernetes API. The default for a single master is its own address. */
    public Endpoint endpoint() {
        return draft.effectiveEndpoint().orElseThrow();
    }

    /** The pod network. */
    public Cni network() {
        return Objects.requireNonNull(draft.network());
    }

    /** The network of the services in CIDR form. The default is {@code 10.96.0.0/12}. */
    public String serviceSubnet() {
        return draft.serviceSubnet();
    }

    /** The second family of addresses; empty if the cluster has only IPv4, or only IPv6. */
    public Optional<DualStack> dualStack() {
        return Optional.ofNullable(draft.dualStack());
    }

    /** The DNS domain of the services. The default is {@code cluster.local}. */
    public String dnsDomain() {
        return draft.dnsDomain();
    }

    /** The settings of the cluster's DNS. */
    public Dns dns() {
        return draft.dns();
    }

    /** The address of the cluster's DNS service: the tenth address in {@link #serviceSubnet()}. */
    public String clusterDns() {
        return draft.clusterDns();
    }

    /** The container runtime. The default is Docker before Kubernetes 1.24, and containerd from 1.24 on. */
    public ContainerRuntime runtime() {
        return derived.runtime;
    }

    /** The source of the Kubernetes binaries. The default is {@link Programs#apt()} without settings, with which kha downloads them. */
    public Programs programs() {
        return draft.programs();
    }

    /** How kha downloads binaries; empty if the definition names a source of Kubernetes and says nothing of downloads. */
    public Optional<Downloads> downloads() {
        return draft.effectiveDownloads();
    }

    /** The source of the container images. The default is {@link Images#pulled()}. */
    public Images images() {
        return draft.images();
    }

    /** The settings of the Kubernetes components, with those that {@link #hardening()} adds. */
    public Kubeadm kubeadm() {
        return derived.kubeadm;
    }

    /** The CAs and the validity of certificates. */
    public Pki pki() {
        return draft.pki();
    }

    /** What is done with the hosts' operating system. */
    public OperatingSystem system() {
        return draft.system();
    }

    /** The hosts that are taken out of the cluster. They are not among {@link #hosts()}. */
    public List<Host> leaving() {
        return derived.leaving;
    }

    /** Those of the {@link #hosts()} that are out for repair. */
    public List<Host> outForRepair() {
        return derived.outForRepair;
    }

    /** How nodes are taken out of service. */
    public Maintenance maintenance() {
        return draft.maintenance();
    }

    /** The settings of a cluster without kubeadm; empty if kubeadm makes the cluster. */
    public Optional<Binaries> binaries() {
        return Optional.ofNullable(draft.binaries());
    }

    /** What leads the addresses of Services to their pods. The default is {@link ServiceProxy#kubeProxy()}. */
    public ServiceProxy serviceProxy() {
        return draft.serviceProxy();
    }

    /** The cloud whose controller initializes the nodes; empty if there is none. */
    public Optional<CloudProvider> cloudProvider() {
        return Optional.ofNullable(draft.cloudProvider());
    }

    /** The charts and manifests that run in the cluster. The default is {@link Addons#none()}. */
    public Addons addons() {
        return draft.addons();
    }

    /** How the cluster is hardened; empty if it is not. */
    public Optional<Hardening> hardening() {
        return Optional.ofNullable(draft.hardening());
    }

    /** How the hosts are reached. {@link #ssh(Host)} tells it for one host. */
    public SshLogin ssh() {
        return draft.ssh();
    }

    /** Returns the effective SSH settings of a host: each setting is the host's own, or else its pool's, or else the cluster's. */
    public SshLogin ssh(Host host) {
        return ssh().of(host, node(host).pool().map(Pool::ssh).orElse(SshLogin.defaults()));
    }

    /** Doubtful settings, each with its remedy. */
    public List<Diagnostic> warnings() {
        return warnings;
    }

    /** Returns how all messages about this cluster name calls and settings. It is no part of the definition, nor of {@link #equals}. */
    public Wording wording() {
        return wording;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Cluster c && draft.equals(c.draft);
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = draft.hashCode();
        }
        return hash;
    }

    @Override
    public String toString() {
        return Derived.summary(this);
    }

    /**
     * Builds a {@link Cluster}. A setter replaces the earlier value, and one that takes a function changes it. A plan warns if a list, such as
     * that of the workers, has both lost entries and got new ones in one call. Not thread-safe.
     *
     * <p>Methods such as {@link #retire} change single hosts and keep all others. They find a host by its name or address, also in pools. For
     * an unknown host or pool they throw an {@link IllegalArgumentException} that lists the known ones, and change nothing.
     */
    public static final class Builder {
        final MutableDraft values;
        private final String name;
        private final List<Diagnostic> replacing = new ArrayList<>();

        private Builder(Draft draft) {
            values = new MutableDraft(draft);
            name = draft.name();
        }

        private Builder set(Consumer<MutableDraft> change) {
            return Given.changed(this, builder -> change.accept(builder.values));
        }

        /** Sets a list, and records a program's call that replaces its entries. */
        private Builder set(Function<MutableDraft, List<?>> list, Consumer<MutableDraft> change) {
            var before = list.apply(values);
            change.accept(values);
            if (SetterCalls.replaces(before, list.apply(values))) {
                SetterCalls.running(Builder.class)
                        .ifPresent(call -> replacing.add(LostSettings.replacedList(name, call)));
            }
            return this;
        }

        /** Sets a whole section, which a program could also have changed with a function. */
        private Builder section(Function<MutableDraft, Setting> section, Consumer<MutableDraft> change) {
            var before = section.apply(values);
            change.accept(values);
            var defaults = section.apply(new MutableDraft(Draft.named(name)));
            if (LostSettings.loses(defaults, before, section.apply(values))) {
                SetterCalls.running(Builder.class)
                        .ifPresent(call -> replacing.add(LostSettings.replacedSection(name, call)));
            }
            return this;
        }

        /** Sets the Kubernetes version, such as {@code 1.37.4}. Required. */
        public Builder kubernetes(String version) {
            return set(v -> v.kubernetes = Objects.requireNonNull(version, "kubernetes"));
        }

        /** Sets the hosts of the control plane by their addresses or DNS names, after which they are named. At least one is required. */
        public Builder masters(String... addresses) {
            return masters(Hosts.of(Objects.requireNonNull(addresses, "masters")));
        }

        /** Sets the hosts of the control plane. At least one is required. */
        public Builder masters(Host... hosts) {
            return masters(Arrays.asList(Objects.requireNonNull(hosts, "masters")));
        }

        /** Sets the hosts of the control plane. At least one is required. */
        public Builder masters(Collection<Host> hosts) {
            return set(v -> v.masters, v -> v.masters = Given.list("masters", hosts));
        }

        /** Sets the hosts that only run pods, by their addresses or DNS names, after which they are named. */
        public Builder workers(String... addresses) {
            return workers(Hosts.of(Objects.requireNonNull(addresses, "workers")));
        }

        /** Sets the hosts that only run pods. */
        public Builder workers(Host... hosts) {
            return workers(Arrays.asList(Objects.requireNonNull(hosts, "workers")));
        }

        /** Sets the hosts that only run pods. To keep the present ones, use {@link #addWorkers(Collection)}. */
        public Builder workers(Collection<Host> hosts) {
            return set(v -> v.workers, v -> v.workers = Given.list("workers", hosts));
        }

        /** Sets the pools: nodes with labels, taints and kubelet settings of their own. */
        public Builder pools(Pool... pools) {
            return pools(Arrays.asList(Objects.requireNonNull(pools, "pools")));
        }

        /** Sets the pools: nodes with labels, taints and kubelet settings of their own. */
        public Builder pools(Collection<Pool> pools) {
            return set(v -> v.pools, v -> v.pools = Given.list("pools", pools));
        }

        /** Lets the masters take ordinary pods and the traffic of load balancers. If it is switched off again, their pods run on, and no new ones come. */
        public Builder mastersRunPods(boolean run) {
            return set(v -> v.mastersRunPods = run);
        }

        /**
         * Sets the hosts that an apply takes out of the cluster and resets, by their names or addresses. Dead hosts need not answer. A host
         * that is given by its name is {@linkplain #retire retired} from the other lists. {@code retire} also keeps those that are leaving already.
         */
        public Builder leaving(String... addresses) {
            return set(v -> v.leaving, v -> v.leaveByWords(Hosts.of(Objects.requireNonNull(addresses, "leaving"))));
        }

        /** The same for hosts that are in no other list. */
        public Builder leaving(Collection<Host> hosts) {
            return set(v -> v.leaving, v -> v.leaving = Given.list("leaving", hosts));
        }

        /**
         * Sets the hosts that are out for repair, by their names or addresses. They stay among the masters or workers. An apply drains
         * them, and kha does not connect to them. A host that is no longer named here is brought up to date, and then uncordoned.
         */
        public Builder outForRepair(String... hosts) {
            return set(
                    v -> v.outForRepair,
                    v -> v.outForRepair = Given.names("outForRepair", Given.list("outForRepair", hosts)));
        }

        /** Adds masters by their addresses or DNS names, after which they are named. */
        public Builder addMasters(String... addresses) {
            return addMasters(Hosts.of(addresses));
        }

        /** Adds masters. */
        public Builder addMasters(Host... hosts) {
            return addMasters(Given.list("masters", hosts));
        }

        /** Adds masters. */
        public Builder addMasters(Collection<Host> hosts) {
            return set(v -> v.masters = Lists.concat(v.masters, Given.list("masters", hosts)));
        }

        /** Adds workers by their addresses or DNS names, after which they are named. */
        public Builder addWorkers(String... addresses) {
            return addWorkers(Hosts.of(addresses));
        }

        /** Adds workers. */
        public Builder addWorkers(Host... hosts) {
            return addWorkers(Given.list("workers", hosts));
        }

        /** Adds workers. */
        public Builder addWorkers(Collection<Host> hosts) {
            return set(v -> v.workers = Lists.concat(v.workers, Given.list("workers", hosts)));
        }

        /** Adds hosts to a pool. The name or address of a master or worker stands for that host; any other is a new worker. */
        public Builder addToPool(String pool, String... hosts) {
            return addToPool(pool, Hosts.of(hosts).toArray(Host[]::new));
        }

        /** Adds hosts to a pool. Those that are not among the masters or workers are new workers. */
        public Builder addToPool(String pool, Host... hosts) {
            return set(v -> new HostMoves(v).addToPool(Given.word("pool", pool), Given.list("hosts", hosts)));
        }

        /**
         * Moves hosts to {@link Cluster#leaving()}, so that an apply removes them from the cluster and <b>wipes them</b>. Each keeps its name,
         * its address and its SSH settings, including those from its pool. It is no longer a master, a worker, a member of etcd, in a pool or out
         * for repair. A host that is already leaving stays so.
         */
        public Builder retire(String... hosts) {
            return set(v -> new HostMoves(v).retire(Given.list("hosts", hosts)));
        }

        /**
         * {@linkplain #retire Retires} a host, and gives its roles and its pool to a new one. SSH settings of the old host alone are not passed on.
         *
         * @throws IllegalArgumentException also if the replacement has the old host's name or address
         */
        public Builder replace(String host, Host replacement) {
            Objects.requireNonNull(replacement, "replacement");
            return set(v -> new HostMoves(v).replace(Given.word("host", host), replacement));
        }

        /** Adds hosts to those that are {@linkplain #outForRepair out for repair}. */
        public Builder takeOutForRepair(String... hosts) {
            return set(v -> new HostMoves(v).takeOutForRepair(Given.list("hosts", hosts)));
        }

        /** Ends the repair of hosts, so that an apply brings them up to date and uncordons them. A host that is not out stays as it is. */
        public Builder bringBack(String... hosts) {
            return set(v -> new HostMoves(v).bringBack(Given.list("hosts", hosts)));
        }

        /** Deletes hosts from {@link Cluster#leaving()}, with their SSH settings and provider ids. Call it once an apply has removed them. */
        public Builder forget(String... hosts) {
            return set(v -> {
                var names = new HostMoves(v).forget(Given.list("hosts", hosts));
                v.cloudProvider = v.cloudProvider == null ? null : v.cloudProvider.withoutIds(names);
            });
        }

        /** Changes how the hosts are reached: {@code c.ssh(s -> s.user("ops").jump("ops@203.0.113.5"))}. */
        public Builder ssh(UnaryOperator<SshLogin> change) {
            return set(v -> v.ssh = Setting.changed("ssh", v.ssh, change));
        }

        /** Changes how nodes are taken out of service. The default is {@link Maintenance#defaults()}. */
        public Builder maintenance(UnaryOperator<Maintenance> change) {
            return set(v -> v.maintenance = Setting.changed("maintenance", v.maintenance, change));
        }

        /** Builds the cluster from binaries as systemd units. By default, kubeadm makes the cluster. */
        public Builder binaries(Binaries binaries) {
            return set(v -> v.binaries = Objects.requireNonNull(binaries, "binaries"));
        }

        /** Sets how and where etcd runs. The default is {@link Etcd#external()}. */
        public Builder etcd(Etcd etcd) {
            return set(v -> v.etcd = Objects.requireNonNull(etcd, "etcd"));
        }

        /** Sets the address of the Kubernetes API. Required if there are several masters. The default is the only master's address. */
        public Builder endpoint(Endpoint endpoint) {
            return set(v -> v.endpoint = Objects.requireNonNull(endpoint, "endpoint"));
        }

        /** Sets the pod network. Required. */
        public Builder network(Cni network) {
            return set(v -> v.network = Objects.requireNonNull(network, "network"));
        }

        /** Sets the network of the services in CIDR form. The default is {@code 10.96.0.0/12}. */
        public Builder serviceSubnet(String cidr) {
            return set(v -> v.serviceSubnet = Objects.requireNonNull(cidr, "serviceSubnet"));
        }

        /** Sets what leads the addresses of Services to their pods. The default is {@link ServiceProxy#kubeProxy()}. */
        public Builder serviceProxy(ServiceProxy serviceProxy) {
            return set(v -> v.serviceProxy = Objects.requireNonNull(serviceProxy, "serviceProxy"));
        }

        /** Sets the cloud whose controller initializes the nodes. The default is none. Nodes that have joined cannot change that. */
        public Builder cloudProvider(CloudProvider cloudProvider) {
            return set(v -> v.cloudProvider = Objects.requireNonNull(cloudProvider, "cloudProvider"));
        }

        /** Sets the charts and manifests that run in the cluster. The default is {@link Addons#none()}. */
        public Builder addons(Addons addons) {
            return section(v -> v.addons, v -> v.addons = Objects.requireNonNull(addons, "addons"));
        }

        /** Changes the charts and manifests, and keeps the others: {@code c.addons(a -> a.add(chart))}. */
        public Builder addons(UnaryOperator<Addons> change) {
            return addons(Setting.changed("addons", values.addons, change));
        }

        /**
         * Sets the version of one chart, and keeps its values and all else: {@code chartVersion("cilium", "1.20.1")}.
         *
         * @param name the name of an add-on, or of a chart of the network or the cloud provider, such as {@code cilium} or {@code calico}
         * @throws IllegalArgumentException if the cluster has no such chart, or if it is one on this machine
         */
        public Builder chartVersion(String name, String version) {
            return set(v -> ChartVersions.set(v, Given.word("name", name), version));
        }

        /** Gives the cluster a second family of addresses, so that it has both IPv4 and IPv6. A running cluster cannot get or lose it. */
        public Builder dualStack(DualStack dualStack) {
            return set(v -> v.dualStack = Objects.requireNonNull(dualStack, "dualStack"));
        }

        /** Hardens the cluster, new or running. The default is no hardening. */
        public Builder hardening(Hardening hardening) {
            return set(v -> v.hardening = Objects.requireNonNull(hardening, "hardening"));
        }

        /** Sets the DNS domain of the services. The default is {@code cluster.local}. */
        public Builder dnsDomain(String domain) {
            return set(v -> v.dnsDomain = Objects.requireNonNull(domain, "dnsDomain"));
        }

        /** Changes the settings of the cluster's DNS: {@code c.dns(d -> d.replicas(3).upstream("10.0.0.2"))}. */
        public Builder dns(UnaryOperator<Dns> change) {
            return set(v -> v.dns = Setting.changed("dns", v.dns, change));
        }

        /** Sets the container runtime. The default is Docker before Kubernetes 1.24, and containerd from 1.24 on. */
        public Builder runtime(ContainerRuntime runtime) {
            return set(v -> v.runtime = Objects.requireNonNull(runtime, "runtime"));
        }

        /** Sets the source of the Kubernetes binaries. By default, kha {@linkplain Downloads downloads} them. */
        public Builder programs(Programs programs) {
            return set(v -> v.programs = Objects.requireNonNull(programs, "programs"));
        }

        /**
         * Changes how kha downloads binaries. In a definition that names {@link #programs}, this also lets kha download what it names no
         * source for: etcd, Helm, containerd and runc.
         */
        public Builder downloads(UnaryOperator<Downloads> change) {
            return set(v -> v.downloads = Setting.changed(
                    "downloads", Objects.requireNonNullElse(v.downloads, Downloads.defaults()), change));
        }

        /**
         * Makes downloads trust the system's CAs, and follow {@code HTTPS_PROXY}, {@code NO_PROXY}, {@code SSL_CERT_FILE} and curl's related
         * variables: {@code c.downloadEnvironment(System.getenv())}. A request that fails through that proxy is made directly. {@link
         * Downloads#proxy(HttpProxy)} takes precedence. The variables get into no plan, no written definition and no host.
         */
        public Builder downloadEnvironment(Map<String, String> variables) {
            return set(v -> v.downloadEnvironment = new DownloadEnvironment(Given.strings("variables", variables)));
        }

        /** Sets the source of the container images. The default is {@link Images#pulled()}. */
        public Builder images(Images images) {
            return section(v -> v.images, v -> v.images = Objects.requireNonNull(images, "images"));
        }

        /** Changes the source of the container images. */
        public Builder images(UnaryOperator<Images> change) {
            return images(Setting.changed("images", values.images, change));
        }

        /** Sets the settings of the Kubernetes components. The default is {@link Kubeadm#defaults()}. */
        public Builder kubeadm(Kubeadm kubeadm) {
            return section(v -> v.kubeadm, v -> v.kubeadm = Objects.requireNonNull(kubeadm, "kubeadm"));
        }

        /** Changes the settings of the Kubernetes components. */
        public Builder kubeadm(UnaryOperator<Kubeadm> change) {
            return kubeadm(Setting.changed("kubeadm", values.kubeadm, change));
        }

        /** Sets the CAs and the validity of certificates. The default is {@link Pki#generated()}. */
        public Builder pki(Pki pki) {
            return section(v -> v.pki, v -> v.pki = Objects.requireNonNull(pki, "pki"));
        }

        /** Changes the CAs or the validity of certificates. */
        public Builder pki(UnaryOperator<Pki> change) {
            return pki(Setting.changed("pki", values.pki, change));
        }

        /** Sets what is done with the hosts' operating system. The default is {@link OperatingSystem#asFound()}. */
        public Builder system(OperatingSystem system) {
            return section(v -> v.system, v -> v.system = Objects.requireNonNull(system, "system"));
        }

        /** Changes what is done with the hosts' operating system. */
        public Builder system(UnaryOperator<OperatingSystem> change) {
            return system(Setting.changed("system", values.system, change));
        }

        /**
         * Builds the cluster. The builder can be used again.
         *
         * @throws InvalidClusterException if the definition has errors; the exception lists all of them
         */
        public Cluster build() {
            return build(Wording.JAVA);
        }

        /** The same, with this {@link Cluster#wording()}. */
        public Cluster build(Wording wording) {
            LostSettings.markUsed(values.draft());
            return Resolution.checked(draft(), Map.of(), Objects.requireNonNull(wording, "wording"))
                    .replacing(replacing);
        }

        /** Returns the settings so far, which may be invalid. */
        Draft draft() {
            return Given.changed(values, ManifestUrls::route).normalised();
        }
    }
}
