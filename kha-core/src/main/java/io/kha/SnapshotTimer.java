package io.kha;

import io.kha.internal.util.CheckReturnValue;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Snapshots that every member of etcd takes by a timer, for {@link Maintenance#snapshots(SnapshotTimer)}. {@link Kha#snapshots} lists them.
 * They have no keys and stay on the members, so they do not replace a {@link Backup}. Immutable: every setter returns a new value. Values are
 * checked when a {@link Cluster} is built.
 */
@CheckReturnValue
public final class SnapshotTimer extends Setting {
    private Duration every = Duration.ZERO;
    private int keep = 5;
    private Optional<String> folder = Optional.empty();

    private SnapshotTimer() {}

    /**
     * A timer that keeps five snapshots on each member. The members take theirs at different times.
     *
     * @param interval whole minutes that divide an hour, or whole hours that divide a day
     */
    public static SnapshotTimer every(Duration interval) {
        return with(new SnapshotTimer(), v -> v.every = Objects.requireNonNull(interval, "every"));
    }

    /** Sets how many snapshots each member keeps. */
    public SnapshotTimer keep(int snapshots) {
        return with(this, v -> v.keep = snapshots);
    }

    /** Sets where the snapshots are kept. Each member makes a directory of its own in this one, and touches nothing else there. */
    public SnapshotTimer folder(String path) {
        return with(this, v -> v.folder = Optional.of(Objects.requireNonNull(path, "folder")));
    }

    /** The time between two snapshots of a member. */
    public Duration every() {
        return every;
    }

    /** How many snapshots each member keeps. */
    public int keep() {
        return keep;
    }

    /** The directory on the members; empty for kha's own, {@code /var/lib/kha/backups/timer}. */
    public Optional<String> folder() {
        return folder;
    }

    @Override
    public String toString() {
        return "a snapshot every " + every.toMinutes() + " min, " + keep + " kept";
    }
}
