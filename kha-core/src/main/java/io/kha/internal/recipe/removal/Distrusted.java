package io.kha.internal.recipe.removal;

import io.kha.Cluster;
import io.kha.internal.model.IpFamily;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.host.Firewall;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Has firewalld no longer trust hosts that have left. */
public final class Distrusted extends FixedReadsStep implements MaintenanceStep {
    public Distrusted() {
        super(
                StepId.LEAVING_FIREWALL,
                "firewall rules for removed hosts are deleted",
                List.of(new Read.Unit(Firewall.FIREWALLD), Firewall.ZONES));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return seen.unit(Firewall.FIREWALLD).isActive()
                        && leaving(fleet.cluster()).anyMatch(address -> Firewall.trusts(seen, address))
                ? change(fleet)
                : Decision.satisfied();
    }

    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return change(fleet);
    }

    private static Decision change(Fleet fleet) {
        return Decision.change("firewalld trusts a leaving host", op(leaving(fleet.cluster())));
    }

    private static Stream<String> leaving(Cluster cluster) {
        return cluster.leaving().stream().flatMap(host -> IpFamily.addresses(cluster, host).stream());
    }

    static Op op(Stream<String> sources) {
        return HostScript.of("distrust")
                .with(sources.toList())
                .attached(Duration.ofHours(1), Map.of(Firewall.ZONES, Op.Unsettled.UNSETTLED));
    }
}
