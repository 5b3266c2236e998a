package io.kha.internal.engine;

import io.kha.Host;
import io.kha.Loss;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.StepLosses;
import io.kha.internal.step.CommandNote;
import io.kha.internal.step.Destructive;
import io.kha.internal.step.Drain;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.Rewrite;
import io.kha.internal.util.Lists;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import io.kha.transport.Read;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a step's losses against the approved plan right before the step runs. An apply can take hours, so the answers
 * of the step's host and of the API are read again, unless they came after the last change.
 */
final class LossCheck {
    private final Plan approved;
    private final Job job;
    private final Facts facts;
    private final LateReads reads;
    private final FirstFailure failure;
    private final Supplier<Fleet> now;

    /** For each step that is being checked, the count of answers from which on an answer is fresh. */
    private final Map<Graph.Node, Long> freshFrom = new HashMap<>();

    private final Set<Graph.Node> passed = new HashSet<>();
    private long lastChange;
    private boolean needless;

    LossCheck(Plan approved, Job job, Facts facts, LateReads reads, FirstFailure failure, Supplier<Fleet> now) {
        this.approved = approved;
        this.job = job;
        this.facts = facts;
        this.reads = reads;
        this.failure = failure;
        this.now = now;
    }

    /**
     * To be called when the hosts are read. A new cluster has nothing to lose, and what a restored one has is in its
     * backup.
     */
    void begin() {
        var cluster = approved.cluster();
        var isNew = cluster.masters().stream().anyMatch(master -> facts.find(master, Survey.ADMIN) != null)
                && Survey.mastersWithKubeconfig(cluster, facts).isEmpty();
        needless = isNew || job.restores();
    }

    /** To be called when a batch has ended, before its answers are stored. */
    void changed() {
        lastChange = facts.count();
    }

    /**
     * Whether a step has to wait for the check, or has failed it. Its host is woken when the answers have come.
     *
     * @param planned null if the plan does not show the step, which then only waits
     * @param first whether the host has no earlier operations to run first
     */
    boolean holds(Graph.Node node, @Nullable PlannedStep planned, List<Op> ops, boolean first) {
        if (needless || planned == null || passed.contains(node) || !mayLoseMore(node, planned, ops)) {
            return false;
        }
        if (!first) {
            return true;
        }
        var outdated = new HashMap<Host, Set<Read<?>>>();
        List<Loss> losses;
        try {
            losses = facts.watching(
                    freshFrom.computeIfAbsent(node, _ -> lastChange),
                    (host, read) -> outdated.computeIfAbsent(host, _ -> new LinkedHashSet<>())
                            .add(read),
                    () -> losses(node, planned, ops));
        } catch (UnknownRead u) {
            reads.unknown(node, u);
            return true;
        }
        for (var host : List.of(node.host(), Fleet.API)) {
            var again = outdated.get(host);
            if (again != null) {
                reads.again(node, host, again);
                return true;
            }
        }
        var refusal = LossBounds.refusal(approved, List.of(StepLosses.with(planned, losses)));
        refusal.ifPresentOrElse(failure::of, () -> passed.add(node));
        return refusal.isPresent();
    }

    /** A step that wipes its host, as the plan says, cannot destroy more. */
    private static boolean mayLoseMore(Graph.Node node, PlannedStep planned, List<Op> ops) {
        return ops.stream().anyMatch(Op::changes)
                && (namesLosses(node, ops)
                        || planned.ops().stream().anyMatch(op -> Rewrite.of(op).isPresent()))
                && planned.losses().stream().noneMatch(loss -> loss.kind().equals(Loss.HOST));
    }

    /** A drain checks its own losses. */
    private static boolean namesLosses(Graph.Node node, List<Op> ops) {
        return node.step() instanceof Destructive
                && ops.stream().noneMatch(op -> CommandNote.of(op, Drain.class).isPresent());
    }

    private List<Loss> losses(Graph.Node node, PlannedStep planned, List<Op> ops) {
        var fleet = now.get();
        var seen = fleet.seen(node.host());
        return Lists.concat(
                node.step() instanceof Destructive step && namesLosses(node, ops)
                        ? step.losses(seen, fleet)
                        : List.<Loss>of(),
                job.overwritten(planned, seen, fleet));
    }
}
