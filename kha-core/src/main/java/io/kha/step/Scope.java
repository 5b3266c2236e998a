package io.kha.step;

import io.kha.Cluster;
import io.kha.Host;

/** What is known before anything has been read. kha implements this interface. */
public interface Scope {

    /** The host to read, or {@link Fleet#API}. */
    Host host();

    /** The definition of the cluster. */
    Cluster cluster();
}
