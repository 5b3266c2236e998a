package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of CoreDNS, the cluster's DNS. What is set here wins over changes made in the cluster. What is taken out again goes back to its
 * default, and all else stays as the cluster has it. Immutable: every setter returns a new value. Values are checked when a {@link Cluster}
 * is built.
 */
@CheckReturnValue
public final class Dns extends Setting {

    private boolean managed = true;
    private Optional<Integer> replicas = Optional.empty();
    private Map<String, String> requests = Map.of();
    private Map<String, String> limits = Map.of();
    private List<String> upstream = List.of();
    private Map<String, List<String>> zones = Map.of();

    private Dns() {}

    /** No settings: CoreDNS stays as it is. */
    public static Dns defaults() {
        return new Dns();
    }

    /**
     * Sets whether kha checks CoreDNS, and puts back what is missing of it. The default is true. Turn it off if you have removed or replaced
     * the CoreDNS of kubeadm.
     */
    public Dns managed(boolean on) {
        return with(this, v -> v.managed = on);
    }

    /** Whether kha checks CoreDNS, and puts back what is missing of it. */
    public boolean isManaged() {
        return managed;
    }

    /** Sets the number of pods. The default is 2. */
    public Dns replicas(int pods) {
        return with(this, v -> v.replicas = Optional.of(pods));
    }

    /** Sets what each pod requests of {@code cpu}, {@code memory} or {@code ephemeral-storage}, and keeps the other requests. The defaults are 100m of CPU and 70Mi of memory. */
    public Dns requests(Map<String, String> quantities) {
        return with(this, v -> v.requests = Given.sortedPlus("requests", v.requests, quantities));
    }

    /** Removes the requests for these resources. */
    public Dns withoutRequests(Collection<String> names) {
        return with(this, v -> v.requests = Given.minus(requests, names));
    }

    /** Sets limits of each pod, with the names of {@link #requests(Map)}, and keeps the others. The default is 170Mi of memory. */
    public Dns limits(Map<String, String> quantities) {
        return with(this, v -> v.limits = Given.sortedPlus("limits", v.limits, quantities));
    }

    /** Removes the limits of these resources. */
    public Dns withoutLimits(Collection<String> names) {
        return with(this, v -> v.limits = Given.minus(limits, names));
    }

    /**
     * Sets the name servers for names outside the cluster. The default is those in the nodes' {@code resolv.conf}.
     *
     * @param servers addresses, with a port unless that is 53: {@code 10.0.0.2}, {@code 10.0.0.2:5353}, {@code [fd00::2]:5353}
     */
    public Dns upstream(String... servers) {
        return with(this, v -> v.upstream = Given.names("upstream", List.of(servers)));
    }

    /** Adds a zone, such as {@code corp.example}, whose names are asked of these servers instead of the {@link #upstream(String...) upstream} ones. */
    public Dns zone(String name, String... servers) {
        var zone = Given.word("zone", name).toLowerCase(Locale.ROOT).replaceFirst("(?<=[^.])\\.$", "");
        return with(this, v -> v.zones = Given.plus(zones, zone, Given.names("servers", List.of(servers))));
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

    @Override
    public String toString() {
        return (managed ? "CoreDNS" : "unmanaged DNS")
                + replicas.map(pods -> " with " + pods + " pods").orElse("")
                + (upstream.isEmpty() ? "" : ", upstream " + upstream)
                + (zones.isEmpty() ? "" : ", zones " + zones.keySet());
    }
}
