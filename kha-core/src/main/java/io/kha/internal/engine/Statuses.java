package io.kha.internal.engine;

import io.kha.Cluster;
import io.kha.ClusterStatus;
import io.kha.Health;
import io.kha.internal.model.SafeDefault;
import io.kha.internal.releases.EndOfLife;
import io.kha.internal.step.StatusValues;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Makes a status of collected values, and adds what follows from them: the health, the end of life and outdated defaults. */
public final class Statuses {
    private static final Health UNKNOWN = new Health(Health.State.UNKNOWN, OptionalInt.empty(), "", false);

    private Statuses() {}

    public static ClusterStatus of(Cluster cluster, Instant at, Consumer<StatusValues> collect) {
        var values = new StatusValues(cluster, Redactor.of(cluster)::masked);
        collect.accept(values);
        var read = values.status(at, UNKNOWN, List.of(), Optional.empty());
        return values.status(
                at,
                new Redundancy(cluster, read, values.instances()).health(),
                SafeDefault.missing(cluster).stream().toList(),
                read.apiVersion().flatMap(EndOfLife::of).filter(day -> !day.isAfter(at)));
    }

    /** The same status with the health that checks have found. */
    static ClusterStatus judged(ClusterStatus it, Health health) {
        return new ClusterStatus(
                it.cluster(),
                it.at(),
                health,
                it.leaders(),
                it.hosts(),
                it.otherNodes(),
                it.etcd(),
                it.certificates(),
                it.unfinished(),
                it.unknown(),
                it.diagnostics(),
                it.endOfLife());
    }
}
