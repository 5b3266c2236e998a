package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Host;
import java.util.NoSuchElementException;

/** Finds a host whose name comes from the caller, so an unknown name is an invalid call and not a bug of kha. */
final class NamedHost {
    private NamedHost() {}

    static Host in(Cluster cluster, String name) {
        try {
            return cluster.host(name);
        } catch (NoSuchElementException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
