package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.Host;
import io.kha.internal.model.ReadName;
import io.kha.step.Fleet;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.List;
import java.util.Optional;

/** Finds operations and reads in the wrong place: the API has no files, and a host's shell has no Kubernetes objects. */
final class PlacementCheck {
    private static final String REMEDY = "read Kubernetes objects from Fleet.API, and everything else from hosts";

    private PlacementCheck() {}

    /** An error if a step has an operation that does not work where the step is placed. */
    static Optional<Diagnostic> in(Graph.Node node, List<Op> ops) {
        boolean api = node.host().equals(Fleet.API);
        return ops.stream()
                // The engine runs a gate for the node that it names.
                .filter(op -> !(op instanceof Op.AwaitGate wait && wait.node().isPresent()))
                .filter(op -> api != (op instanceof Op.Api || op instanceof Op.AwaitCondition))
                .findFirst()
                .map(op -> Diagnostic.error(
                        node.step().id() + " on " + node.host(),
                        api
                                ? "the step is placed on the Kubernetes API but has an operation for a host: "
                                        + op.describe()
                                : "the step is placed on a host but has an operation for the Kubernetes API: "
                                        + op.describe(),
                        api
                                ? "move the operation to a step that is placed on hosts"
                                : "move the operation to a separate step that is placed on Fleet.API"));
    }

    /** An error if a step reads something from a place that cannot answer it. */
    static Optional<Diagnostic> in(Graph.Node node, Host host, Read<?> read) {
        return fits(host, read)
                ? Optional.empty()
                : Optional.of(Diagnostic.error(
                        node.step().id() + " on " + node.host(), "the step " + asks(host, read), REMEDY));
    }

    /** Fails if a check reads something from a place that cannot answer it. */
    static void require(Host host, Read<?> read) {
        if (!fits(host, read)) {
            throw new IllegalArgumentException("the check " + asks(host, read) + ": " + REMEDY);
        }
    }

    private static boolean fits(Host host, Read<?> read) {
        return host.equals(Fleet.API) == read instanceof Read.Api;
    }

    private static String asks(Host host, Read<?> read) {
        return (read instanceof Read.Api
                        ? "reads a Kubernetes object from the host " + host + ": "
                        : "reads from the Kubernetes API what only a host can answer: ")
                + ReadName.of(read);
    }
}
