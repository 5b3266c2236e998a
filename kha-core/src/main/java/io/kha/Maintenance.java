package io.kha;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * How kha takes the nodes of a running cluster out of service, for upgrades and updates, and how often etcd is saved. Immutable: every setter
 * returns a new value. Values are checked when a {@link Cluster} is built.
 */
public final class Maintenance {
    private static final Maintenance DEFAULTS =
            new Maintenance("1", Duration.ofMinutes(10), Optional.empty(), Optional.empty());

    private final String maxUnavailable;
    private final Duration drainTimeout;
    private final Optional<String> hostUpdate;
    private final Optional<SnapshotTimer> snapshots;

    private Maintenance(
            String maxUnavailable,
            Duration drainTimeout,
            Optional<String> hostUpdate,
            Optional<SnapshotTimer> snapshots) {
        this.maxUnavailable = maxUnavailable;
        this.drainTimeout = drainTimeout;
        this.hostUpdate = hostUpdate;
        this.snapshots = snapshots;
    }

    /** One worker at a time, ten minutes for each drain, no update of the hosts, no snapshots by a timer. */
    public static Maintenance defaults() {
        return DEFAULTS;
    }

    /** Sets how many workers of a pool may be out of service at once; those in no pool count as one. Pools take turns. Masters, etcd members and the
     * first worker of each pool always go alone. */
    public Maintenance maxUnavailable(int workers) {
        return maxUnavailable(String.valueOf(workers));
    }

    /** Sets the same as a share of these workers, such as {@code "25%"}. The share is rounded down, to one worker at least. */
    public Maintenance maxUnavailable(String share) {
        return new Maintenance(
                Objects.requireNonNull(share, "maxUnavailable").strip(), drainTimeout, hostUpdate, snapshots);
    }

    /** Sets how long a drain may take. Then the apply fails and names the pods; kha never deletes a pod against its budget. */
    public Maintenance drainTimeout(Duration time) {
        return new Maintenance(maxUnavailable, Objects.requireNonNull(time, "drainTimeout"), hostUpdate, snapshots);
    }

    /**
     * Asks for an update of all hosts: each is drained, gets all updates of its packages, and reboots if these need that.
     *
     * @param name a name of your choice, such as {@code 2026-12}. Hosts remember the name, so another name asks for the next update
     */
    public Maintenance hostUpdate(String name) {
        return new Maintenance(
                maxUnavailable,
                drainTimeout,
                Optional.of(Objects.requireNonNull(name, "hostUpdate").strip()),
                snapshots);
    }

    /** Has every member of etcd take snapshots by a timer. If a later definition lacks the timer, its plan deletes these snapshots. */
    public Maintenance snapshots(SnapshotTimer timer) {
        return new Maintenance(
                maxUnavailable, drainTimeout, hostUpdate, Optional.of(Objects.requireNonNull(timer, "snapshots")));
    }

    /** How many workers may be out of service at once: a number, or a share such as {@code 25%}. */
    public String maxUnavailable() {
        return maxUnavailable;
    }

    /** How long a drain may take. */
    public Duration drainTimeout() {
        return drainTimeout;
    }

    /** The name of the update that all hosts are to have. */
    public Optional<String> hostUpdate() {
        return hostUpdate;
    }

    /** The timer for snapshots of etcd. */
    public Optional<SnapshotTimer> snapshots() {
        return snapshots;
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof Maintenance m
                && maxUnavailable.equals(m.maxUnavailable)
                && drainTimeout.equals(m.drainTimeout)
                && hostUpdate.equals(m.hostUpdate)
                && snapshots.equals(m.snapshots);
    }

    @Override
    public int hashCode() {
        return Objects.hash(maxUnavailable, drainTimeout, hostUpdate, snapshots);
    }

    @Override
    public String toString() {
        return "maintenance of " + maxUnavailable + " of the workers at once"
                + hostUpdate.map(", update "::concat).orElse("")
                + snapshots.map(timer -> ", " + timer).orElse("");
    }
}
