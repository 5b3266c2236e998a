package io.kha;

import io.kha.internal.util.CheckReturnValue;
import io.kha.internal.util.Given;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * How kha takes the nodes of a running cluster out of service, for upgrades and updates, and how often etcd is saved. Immutable: every setter
 * returns a new value. Values are checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class Maintenance extends Setting {

    private String maxUnavailable = "1";
    private Duration drainTimeout = Duration.ofMinutes(10);
    private Optional<String> hostUpdate = Optional.empty();
    private Optional<SnapshotTimer> snapshots = Optional.empty();
    private boolean noSnapshots;
    private boolean holdWorkers;
    private List<String> upgradeThrough = List.of();
    private List<String> acceptPdbs = List.of();
    private List<Gate> beforeDrain = List.of();
    private List<Gate> afterReturn = List.of();

    private Maintenance() {}

    /** One worker at a time, ten minutes for each drain, no update of the hosts, and a snapshot of etcd every 12 hours. */
    public static Maintenance defaults() {
        return new Maintenance();
    }

    /** Sets how many workers of a pool may be out of service at once; those in no pool count as one. Pools take turns. Masters, etcd members and the
     * first worker of each pool always go alone. */
    public Maintenance maxUnavailable(int workers) {
        return maxUnavailable(String.valueOf(workers));
    }

    /** Sets the same as a share of these workers, such as {@code "25%"}. The share is rounded down, to one worker at least. */
    public Maintenance maxUnavailable(String share) {
        return with(
                this,
                v -> v.maxUnavailable =
                        Objects.requireNonNull(share, "maxUnavailable").strip());
    }

    /** Sets how long a drain may take. Then the apply fails and names the pods; kha never deletes a pod against its PodDisruptionBudget. */
    public Maintenance drainTimeout(Duration time) {
        return with(this, v -> v.drainTimeout = Objects.requireNonNull(time, "drainTimeout"));
    }

    /**
     * Asks for an update of all hosts: each is drained, gets all updates of its packages, and reboots if these need that.
     *
     * @param name a name of your choice, such as {@code 2026-12}. Hosts remember the name, so another name asks for the next update
     */
    public Maintenance hostUpdate(String name) {
        return with(
                this,
                v -> v.hostUpdate =
                        Optional.of(Objects.requireNonNull(name, "hostUpdate").strip()));
    }

    /** Sets the timer by which every etcd member takes snapshots. By default each takes one every 12 hours, and keeps five. */
    public Maintenance snapshots(SnapshotTimer timer) {
        return with(this, v -> {
            v.snapshots = Optional.of(Objects.requireNonNull(timer, "snapshots"));
            v.noSnapshots = false;
        });
    }

    /** Turns scheduled snapshots off. The plan deletes those that the members have, and lists that as a loss. */
    public Maintenance noSnapshots() {
        return with(this, v -> {
            v.snapshots = Optional.empty();
            v.noSnapshots = true;
        });
    }

    /**
     * Sets whether workers keep their version of Kubernetes while the control plane is upgraded. {@link Pool#holdVersion(boolean)} overrides it.
     * A plan is refused if it would leave a worker too far behind. New workers join with the cluster's version.
     */
    public Maintenance holdWorkers(boolean hold) {
        return with(this, v -> v.holdWorkers = hold);
    }

    /** Whether workers keep their version. The default is false. */
    public boolean holdWorkers() {
        return holdWorkers;
    }

    /** Sets the releases of an upgrade's {@linkplain Kha#stages stages}, such as {@code 1.35.6}. The default is the newest that kha knows of each minor version. */
    public Maintenance upgradeThrough(Collection<String> versions) {
        return with(this, v -> v.upgradeThrough = Given.list("upgradeThrough", versions));
    }

    /** The releases that are set for the stages of an upgrade. */
    public List<String> upgradeThrough() {
        return upgradeThrough;
    }

    /**
     * Names PodDisruptionBudgets, as {@code namespace/name}, that an operator resolves when it sees a cordon. A plan only warns if they would
     * block a drain. The drain still respects them.
     */
    public Maintenance acceptPdbs(Collection<String> names) {
        return with(this, v -> v.acceptPdbs = Given.list("acceptPdbs", names));
    }

    /** The PodDisruptionBudgets for which no plan is refused. */
    public List<String> acceptPdbs() {
        return acceptPdbs;
    }

    /** Sets the gates that have to pass, in this order, before each node is drained. */
    public Maintenance beforeDrain(Gate... gates) {
        return with(this, v -> v.beforeDrain = Given.list("beforeDrain", gates));
    }

    /** Sets the gates that have to pass, in this order, when a drained node is Ready and uncordoned. Until then it counts as unavailable. */
    public Maintenance afterReturn(Gate... gates) {
        return with(this, v -> v.afterReturn = Given.list("afterReturn", gates));
    }

    /** The gates before each drain. */
    public List<Gate> beforeDrain() {
        return beforeDrain;
    }

    /** The gates after each node's return. */
    public List<Gate> afterReturn() {
        return afterReturn;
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

    /** The timer that is set for snapshots of etcd; empty for the default timer, and if they are {@linkplain #isSnapshotsOff off}. */
    public Optional<SnapshotTimer> snapshots() {
        return snapshots;
    }

    /** Whether scheduled snapshots are turned off. */
    public boolean isSnapshotsOff() {
        return noSnapshots;
    }

    @Override
    public String toString() {
        return "maintenance of " + maxUnavailable() + " of the workers at once"
                + hostUpdate().map(", update "::concat).orElse("")
                + snapshots().map(timer -> ", " + timer).orElse(isSnapshotsOff() ? ", no snapshots" : "");
    }
}
