package io.kha.step;

import io.kha.Cluster;
import io.kha.Host;
import java.time.Instant;
import java.util.List;

/** What is known of all hosts when a step decides. kha implements this interface. */
public interface Fleet {

    /** Stands for the cluster's Kubernetes API wherever a host is expected. Steps placed on it talk to the API. */
    Host API = new Host("kubernetes-api", "", 0);

    /** The definition of the cluster. */
    Cluster cluster();

    /** Returns what was read from a host, or from {@link #API}. For an unreachable host, every read throws {@link UnknownRead}. */
    Seen seen(Host host);

    /** Returns whether the host answered when it was last asked. */
    boolean answers(Host host);

    /** The time of the decision. */
    Instant now();

    /** Returns those of the given hosts that answer. */
    default List<Host> answering(List<Host> hosts) {
        return hosts.stream().filter(this::answers).toList();
    }
}
