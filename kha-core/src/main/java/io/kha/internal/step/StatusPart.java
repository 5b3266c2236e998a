package io.kha.internal.step;

import io.kha.Cluster;
import io.kha.Host;
import io.kha.step.Check;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.Collection;
import java.util.List;

/** Reads one part of a cluster's status. Like a {@link Check}, a part has no side effects: kha makes the reads and passes the answers. */
public interface StatusPart {

    /** The hosts to read from, including {@link Fleet#API} if the part reads the Kubernetes API. */
    Collection<Host> hosts(Cluster cluster);

    /** The reads on one of these hosts. Nothing else can be read in {@link #add}. */
    List<Read<?>> reads(Scope scope);

    /** The reads to repeat once, because their answers show a failure that a slow host or a restart would explain too. */
    default List<Read<?>> doubted(Seen seen, Fleet fleet) {
        return List.of();
    }

    /** Whether the part finds leaders. {@link io.kha.Kha#verify} uses such parts too, because its report names the leaders. */
    default boolean findsLeaders() {
        return false;
    }

    /**
     * Adds the values from one host to the status. kha calls this once for each host that answered. After an {@link UnknownRead} the values added
     * so far stay, and the status lists the read as unknown.
     */
    void add(Seen seen, Fleet fleet, StatusValues status);
}
