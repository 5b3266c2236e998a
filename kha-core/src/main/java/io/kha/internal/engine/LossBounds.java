package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.StepLosses;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.CommandNote;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Drain;
import io.kha.internal.step.Failures;
import io.kha.internal.util.Lists;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps an apply from destroying what its plan does not name. */
final class LossBounds {
    private static final Set<String> OF_NODES = Set.of(Loss.POD, Loss.EMPTY_DIR, Loss.VOLUME, Loss.UNKNOWN);

    private LossBounds() {}

    /**
     * Why the plan cannot be applied; empty if it names all that these steps destroy. Things are compared by kind and name, because pods
     * move between nodes.
     */
    static Optional<Diagnostic> refusal(Plan plan, List<PlannedStep> now) {
        var named = plan.destroys().stream().map(LossBounds::key).collect(Collectors.toSet());
        var namespaces = plan.destroys().stream().map(LossBounds::namespace).collect(Collectors.toSet());
        var unnamed = losses(now)
                .filter(loss -> !loss.kind().equals(Loss.BACKUP_EDITS)) // earlier releases did not list these
                .filter(loss -> !isShortLived(loss) || !namespaces.contains(namespace(loss)))
                .filter(loss -> !named.contains(key(loss)))
                .filter(loss -> !(OF_NODES.contains(loss.kind()) && named.contains(List.of(Loss.UNKNOWN, loss.host()))))
                .toList();
        if (unnamed.isEmpty()) {
            return Optional.empty();
        }
        var first = unnamed.getFirst();
        if (first.kind().equals(Loss.UNKNOWN)) {
            return Optional.of(Failures.of(
                    ErrorCode.API_UNAVAILABLE,
                    first.host(),
                    first.step(),
                    "the Kubernetes API does not answer, so kha cannot check that the plan names all pods and local data that are lost on this node",
                    Retry.after("apply the plan again when the API answers")
                            .orAfter(", ", "or ", Remedy.RETRY, " and review the new plan"),
                    plan.cluster().wording()));
        }
        var others = unnamed.stream().map(LossBounds::key).distinct().count() - 1;
        return Optional.of(Failures.of(
                ErrorCode.STALE_PLAN,
                first.host(),
                first.step(),
                "the apply would destroy something that the plan does not name: " + first
                        + (others > 0 ? " (and " + others + " more)" : ""),
                Remedies.of(Remedy.RETRY, ", review what the new plan destroys, then apply it"),
                plan.cluster().wording()));
    }

    /** Gives a drain the losses that the plan names, as drain.sh takes them. Returns any other operation as it is. */
    static Op bounded(Op op, Plan plan) {
        if (!(op instanceof Op.Exec drain) || CommandNote.of(op, Drain.class).isEmpty()) {
            return op;
        }
        var named = plan.destroys().stream()
                .flatMap(loss -> switch (loss.kind()) {
                    case Loss.POD -> Stream.of(namespace(loss));
                    case Loss.EMPTY_DIR -> Stream.of(namespace(loss), key(loss));
                    case Loss.UNKNOWN -> Stream.of(key(loss));
                    default -> Stream.empty();
                })
                .map(parts -> String.join(":", parts))
                .distinct()
                .toList();
        var argv = Lists.concat(drain.argv(), named);
        return new Op.Exec(
                argv, drain.input(), drain.run(), drain.limit(), drain.makes(), drain.joins(), argv, drain.notes());
    }

    /**
     * The remaining steps of a plan. Pods that a finished step has evicted may now run on a node that is still to be drained, so the last
     * drain goes on naming their controllers.
     */
    static List<PlannedStep> carriedOver(Plan plan, List<PlannedStep> remaining, Graph graph) {
        var named = losses(remaining).map(LossBounds::key).collect(Collectors.toCollection(HashSet::new));
        var steps = new ArrayList<>(remaining);
        for (int i = steps.size() - 1; i >= 0; i--) {
            var step = steps.get(i);
            if (graph.at(step.id()).stream()
                    .limit(1)
                    .anyMatch(node -> node.step() instanceof Destructive d && d.drains())) {
                var losses = new ArrayList<>(step.losses());
                for (var loss : plan.destroys()) {
                    if (loss.kind().equals(Loss.EMPTY_DIR) && named.add(key(loss))) {
                        losses.add(
                                Loss.of(
                                        loss.kind(),
                                        step.host(),
                                        loss.name(),
                                        step.id(),
                                        "the workload's pods may have moved to a node that is not drained yet, and that drain deletes the data in their emptyDir volumes again"));
                    }
                }
                steps.set(i, StepLosses.with(step, losses));
                break;
            }
        }
        return steps;
    }

    private static Stream<Loss> losses(List<PlannedStep> steps) {
        return steps.stream().flatMap(step -> step.losses().stream());
    }

    /** Pods without a controller and Jobs come and go under new names. Compared by name, those of a CI system would outdate every plan. */
    private static boolean isShortLived(Loss loss) {
        return loss.kind().equals(Loss.POD)
                || loss.kind().equals(Loss.EMPTY_DIR) && loss.name().contains("/Job/");
    }

    private static List<String> namespace(Loss loss) {
        return List.of(loss.kind(), loss.name().replaceFirst("/.*", ""));
    }

    private static List<String> key(Loss loss) {
        return List.of(loss.kind(), loss.name());
    }
}
