package io.kha;

import io.kha.internal.recipe.backup.SnapshotName;
import java.time.Instant;
import java.util.Objects;

/**
 * A snapshot of etcd on one of the cluster's hosts. Either kha has kept it with the cluster's keys before an upgrade, a rotation or a
 * restore, or a {@link SnapshotTimer} has taken it. Immutable.
 *
 * @see Kha#snapshots
 */
public final class KeptSnapshot implements JsonDocument {
    private final Host master;
    private final SnapshotName name;

    KeptSnapshot(Host master, SnapshotName name) {
        this.master = master;
        this.name = name;
    }

    /** The host that has the snapshot: a master, or for one of a timer a member of etcd. */
    public Host master() {
        return master;
    }

    /** The name of the snapshot's directory in {@code /var/lib/kha/backups}, or in the timer's directory. */
    public String name() {
        return name.toString();
    }

    /** When the snapshot was taken, by its host's clock. */
    public Instant taken() {
        return name.taken();
    }

    /** What kha was about to do: {@code upgrade}, {@code rotation} or {@code restore}. For a snapshot of a timer, {@code timer}. */
    public String before() {
        return name.kind();
    }

    /** Whether a timer took the snapshot. It has no keys then, and gets those of a master when it is copied or restored. */
    public boolean byTimer() {
        return name.byTimer();
    }

    SnapshotName folder() {
        return name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeptSnapshot that && master.equals(that.master) && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(master, name);
    }

    @Override
    public String toString() {
        return name + " on " + master;
    }
}
