package io.kha;

import io.kha.internal.document.Stored;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The leader of a component that runs on several hosts while one of them leads, or the master that holds the VIP. Immutable. */
public final class Leader implements JsonDocument {
    /** kube-controller-manager. */
    public static final String CONTROLLER_MANAGER = "controller-manager";

    /** kube-scheduler. */
    public static final String SCHEDULER = "scheduler";

    /** etcd. */
    public static final String ETCD = "etcd";

    /** The virtual IP address of the masters. */
    public static final String VIP = "VIP";

    private final String component;
    private final List<String> hosts;
    private final boolean known;
    private final String reason;

    @Nullable
    private final Instant since;

    private final OptionalInt changes;

    private Leader(
            String component,
            List<String> hosts,
            boolean known,
            String reason,
            @Nullable Instant since,
            OptionalInt changes) {
        this.changes = changes;
        this.component = Shown.visible(component);
        this.hosts = hosts.stream().map(Shown::visible).toList();
        this.known = known;
        this.reason = Shown.visible(reason);
        this.since = since;
    }

    static Leader unknown(String component) {
        return new Leader(component, List.of(), false, "", null, OptionalInt.empty());
    }

    static Leader nobody(String component, String reason) {
        return new Leader(component, List.of(), true, reason, null, OptionalInt.empty());
    }

    static Leader from(String component, Stored json) {
        return new Leader(
                component,
                json.at("hosts").list(Stored::text),
                json.at("known").flag(),
                json.at("reason").text(),
                json.optional("since", Stored::time).orElse(null),
                json.at("changes").count());
    }

    /** Returns this with another host that leads. */
    Leader and(String host, @Nullable Instant from) {
        if (hosts.contains(host)) {
            return this;
        }
        var all = Lists.with(hosts, Objects.requireNonNull(host, "host"));
        return new Leader(component, all, true, "", hosts.isEmpty() ? from : null, changes);
    }

    Leader changed(int times) {
        return new Leader(component, hosts, known, reason, since, OptionalInt.of(times));
    }

    /** {@link #CONTROLLER_MANAGER}, {@link #SCHEDULER}, {@link #ETCD} or {@link #VIP}. Later versions may add components. */
    public String component() {
        return component;
    }

    /** Whether the leader is known, or known to be missing. */
    public boolean known() {
        return known;
    }

    /**
     * The name of the host that leads. Empty if there is no leader, if the leader is unknown, and if several hosts lead. For a process that runs
     * on none of the masters, the name that the process gives itself.
     */
    public Optional<String> host() {
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
    }

    /** All hosts that lead. Several only in a failure: two masters hold the VIP, or etcd's members disagree. */
    public List<String> hosts() {
        return hosts;
    }

    /** When the host became leader, by that host's clock. Always empty for etcd and the VIP, which do not record this. */
    public Optional<Instant> since() {
        return Optional.ofNullable(since);
    }

    /** How often another process has taken the lead. Always empty for etcd and the VIP. */
    public OptionalInt changes() {
        return changes;
    }

    /** Why there is no leader; empty if there is one, or if the reason is unknown. */
    public String reason() {
        return reason;
    }

    /** Returns the host, {@code nobody} with the reason, or {@code unknown}. */
    @Override
    public String toString() {
        if (!known) {
            return "unknown";
        }
        return hosts.isEmpty() ? "nobody" + (reason.isEmpty() ? "" : ": " + reason) : String.join(" and ", hosts);
    }
}
