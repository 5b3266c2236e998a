package io.kha.internal.engine;

import io.kha.ErrorCode;
import io.kha.internal.model.ReadName;
import io.kha.internal.step.ErrorCodes;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Harmless;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Step;
import io.kha.step.UnknownRead;
import io.kha.transport.ApiAnswer;
import io.kha.transport.Read;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plans a user's step that lacks an answer because of earlier steps, and that has no {@link Step#bound} of its own. */
final class DefaultBound {
    private static final Pattern LIST = Pattern.compile("/(api|apis/[^/]+)/[^/]+(/namespaces/[^/]+)?/[^/?]+(\\?.*)?");

    private DefaultBound() {}

    /** The most that any step may do. */
    static Decision of(Graph.Node node, FleetView fleet, UnknownRead unknown) {
        boolean api = unknown.host().equals(Fleet.API);
        boolean later = unknown.why() == UnknownRead.Why.UNSETTLED;
        if (hasOwn(node.step()) || !(later || api && fleet.lacksControlPlane())) {
            return node.bound(fleet, unknown);
        }
        if (!later && !fleet.plansControlPlane()) {
            return ErrorCodes.refused(
                    ErrorCode.INVALID_RECIPE,
                    node.step().id(),
                    "the step needs the Kubernetes API before the cluster has one",
                    "place it later, such as after " + StepId.NODES_READY.id() + ", or override Step.bound");
        }
        // The objects may stay as they are, or be gone, as after a restore.
        var now = api && fleet.answers(Fleet.API)
                ? decided(node, fleet.assuming(fleet.advisory().seen(Fleet.API)::get))
                : Optional.<Decision>empty();
        return now.filter(it -> !(it instanceof Decision.Satisfied))
                .or(() ->
                        decided(node, fleet.assuming(DefaultBound::nothing)).filter(Decision.Change.class::isInstance))
                .or(() -> now)
                .orElseGet(() -> ErrorCodes.refused(
                        ErrorCode.INVALID_RECIPE,
                        node.step().id(),
                        "the step cannot be planned: " + ReadName.of(unknown.read()) + " of " + unknown.host()
                                + " is only known after earlier steps have run",
                        "override Step.bound, and return every operation that the step may run"));
    }

    /** Empty if the step lacks a further answer that reading cannot give. */
    private static Optional<Decision> decided(Graph.Node node, Fleet fleet) {
        try {
            return Optional.of(node.decide(fleet));
        } catch (UnknownRead u) {
            if (u.why() == UnknownRead.Why.UNASKED) {
                throw u;
            }
            return Optional.empty();
        }
    }

    private static ApiAnswer nothing(Read.Api read) {
        return LIST.matcher(read.path()).matches() ? new ApiAnswer(200, "{\"items\":[]}") : new ApiAnswer(404, "{}");
    }

    private static boolean hasOwn(Step step) {
        return Harmless.isOwn(step)
                || Stream.of(step.getClass().getMethods())
                        .noneMatch(it -> it.getName().equals("bound") && it.getDeclaringClass() == Step.class);
    }
}
