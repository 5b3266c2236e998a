package io.kha.internal.recipe.host;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.nodes.KubeletSkew;
import io.kha.internal.recipe.base.CommandOutput;
import io.kha.internal.recipe.base.OsRelease;
import io.kha.internal.recipe.state.DiskFault;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.HealthPart;
import io.kha.internal.step.Scope;
import io.kha.internal.step.StatusValues;
import io.kha.internal.util.Lists;
import io.kha.step.Seen;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/** Reads each host's operating system, and whether its disks take writes. */
public final class OsPart implements HealthPart {
    private static final Pattern NAME = Pattern.compile("(?m)^PRETTY_NAME=[\"']?([^\"'\\n]*)");

    @Override
    public Collection<Host> hosts(Cluster cluster) {
        return cluster.hosts();
    }

    @Override
    public List<Read<?>> reads(Scope scope) {
        return Lists.<Read<?>>with(OsRelease.READS, DiskFault.read(scope.host(), scope.cluster()), KubeletSkew.ADOPTED);
    }

    @Override
    public void add(Seen seen, Fleet fleet, StatusValues status) {
        var name = NAME.matcher(OsRelease.of(seen));
        if (name.find()) {
            status.host(seen.host().name()).os = name.group(1);
        }
        if (KubeletSkew.isKept(seen, fleet.cluster())) {
            status.instance(KEPT_KUBELET, seen.host().name(), true);
        }
        var probe = DiskFault.read(seen.host(), fleet.cluster());
        if (!DiskFault.of(seen, fleet.cluster()).isEmpty()) {
            status.instance(BAD_DISK, seen.host().name(), false);
        } else if (!seen.get(probe).ok()) {
            throw CommandOutput.unknown(seen, probe);
        }
    }
}
