package io.kha.internal.recipe.endpoint;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.Leader;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.HostAddresses;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StatusValues;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;

/** Finds the master that holds the VIP. */
public final class VipPart implements StatusPart {

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return cluster.endpoint().vip().isPresent() ? cluster.masters() : List.of();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return List.of(HostAddresses.READ);
    }

    @Override
    public boolean findsLeaders() {
        return true;
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        var masters = fleet.cluster().masters();
        if (has(seen, fleet)) {
            status.leads(Leader.VIP, seen.host().name(), null);
        } else if (fleet.answering(masters).size() == masters.size()
                && masters.stream().noneMatch(m -> has(fleet.seen(m), fleet))) {
            status.nobodyLeads(Leader.VIP, "no master has the address");
        }
    }

    private static boolean has(Seen seen, Fleet fleet) {
        var vip = fleet.cluster().endpoint().vip().orElseThrow();
        return VipCheck.has(CommandOutput.of(seen, HostAddresses.READ), vip.address());
    }
}
