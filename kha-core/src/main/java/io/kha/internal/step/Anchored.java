package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Host;
import java.util.Collection;
import java.util.function.Function;

/**
 * The hosts of a step that a user has put before or after another step, its anchor. A placement cannot get further components, and
 * this way the anchor stays in every copy of it.
 *
 * @param strict whether a plan is refused if the order cannot hold across hosts. Otherwise it then holds on each host
 */
public record Anchored(
        Function<Cluster, ? extends Collection<Host>> hosts, String anchor, boolean before, boolean strict)
        implements Function<Cluster, Collection<Host>> {

    @Override
    public Collection<Host> apply(Cluster cluster) {
        return hosts.apply(cluster);
    }
}
