package io.kha;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A snapshot of etcd on one of the cluster's hosts. Either kha has kept it with the cluster's keys before an upgrade, a rotation or a
 * restore, or a {@link SnapshotTimer} has taken it.
 *
 * @param name the name of the snapshot's own directory
 * @param taken when the snapshot was taken, by its host's clock
 * @param master the host that has the snapshot: a master, or for one of a timer a member of etcd
 * @param before what kha was about to do: {@code upgrade}, {@code rotation} or {@code restore}. For a snapshot of a timer, {@code timer}
 * @param directory where the snapshot is on that host: {@code /var/lib/kha/backups}, or the timer's directory
 * @see Kha#snapshots
 */
public record KeptSnapshot(
        String name,
        Instant taken,
        Host master,
        String before,
        @JsonIgnore String directory) implements JsonDocument {
    /** Whether a timer took the snapshot. It has no keys then, and gets those of a master when it is copied or restored. */
    @JsonProperty
    public boolean byTimer() {
        return before.equals("timer");
    }

    @JsonProperty("name")
    private String qualifiedName() {
        return master.name() + ":" + name;
    }

    @Override
    public String toString() {
        return name + " on " + master;
    }
}
