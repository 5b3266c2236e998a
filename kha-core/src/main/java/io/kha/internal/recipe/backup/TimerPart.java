package io.kha.internal.recipe.backup;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads when each member's timer took its newest snapshot. */
public final class TimerPart implements StatusPart {
    static Optional<Instant> newest(Seen member, Cluster cluster) {
        return SnapshotName.ofTimer(member, TimerFiles.folder(member.host(), cluster)).stream()
                .map(SnapshotName::taken)
                .max(Comparator.naturalOrder());
    }

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return TimerFiles.members(cluster);
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(SnapshotName.list(TimerFiles.folder(scope.host(), scope.cluster())));
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        status.member(seen.host().name()).snapshot = newest(seen, fleet.cluster());
    }
}
