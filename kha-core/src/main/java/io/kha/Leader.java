package io.kha;

import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The leader of a component that runs on several hosts while one of them leads, or the master that holds the VIP.
 *
 * @param component {@link #CONTROLLER_MANAGER}, {@link #SCHEDULER}, {@link #ETCD} or {@link #VIP}. Later versions may add components
 * @param known whether the leader is known, or known to be missing
 * @param hosts all hosts that lead. Several only in a failure: two masters hold the VIP, or etcd's members disagree
 * @param since when the host became leader, by that host's clock. Always empty for etcd and the VIP, which do not record this
 * @param reason why there is no leader; empty if there is one, or if the reason is unknown
 * @param changes how often another process has taken the lead. Always empty for etcd and the VIP
 */
public record Leader(
        String component,
        boolean known,
        List<String> hosts,
        Optional<Instant> since,
        String reason,
        OptionalInt changes)
        implements JsonDocument {
    /** kube-controller-manager. */
    public static final String CONTROLLER_MANAGER = "controller-manager";

    /** kube-scheduler. */
    public static final String SCHEDULER = "scheduler";

    /** etcd. */
    public static final String ETCD = "etcd";

    /** The virtual IP address of the masters. */
    public static final String VIP = "VIP";

    public Leader {
        component = Shown.visible(component);
        hosts = Shown.allVisible(hosts);
        reason = Shown.visible(reason);
    }

    /**
     * The name of the host that leads. Empty if there is no leader, if the leader is unknown, and if several hosts lead. For a process that runs
     * on none of the masters, the name that the process gives itself.
     */
    public Optional<String> host() {
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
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
