package io.kha.internal.step;

import io.kha.Gate;
import io.kha.Host;
import io.kha.transport.Content;
import io.kha.transport.Engine;
import io.kha.transport.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The operations that only kha's own steps use. */
public sealed interface InternalOp extends Op.Internal {

    /** The error for an operation that a program has implemented itself. */
    static IllegalArgumentException unknown(Op.Internal op) {
        return new IllegalArgumentException(
                "kha has no operation " + op.getClass().getName() + "; use Op.Exec");
    }

    /**
     * Waits until one of the definition's gates has passed for a node. kha runs the gate itself, so no transport gets this operation.
     *
     * @param gate the gate
     * @param afterReturn whether the node has been drained and is back; false before the drain
     * @param index the gate's position in its list, which tells equal gates apart
     * @param node the node, if the step does not run there
     */
    record AwaitGate(Gate gate, boolean afterReturn, int index, Optional<Host> node) implements InternalOp {
        @Override
        public String describe() {
            var name = node.map(Host::name).orElse("the node");
            return "wait until " + gate + " has passed, "
                    + (afterReturn ? "after " + name + "'s return" : "before the drain");
        }

        @Override
        public boolean changes() {
            return false;
        }

        @Override
        public Duration timeout() {
            return gate.timeout();
        }
    }

    /** Loads images from an archive in Docker's format, which is streamed from this machine. */
    record LoadImages(Engine engine, Content.Local archive, List<String> names) implements InternalOp {
        public LoadImages {
            names = List.copyOf(names);
        }

        @Override
        public String describe() {
            return "load " + String.join(", ", names);
        }

        @Override
        public Content content() {
            return archive;
        }

        @Override
        public Duration timeout() {
            return Duration.ofSeconds(120 + archive.size() / 200_000);
        }
    }

    /**
     * Waits until objects in the Kubernetes API have a condition ({@code status.conditions}) that is {@code True}. Also waits for named
     * objects that do not exist yet. Objects that are being deleted only count if they are named. kha reads the list again afterwards.
     *
     * @param what the condition in words, such as "4 nodes are Ready"
     * @param path the path of the list: {@code /api/v1/nodes}; or a URL ({@code http://192.168.60.81:30080/}) that has to answer, whatever
     *     the condition
     * @param names the names of objects that must have the condition
     * @param atLeast if not 0, the list must have at least this many objects, and all of them must have the condition
     * @param condition the type of the condition: {@code Ready}; or one of kha's own, which begin with {@code io.kha/}
     * @param deadline the time after which the wait fails; the failure contains the last state of each object without the condition
     * @param interval the time between two requests
     * @param excused the nodes that are out for repair. A wait for a rollout does not wait for pods that need one of them
     */
    record AwaitCondition(
            String what,
            String path,
            List<String> names,
            int atLeast,
            String condition,
            Duration deadline,
            Duration interval,
            List<String> excused)
            implements InternalOp {
        public AwaitCondition {
            names = List.copyOf(names);
            excused = List.copyOf(excused);
        }

        /** Creates a wait that excuses no node. */
        public AwaitCondition(
                String what,
                String path,
                List<String> names,
                int atLeast,
                String condition,
                Duration deadline,
                Duration interval) {
            this(what, path, names, atLeast, condition, deadline, interval, List.of());
        }

        @Override
        public String describe() {
            return "wait until " + what;
        }

        @Override
        public boolean changes() {
            return false;
        }

        @Override
        public Duration timeout() {
            return deadline;
        }
    }

    /** Runs a Docker container in the host's network. Replaces a container of the same name. */
    record RunContainer(ContainerSpec spec) implements InternalOp {
        @Override
        public String describe() {
            return "docker run " + spec.name() + " " + spec.image();
        }

        @Override
        public Duration timeout() {
            return Duration.ofMinutes(3);
        }
    }
}
