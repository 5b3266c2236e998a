package io.kha.internal.recipe.restore;

import io.kha.Cluster;
import io.kha.Cni;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.Fleet;
import io.kha.step.Seen;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Calico's IPAM is stored in the API, so a restore rolls it back. A sandbox that is newer than the restored data has an address that Calico
 * would give out again. Its pod gets a new sandbox, and older pods keep running.
 */
final class PodAddresses {
    private static final String SCRIPT = "restore-pods";

    /** The time of the data is from another machine's clock. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /** Canal has Calico's plugin too, but keeps its addresses on the host. */
    private static final Read.Command IPAM = Read.passing("grep", "-raqE", "calico-ipam", "/etc/cni/net.d");

    private PodAddresses() {}

    /** The host is asked, since a definition may leave the network to the user. */
    static List<Read<?>> reads(Cluster cluster) {
        return cluster.network().kind() == Cni.Kind.NONE ? List.of(IPAM) : List.of();
    }

    /** For a host whose kubelet has stopped. Needs {@link #reads}. */
    static List<Op> release(Restore restore, Seen seen, Fleet fleet) {
        var cluster = fleet.cluster();
        if (!Roles.isNode(seen)
                || reads(cluster).isEmpty()
                || !fleet.advisory().seen(seen.host()).get(IPAM).ok()) {
            return List.of();
        }
        long second = restore.backup()
                .map(backup -> backup.contents().taken().getEpochSecond())
                .or(() -> FormerCluster.of(fleet).map(former -> Restore.second(former.id())))
                .orElse(0L);
        var runtime = cluster.runtime().engine().name().toLowerCase(Locale.ROOT);
        var since = Instant.ofEpochSecond(second).minus(SKEW);
        return List.of(HostScript.of(SCRIPT, runtime, since.toString()).attached(Duration.ofMinutes(5), Map.of()));
    }

    static boolean areReleasedBy(List<Op> ops) {
        return !HostScript.subjects(SCRIPT, ops).isEmpty();
    }
}
