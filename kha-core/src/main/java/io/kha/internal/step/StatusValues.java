package io.kha.internal.step;

import io.kha.CertificateStatus;
import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.EtcdMemberStatus;
import io.kha.Fix;
import io.kha.Health;
import io.kha.Host;
import io.kha.HostStatus;
import io.kha.Leader;
import io.kha.UnfinishedWork;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the values of a status. Values that are not set are unknown. Secrets in texts are masked. Not thread-safe. */
public final class StatusValues {
    private final Cluster cluster;
    private final UnaryOperator<String> mask;
    private final Map<String, HostValues> hosts = new LinkedHashMap<>();
    private final Map<String, HostValues> otherNodes = new LinkedHashMap<>();
    private final Map<String, MemberValues> members = new LinkedHashMap<>();
    private final Map<String, LeaderValues> leaders = new LinkedHashMap<>();
    private final List<CertificateStatus> certificates = new ArrayList<>();
    private final List<Diagnostic> unfinished = new ArrayList<>();
    private final Set<String> unknown = new LinkedHashSet<>();
    private final Map<String, Map<String, Boolean>> instances = new LinkedHashMap<>();

    /** The components of a {@link HostStatus}. A blank text is unknown. */
    public static final class HostValues {
        public String address = "";
        public Optional<String> unreachable = Optional.empty();
        public String os = "";
        public Optional<String> node = Optional.empty();
        public Optional<Boolean> ready = Optional.empty();
        public Optional<Boolean> cordoned = Optional.empty();
        public String kubelet = "";
        public String runtime = "";
        public Optional<Boolean> apiserver = Optional.empty();
        public String apiserverVersion = "";
        public List<String> pressure = List.of();
    }

    /** The components of an {@link EtcdMemberStatus}. A blank version and a negative size are unknown. */
    public static final class MemberValues {
        public Optional<Boolean> healthy = Optional.empty();
        public Optional<Boolean> leader = Optional.empty();
        public Optional<Boolean> learner = Optional.empty();
        public String version = "";
        public long size = -1;
        public final Set<String> alarms = new TreeSet<>();
        public Optional<Instant> snapshot = Optional.empty();
    }

    private static final class LeaderValues {
        final Set<String> hosts = new LinkedHashSet<>();
        Optional<String> whyNobody = Optional.empty();
        Optional<Instant> since = Optional.empty();
        OptionalInt changes = OptionalInt.empty();

        Leader of(String component) {
            var reason = whyNobody.filter(_ -> hosts.isEmpty()).orElse("");
            return new Leader(
                    component, !hosts.isEmpty() || whyNobody.isPresent(), List.copyOf(hosts), since, reason, changes);
        }
    }

    public StatusValues(Cluster cluster, UnaryOperator<String> mask) {
        this.cluster = cluster;
        this.mask = mask;
        cluster.hosts().forEach(it -> hosts.computeIfAbsent(it.name(), _ -> new HostValues()).address = it.address());
        cluster.etcdMembers().forEach(it -> member(it.name()));
        List.of(Leader.CONTROLLER_MANAGER, Leader.SCHEDULER, Leader.ETCD).forEach(this::leader);
        cluster.endpoint().vip().ifPresent(_ -> leader(Leader.VIP));
    }

    /** Returns the values of a host, or of a node that is not in the definition. */
    public HostValues host(String name) {
        var host = hosts.get(name);
        return host != null ? host : otherNodes.computeIfAbsent(name, _ -> new HostValues());
    }

    /** Returns the values of an etcd member: by its host's name, or by etcd's name for a member that is not in the definition. */
    public MemberValues member(String name) {
        return members.computeIfAbsent(name, _ -> new MemberValues());
    }

    private LeaderValues leader(String component) {
        return leaders.computeIfAbsent(component, _ -> new LeaderValues());
    }

    /** Adds a host that leads a {@linkplain Leader#component() component}, with the time since when if that is known. */
    public StatusValues leads(String component, String host, @Nullable Instant since) {
        var leader = leader(component);
        if (leader.hosts.add(hostName(host))) {
            leader.since = Optional.ofNullable(since).filter(_ -> leader.hosts.size() == 1);
        }
        return this;
    }

    /** Sets that a component has no leader, unless one is added. */
    public StatusValues nobodyLeads(String component, String reason) {
        leader(component).whyNobody = Optional.of(mask.apply(reason));
        return this;
    }

    /** Sets how often the leader of a component has changed. */
    public StatusValues leaderChanged(String component, int times) {
        leader(component).changes = OptionalInt.of(times);
        return this;
    }

