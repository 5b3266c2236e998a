package io.kha;

import io.kha.internal.recipe.backup.SnapshotName;
import java.time.Instant;
import java.util.Objects;

/**
 * A snapshot of etcd with the cluster's keys, which kha has kept on a master before an upgrade, a rotation or a restore. Immutable.
 *
 * @see Kha#snapshots
 */
public final class KeptSnapshot {
    private final Host master;
    private final SnapshotName name;

    KeptSnapshot(Host master, SnapshotName name) {
        this.master = master;
        this.name = name;
    }

    /** The master that has the snapshot. */
    public Host master() {
        return master;
    }

    /** The name of the snapshot's folder in {@code /var/lib/kha/backups}. */
    public String name() {
        return name.toString();
    }

    /** When the snapshot was taken, by the master's clock. */
    public Instant taken() {
        return name.taken();
    }

    /** What kha was about to do: {@code upgrade}, {@code rotation} or {@code restore}. */
    public String before() {
        return name.kind();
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
