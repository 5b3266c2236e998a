package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Settings of CoreDNS, the cluster's DNS. What is set here wins over changes made in the cluster. What is taken out again goes back to its
 * default, and all else stays as the cluster has it. Immutable: every setter returns a new value. Values are checked when a {@link Cluster}
 * is built.
 */
@CheckReturnValue
public final class Dns {
    private static final Dns DEFAULTS = new Dns(Optional.empty(), Map.of(), Map.of(), List.of(), Map.of());

    private final Optional<Integer> replicas;
    private final Map<String, String> requests;
    private final Map<String, String> limits;
    private final List<String> upstream;
    private final Map<String, List<String>> zones;

    private Dns(
            Optional<Integer> replicas,
            Map<String, String> requests,
            Map<String, String> limits,
            List<String> upstream,
            Map<String, List<String>> zones) {
        this.replicas = replicas;
        this.requests = requests;
        this.limits = limits;
        this.upstream = upstream;
        this.zones = zones;
    }

    /** No settings: CoreDNS stays as it is. */
    public static Dns defaults() {
        return DEFAULTS;
    }

    /** Sets the number of pods. The default is 2. */
    public Dns replicas(int pods) {
        return new Dns(Optional.of(pods), requests, limits, upstream, zones);
    }

    /**
     * Sets what each pod requests of {@code cpu}, {@code memory} or {@code ephemeral-storage}. The defaults are 100m of CPU and 70Mi of memory.
     * Replaces what an earlier call has set; {@link #mergeRequests} keeps it.
     */
    public Dns requests(Map<String, String> quantities) {
        return new Dns(replicas, sorted(Given.strings("requests", quantities)), limits, upstream, zones);
    }

    /** Sets these requests, and keeps the others. */
    public Dns mergeRequests(Map<String, String> quantities) {
        return requests(Given.plus(requests(), Given.strings("requests", quantities)));
    }

    /**
     * Sets the limits of each pod, with the names of {@link #requests(Map)}. The default is 170Mi of memory.
     * Replaces what an earlier call has set; {@link #mergeLimits} keeps it.
     */
    public Dns limits(Map<String, String> quantities) {
        return new Dns(replicas, requests, sorted(Given.strings("limits", quantities)), upstream, zones);
    }

    /** Sets these limits, and keeps the others. */
    public Dns mergeLimits(Map<String, String> quantities) {
        return limits(Given.plus(limits(), Given.strings("limits", quantities)));
    }

    /**
     * Sets the name servers for names outside the cluster. The default is those in the nodes' {@code resolv.conf}.
     *
     * @param servers addresses, with a port unless that is 53: {@code 10.0.0.2}, {@code 10.0.0.2:5353}, {@code [fd00::2]:5353}
     */
    public Dns upstream(String... servers) {
        return new Dns(replicas, requests, limits, Given.names("upstream", List.of(servers)), zones);
    }

    /** Adds a zone, such as {@code corp.example}, whose names are asked of these servers instead of the {@link #upstream(String...) upstream} ones. */
    public Dns zone(String name, String... servers) {
        var all = new TreeMap<>(zones);
        all.put(
                Given.word("zone", name).toLowerCase(Locale.ROOT).replaceFirst("(?<=[^.])\\.$", ""),
                Given.names("servers", List.of(servers)));
        return new Dns(replicas, requests, limits, upstream, sorted(all));
    }

    private static <T> Map<String, T> sorted(Map<String, T> values) {
        return Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** The number of pods; empty if it is not set. */
    public Optional<Integer> replicas() {
        return replicas;
    }

    /** The requests that are set, by the names of their resources. */
    public Map<String, String> requests() {
        return requests;
    }

    /** The limits that are set, by the names of their resources. */
    public Map<String, String> limits() {
        return limits;
    }

    /** The name servers for names outside the cluster; none if they are not set. */
    public List<String> upstream() {
        return upstream;
    }

    /** The servers of further zones, by the zones' names. */
    public Map<String, List<String>> zones() {
        return zones;
    }

    private List<Object> parts() {
        return List.of(replicas, requests, limits, upstream, zones);
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Dns dns && parts().equals(dns.parts());
    }

    @Override
    public int hashCode() {
        return parts().hashCode();
    }

    @Override
    public String toString() {
        return "CoreDNS" + replicas.map(pods -> " with " + pods + " pods").orElse("")
                + (upstream.isEmpty() ? "" : ", upstream " + upstream)
                + (zones.isEmpty() ? "" : ", zones " + zones.keySet());
    }
}
