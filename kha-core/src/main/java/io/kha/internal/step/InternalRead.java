package io.kha.internal.step;

import io.kha.transport.Engine;
import io.kha.transport.Op;
import io.kha.transport.Read;

/** The reads that only kha's own steps use. */
public sealed interface InternalRead<A> extends Read.Internal<A> {

    /** The error for a read that a program has implemented itself. */
    static IllegalArgumentException unknown(Read.Internal<?> read) {
        return new IllegalArgumentException("kha has no read " + read.getClass().getName() + "; use Read.Command");
    }

    /** The names of the images that a container runtime holds. There is no answer if the runtime is installed but does not run. */
    record Images(Engine engine) implements InternalRead<ImageList> {}

    /** The state of a command that was started detached (see {@link Op.Exec#run()}). */
    record Run(String id) implements InternalRead<RunState> {}

    /** The state of a Docker container. */
    record Container(String name) implements InternalRead<ContainerState> {}
}
