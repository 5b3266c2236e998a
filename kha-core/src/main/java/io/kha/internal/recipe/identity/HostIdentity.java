package io.kha.internal.recipe.identity;

import io.kha.internal.recipe.base.NeededOps;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Cells;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Content;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a host the cluster's identity, before the host gets any key. */
public final class HostIdentity extends FixedReadsStep implements MaintenanceStep {
    private final ClusterIdentity origin;

    /** @param origin the cluster of the backup that is being restored, if any */
    public HostIdentity(ClusterIdentity origin) {
        super(StepId.HOST_IDENTITY, "the cluster's identity is recorded on the host", Ownership.READS);
        this.origin = origin;
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var ownership = new Ownership(fleet);
        var has = ownership.of(seen.host());
        var wanted = fleet.cells().content(cell(fleet), identity -> Content.of(identity.text()));
        var right = has.id().isPresent()
                && (ownership.isInUse(seen.host()) // host/claim has refused the hosts of other clusters
                        || Content.of(has.text()).equals(wanted)
                        || ownership.masters().stream()
                                .anyMatch(master -> ownership.of(master).id().equals(has.id())));
        return right
                ? Decision.satisfied()
                : Decision.change(
                        "the host is not marked with the cluster's identity yet",
                        NeededOps.written(ClusterIdentity.FILE.path(), "0644", wanted));
    }

    /** The identity that hosts in use have, else a new one. What a half-done reset has left is never inherited. */
    private Cells.Cell<ClusterIdentity> cell(Fleet fleet) {
        return new Cells.Cell<>("identity", "the cluster's identity", making -> {
            var ownership = new Ownership(fleet);
            // A run that was cut off may have come to a worker first.
            return Stream.concat(ownership.witnesses().stream(), fleet.cluster().hosts().stream())
                    .filter(host -> Ownership.hasName(host, fleet) && ownership.isInUse(host))
                    .map(ownership::of)
                    .filter(identity -> identity.id().isPresent())
                    .findFirst()
                    .or(() -> derived(fleet, ownership))
                    .orElseGet(() -> origin.next(making));
        });
    }

    /** Every run gives a running cluster the same id, because the only host that an earlier run has marked may be away. */
    private Optional<ClusterIdentity> derived(Fleet fleet, Ownership ownership) {
        return ownership.masters().stream()
                .filter(master -> origin.equals(ClusterIdentity.NONE)
                        && fleet.advisory().seen(master).get(Roles.KUBELET).exists())
                .findFirst()
                .map(master ->
                        Content.of(master.address() + ownership.of(master).authorities()))
                .map(facts -> ClusterIdentity.of(facts.sha256().substring(0, 32), Stream.empty()));
    }
}
