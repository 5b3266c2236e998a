package io.kha.internal.simulation.faults;

import io.kha.testing.SimulatedHost;
import io.kha.transport.Op;
import io.kha.transport.OpResult;
import java.util.List;

/** Sees every operation that a controller has carried out on a host or on the cluster. Called with the fleet's lock held; may look, and throw errors. */
public interface Observer {
    Observer NONE = new Observer() {};

    /** An operation is about to be carried out, for the writer of an epoch. */
    default void before(SimulatedHost host, Op op, long epoch) {}

    /** The operation was carried out. */
    default void after(SimulatedHost host, Op op, OpResult result) {}

    /** A host is about to run a program: for an operation, a wait or a read, or with nobody waiting for it any more. */
    default void runs(SimulatedHost host, List<String> argv) {}

    /** A unit, a container or a static pod that ran is started anew. */
    default void restarted(SimulatedHost host, String program) {}

    /** These programs of a host are down, for a restart that takes time. */
    default void restarting(SimulatedHost host, List<String> programs) {}

    /** A writer is about to get the host's lease. */
    default void leases(SimulatedHost host, String holder) {}

    /** An act on the cluster is about to be carried out, for a writer. */
    default void acts(Op op, String writer) {}

    /** The operation was carried out. */
    default void acted(Op op, OpResult result) {}
}
