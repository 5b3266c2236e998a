package io.kha.internal.recipe.base;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.internal.step.Interrupting;
import io.kha.transport.Op;
import java.util.List;
import java.util.Set;

/** A step whose work the cluster's users can feel. The plan warns of each outage that the cluster cannot hide. */
public interface Disruptive extends Interrupting {
    /** The outages that the planned operations cause on a host. */
    Set<Outage> outages(Host host, Cluster cluster, List<Op> ops);

    @Override
    default boolean interrupts(Host host, Cluster cluster, List<Op> ops) {
        return outages(host, cluster, ops).stream()
                .anyMatch(Set.of(Outage.APISERVER_RESTART, Outage.ETCD_RESTART, Outage.ETCD_DEFRAGMENTED)::contains);
    }
}
