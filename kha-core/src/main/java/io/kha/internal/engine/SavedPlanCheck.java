package io.kha.internal.engine;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Highlight;
import io.kha.Host;
import io.kha.Plan;
import io.kha.PlannedStep;
import io.kha.internal.document.PlanInternals;
import io.kha.internal.remedy.Retry;
import io.kha.internal.step.Failures;
import io.kha.internal.step.Rewrite;
import io.kha.internal.util.Build;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import io.kha.step.Fleet;
import io.kha.transport.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a saved plan with a plan made now. The new plan may need less, for example after a run that was aborted, but never more. Hosts
 * on which nothing of the saved plan was applied yet must look as they did.
 */
final class SavedPlanCheck {
    private final PlanBounds bounds;
    private final Map<List<String>, PlannedStep> shown;
    private final Set<String> changed = new HashSet<>();
    private final Map<String, Host> hosts = new HashMap<>();

    private SavedPlanCheck(Plan saved, Plan now) {
        this.bounds = new PlanBounds(saved);
        this.shown = byPlace(saved);
        Lists.concat(now.cluster().hosts(), now.cluster().leaving(), List.of(Fleet.API))
                .forEach(host -> hosts.put(host.name(), host));
        var left = byPlace(now);
        for (var step : saved.steps()) {
            var same = left.get(place(step));
            if (same == null
                    || same.ops().size() < step.ops().size()
                    || withoutWaits(same) < withoutWaits(step) // a host that is back may wait for more
                    || !commands(same).containsAll(commands(step)) // only a part of one is left
                    || ReadDigests.ownChanged(step)) {
                changed.add(step.host());
            }
        }
    }

    /** Why the saved plan cannot be applied; empty if it covers everything that is needed now. */
    static List<Diagnostic> stale(Plan saved, Plan now, Planner planner, Supplier<List<Highlight>> edits) {
        if (saved.isForAnotherDefinition()) {
            return List.of(
                    Retry.after(
                            Failures.of(
                                    ErrorCode.OTHER_DEFINITION,
                                    saved.cluster().name(),
                                    "plan",
                                    otherBuild(saved) + "the plan was saved for another definition: "
                                            + difference(saved, edits.get()),
                                    // Always said, because builds without a commit cannot be told apart.
                                    "plan again with this definition. If it is unchanged, another version of kha read its files differently, such as their CRLF line endings")));
        }
        var missing = MissingSteps.refusal(saved, step -> planner.ops(step).isPresent());
        if (missing.isPresent()) {
            return List.of(missing.get());
        }
        var errors = now.errors();
        if (!errors.isEmpty()) {
            return Lists.concat(List.of(Failures.ofPlan(errors.getFirst())), errors.subList(1, errors.size()));
        }
        var wording = saved.cluster().wording();
        if (PlanInternals.touchesKured(now) && !PlanInternals.touchesKured(saved)) {
            var why = otherBuild(saved)
                    + "an apply now has to take or release kured's lock, which the saved plan does not show";
            return List.of(Failures.of(
                    ErrorCode.STALE_PLAN, saved.cluster().name(), "plan", why, FailureRemedies.REVIEW, wording));
        }
        var held = new SavedPlanCheck(saved, now);
        return now.steps().stream()
                .flatMap(step -> planner.ops(step).stream()
                        .filter(needed -> needed.stream().anyMatch(Op::changes)) // to wait is always allowed
                        .flatMap(needed -> held.whyNot(step, needed, planner.digests()).stream())
                        .map(why -> Failures.of(
                                ErrorCode.STALE_PLAN, step.host(), step.id(), why, FailureRemedies.REVIEW, wording)))
                .findFirst()
                .or(() -> LossBounds.refusal(saved, now.steps()))
                .map(why -> Failures.withOutput(why, otherBuild(saved) + why.output()))
                .stream()
                .toList();
    }

    /** A plan lacks its definition, but one with steps has that definition's edits since the last apply. */
    private static String difference(Plan saved, List<Highlight> now) {
        var sides = Stream.concat(
                        only("the plan", saved.highlights(), now), only("this definition", now, saved.highlights()))
                .collect(Collectors.joining(", and "));
        return sides.isEmpty() || saved.isEmpty() || saved.revision() == 0
                ? "the difference is in a setting, a manifest, chart values or a file that the definition names"
                : Shown.visible(sides);
    }

    private static Stream<String> only(String side, List<Highlight> own, List<Highlight> other) {
        var texts = other.stream().map(Highlight::toString).toList(); // earlier formats lack an edit's action and hosts
        var edits = own.stream()
                .filter(it -> it.kind().equals(Highlight.EDIT) && !texts.contains(it.toString()))
                .map(it -> "\"" + it + "\"")
                .toList();
        return edits.isEmpty() ? Stream.empty() : Stream.of("only " + side + " has " + Lists.few(edits));
    }

    /** Scripts and reads change between builds, which is then the likely cause. */
    private static String otherBuild(Plan saved) {
        var kha = PlanInternals.origin(saved).kha();
        return kha.equals(Build.current().toString())
                ? ""
                : "the saved plan comes from "
                        + (kha.isEmpty() ? "an earlier version of kha" : "kha " + Shown.plain(kha))
                        + ", and this is kha " + Build.current() + ": ";
    }

    /** Whether the hosts differ from what a plan made now wants. To wait changes nothing. */
    static boolean hasWork(Plan now, Planner planner) {
        return !now.errors().isEmpty()
                || now.steps().stream()
                        .flatMap(step -> planner.ops(step).stream())
                        .anyMatch(ops -> ops.stream().anyMatch(Op::changes));
    }

    private Optional<String> whyNot(PlannedStep now, List<Op> ops, ReadDigests digests) {
        var before = shown.get(place(now));
        if (before == null) {
            return Optional.of(
                    "the saved plan does not show this step, which has become necessary since (" + now.reason() + ")");
        }
        var other =
                "the saved plan shows other changes for this step: the host, a secret, a local file or kha has changed since";
        return digests.differing(ReadDigests.after(before, changed), now, hosts)
                .map(host -> "the state that this step was planned for has changed since the plan was saved, on "
                        + Shown.plain(host))
                .or(() -> bounds.beyond(now.id(), now.host(), ops).map(what -> other + " (" + what + ")"))
                .or(() -> Optional.of(other)
                        .filter(_ -> !changed.contains(now.host()) && !within(before.diff(), now.diff())));
    }

    /**
     * Whether the saved plan shows every line of a file that will change. Lines of files start with two spaces; the others are kha's own
     * words.
     */
    private static boolean within(List<String> shown, List<String> now) {
        var left = new ArrayList<>(shown);
        return now.stream().filter(line -> line.startsWith("  ")).allMatch(left::remove);
    }

    private static long withoutWaits(PlannedStep step) {
        return step.ops().stream().filter(op -> !op.kind().equals("await")).count();
    }

    private static List<Map<String, String>> commands(PlannedStep step) {
        return step.ops().stream()
                .filter(op -> op.kind().equals("run"))
                .map(Rewrite::comparable)
                .toList();
    }

    private static Map<List<String>, PlannedStep> byPlace(Plan plan) {
        return plan.steps().stream().collect(Collectors.toMap(SavedPlanCheck::place, Function.identity()));
    }

    private static List<String> place(PlannedStep step) {
        return List.of(step.id(), step.host());
    }
}