    /**
     * Sets whether an instance of a component works, for {@link ClusterStatus#health()}. It works if any call says so.
     *
     * @param component a constant of {@link HealthPart} or {@link Leader}
     * @param name the master's name, the endpoint's address, or the URL of a member of an existing etcd
     */
    public StatusValues instance(String component, String name, boolean works) {
        instances.computeIfAbsent(component, _ -> new LinkedHashMap<>()).merge(name, works, Boolean::logicalOr);
        return this;
    }

    /** Whether each instance works, by component and name. */
    public Map<String, Map<String, Boolean>> instances() {
        return instances;
    }

    public StatusValues certificate(String host, String file, X509Certificate it, String pem) {
        try {
            var names = Stream.ofNullable(it.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .flatMap(name -> name.get(1) instanceof String text ? Stream.of(text) : Stream.empty());
            certificates.add(new CertificateStatus(
                    hostName(host),
                    mask.apply(file),
                    it.getSubjectX500Principal().getName(),
                    it.getIssuerX500Principal().getName(),
                    it.getNotAfter().toInstant(),
                    names.toList(),
                    Optional.of(pem)));
            return this;
        } catch (CertificateParsingException e) {
            throw ErrorCode.CERTIFICATE_PROBLEM.exception(host + ": the names in " + file + " cannot be read", e);
        }
    }

    /** Adds {@link UnfinishedWork}, with its remedy as text and as data. */
    public StatusValues unfinished(String kind, List<String> hosts, String what, String remedy, List<Fix> remedies) {
        unfinished.add(Diagnostic.warning(kind, what, remedy)
                .withCode(ErrorCode.UNFINISHED_WORK)
                .withHosts(hosts.stream().map(this::hostName).toList())
                .withRemedies(remedy, remedies)
                .redacted(mask));
        return this;
    }

    /** Adds a sentence that says what could not be read, and why. */
    public StatusValues unknown(String what) {
        unknown.add(mask.apply(what));
        return this;
    }

    /** Returns these values as a status, with what the caller has derived from them. */
    public ClusterStatus status(Instant at, Health health, List<Diagnostic> warnings, Optional<Instant> endOfLife) {
        return new ClusterStatus(
                cluster.name(),
                at,
                health,
                leaders.entrySet().stream()
                        .map(it -> it.getValue().of(it.getKey()))
                        .toList(),
                cluster.hosts().stream()
                        .map(it -> hostStatus(it.name(), Optional.of(it)))
                        .toList(),
                otherNodes.keySet().stream()
                        .map(name -> hostStatus(name, Optional.empty()))
                        .toList(),
                members.keySet().stream().map(this::memberStatus).toList(),
                certificates.stream()
                        .sorted(Comparator.comparing(CertificateStatus::end))
                        .toList(),
                unfinished.stream()
                        .map(it -> new UnfinishedWork(it.where(), it.hosts(), it.what(), it.remedy()))
                        .toList(),
                List.copyOf(unknown),
                Lists.concat(unfinished, warnings),
                endOfLife);
    }

    private HostStatus hostStatus(String name, Optional<Host> defined) {
        var it = host(name);
        var roles = defined.map(this::roles).orElse(List.of());
        boolean leaving = defined.isEmpty()
                && cluster.leaving().stream()
                        .anyMatch(host ->
                                host.name().equals(name) || host.address().equals(it.address));
        return new HostStatus(
                hostName(name),
                defined.isPresent() ? it.address : mask.apply(it.address),
                roles,
                it.unreachable
                        .map(reason -> known(reason).orElse("the reason is unknown"))
                        .orElse(""),
                known(it.os),
                it.node.map(mask),
                it.ready,
                it.cordoned,
                known(it.kubelet),
                known(it.runtime),
                it.apiserver,
                known(it.apiserverVersion),
                defined.filter(cluster.outForRepair()::contains).isPresent(),
                leaving,
                roles.contains("worker")
                        && defined.filter(cluster::holdsVersion).isPresent(),
                it.pressure.stream().map(mask).toList());
    }

    private List<String> roles(Host host) {
        var roles = new ArrayList<String>();
        if (cluster.masters().contains(host)) {
            roles.add("master");
        }
        if (cluster.workers().contains(host)) {
            roles.add("worker");
        }
        if (cluster.etcdMembers().contains(host)) {
            roles.add("etcd");
        }
        return roles;
    }

    private EtcdMemberStatus memberStatus(String name) {
        var it = member(name);
        return new EtcdMemberStatus(
                hostName(name),
                it.healthy,
                it.leader,
                it.learner,
                known(it.version),
                it.size < 0 ? OptionalLong.empty() : OptionalLong.of(it.size),
                it.alarms.stream().map(mask).toList(),
                it.snapshot);
    }

    private Optional<String> known(String text) {
        return text.isBlank() ? Optional.empty() : Optional.of(mask.apply(text));
    }

    private String hostName(String name) {
        return hosts.containsKey(name) ? name : Shown.visible(mask.apply(name));
    }
}
