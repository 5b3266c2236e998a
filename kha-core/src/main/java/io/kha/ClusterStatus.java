package io.kha;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * The state of a cluster, as {@link Kha#status} read it: hosts and nodes, leaders, etcd and certificates. {@link Kha#verify} has the
 * findings behind the state. An unknown value is empty. Contains no secret.
 *
 * @param cluster the cluster's name
 * @param at when the hosts were read, by the clock of the machine that runs kha
 * @param health the state, and how many failures the cluster can take. It is the same as {@link Report#health()}
 * @param leaders the leaders of kube-controller-manager, kube-scheduler and etcd, and the holder of the VIP if the cluster has one
 * @param hosts all hosts of the definition, in its order, including unreachable ones
 * @param otherNodes nodes of the cluster that are leaving, or not in the definition. kha does not connect to their hosts
 * @param etcd the etcd members of the definition, then any others that etcd lists
 * @param certificates the certificates of masters, etcd members and kubelets. The first one expires first
 * @param unfinished the work that has begun and not ended, as the hosts that answer show it, in the order in which to end it
 * @param unknown what could not be read from reachable hosts and from the API, and why: a sentence each
 * @param diagnostics a warning for each entry of {@code unfinished}, in the same order, with its remedies as data. Its place is the entry's
 *     kind. A last one with {@link ErrorCode#OUTDATED_DEFAULTS} names the safe defaults that an existing cluster lacks
 * @param endOfLife when the minor version of {@link #apiVersion()} reached its end of life: the start of that day in UTC. Empty if it has
 *     not yet, or if kha does not know the version or its date. It does not affect the health
 */
@JsonPropertyOrder({"format", "cluster", "at", "complete", "apiVersion"})
public record ClusterStatus(
        String cluster,
        Instant at,
        Health health,
        List<Leader> leaders,
        List<HostStatus> hosts,
        List<HostStatus> otherNodes,
        List<EtcdMemberStatus> etcd,
        List<CertificateStatus> certificates,
        List<UnfinishedWork> unfinished,
        List<String> unknown,
        @OptionalKey List<Diagnostic> diagnostics,
        @OptionalKey Optional<Instant> endOfLife)
        implements JsonDocument {
    public ClusterStatus {
        cluster = Shown.visible(cluster);
        leaders = List.copyOf(leaders);
        hosts = List.copyOf(hosts);
        otherNodes = List.copyOf(otherNodes);
        etcd = List.copyOf(etcd);
        certificates = List.copyOf(certificates);
        unfinished = List.copyOf(unfinished);
        unknown = Shown.allVisible(unknown);
        diagnostics = List.copyOf(diagnostics);
    }

    /**
     * Reads the result of {@link #toJson()}, also that of another version of kha. Unknown keys are ignored, and what an earlier version did
     * not write is unknown or empty.
     *
     * <p>The result equals the original. A status that was stored without {@code health} has the state {@code UNKNOWN}.
     * Each certificate's {@code pem} takes about 1 KB, and may be removed before the JSON is stored. Without it, as in
     * the archive of {@code kha diagnose}, only {@link CertificateStatus#pem()} and
     * {@link CertificateStatus#certificate()} are lost.
     *
     * @throws KhaException if the text is not a status; the message says where. Also if it is larger than an eighth of the JVM's maximum
     *     heap, or has too many values for that heap
     */
    public static ClusterStatus read(String json) {
        return StoredStatus.read(StoredJson.parse("status", json));
    }

    /** The same as {@link #read} for the result of {@link #toMap()}, or for what a JSON library has parsed. Jackson calls this. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static ClusterStatus fromMap(Map<String, ?> map) {
        return StoredStatus.read(StoredJson.of("status", map));
    }

    /** Whether every host was reachable and {@link #unknown()} is empty. */
    @JsonProperty
    public boolean complete() {
        return unknown.isEmpty() && hosts.stream().allMatch(host -> host.reachable() || host.outForRepair());
    }

    /** The version of the Kubernetes API, such as {@code v1.37.4}, from the first master whose apiserver answered. */
    @JsonProperty
    public Optional<String> apiVersion() {
        return hosts.stream().flatMap(h -> h.apiserverVersion().stream()).findFirst();
    }

    /**
     * Returns a host of the definition, by its name or its address.
     *
     * @throws NoSuchElementException if the definition has no host of this name; the message lists the names
     */
    public HostStatus host(String name) {
        return hosts.stream()
                .filter(h -> h.name().equals(name))
                .findFirst()
                .or(() -> hosts.stream().filter(h -> h.address().equals(name)).findFirst())
                .orElseThrow(() -> new NoSuchElementException("the definition has no host " + Shown.quoted(name)
                        + "; its hosts are "
                        + hosts.stream().map(HostStatus::name).toList()));
    }

    /**
     * Returns the leader of a component.
     *
     * @param component {@link Leader#CONTROLLER_MANAGER}, {@link Leader#SCHEDULER}, {@link Leader#ETCD} or {@link Leader#VIP}
     * @throws NoSuchElementException if the cluster has no such component; the message lists the components
     */
    public Leader leader(String component) {
        return leaders.stream()
                .filter(l -> l.component().equals(component))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("the cluster has no component "
                        + Shown.quoted(component) + " with a leader; there are "
                        + leaders.stream().map(Leader::component).toList()));
    }

    @JsonProperty
    private int format() {
        return StoredStatus.FORMAT;
    }

    @JsonProperty(value = "leaders", access = JsonProperty.Access.READ_ONLY)
    private Map<String, Leader> leadersByComponent() {
        var all = new LinkedHashMap<String, Leader>();
        leaders.forEach(leader -> all.put(leader.component(), leader));
        return all;
    }

    /** Returns this status as a table for people, at most 80 columns wide. Longer values are shortened. */
    @Override
    public String toString() {
        return StatusText.of(this);
    }
}
