package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.step.Fleet;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Tells, for one call, which hosts belong to other clusters. The defaults know of none. */
public interface Owners {
    /** What is still to be read of a host to tell whose it is. */
    default List<Read<?>> reads(Host host) {
        return List.of();
    }

    /** Judges hosts that were just read. Throws if the masters are not those of the cluster. */
    default void judge(Collection<Host> hosts, Fleet fleet) {}

    /** The hosts that were found to belong to other clusters, each with its error. */
    default Map<Host, Diagnostic> foreign() {
        return Map.of();
    }

    /** Whether the answers so far show that a cluster of another name has claimed a host. */
    default boolean hasOtherName(Host host, Fleet fleet) {
        return false;
    }
}
