package io.kha;

import io.kha.internal.document.ProblemLayout;
import io.kha.internal.model.RootCauses;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import io.kha.internal.util.Shown;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A plan's problems for people, each shown once. */
final class ProblemsText {

    /** The most harmful first. Risky settings come last, because every plan of such a definition warns of them. */
    private static final List<ErrorCode> BY_HARM = List.of(
            ErrorCode.POSTPONED,
            ErrorCode.ETCD_QUORUM,
            ErrorCode.DRAIN_BLOCKED,
            ErrorCode.UNSAFE_CHANGE,
            ErrorCode.ETCD_PROBLEM,
            ErrorCode.CONTROL_PLANE_PROBLEM,
            ErrorCode.NETWORK_PROBLEM,
            ErrorCode.VERSION_SKEW,
            ErrorCode.NODE_PROBLEM,
            ErrorCode.ADDON_PROBLEM,
            ErrorCode.UNKNOWN, // and all that are not listed
            ErrorCode.HOST_LEFT_OUT,
            ErrorCode.INVALID_DEFINITION);

    private ProblemsText() {}

    static String errors(Plan plan) {
        return ProblemLayout.all(
                shownErrors(plan),
                plan.cluster().hosts(),
                Optional.of(plan.cluster().wording()));
    }

    /** The number of blocks that {@link #errors} shows. */
    static int errorCount(Plan plan) {
        return ProblemLayout.groups(shownErrors(plan), plan.cluster().hosts()).size();
    }

    /** In the order of the plan, except that a lost quorum comes first. */
    private static List<Diagnostic> shownErrors(Plan plan) {
        var errors = Diagnostics.errors(plan.diagnostics()).stream()
                .sorted(Comparator.comparing(it -> !it.code().equals(ErrorCode.ETCD_QUORUM)))
                .toList();
        return errors.stream().map(it -> withoutRepeatedRemedy(it, errors)).toList();
    }

    /** Refers to an earlier error in place of a long remedy whose actions that error has too, as after a lost quorum. */
    private static Diagnostic withoutRepeatedRemedy(Diagnostic error, List<Diagnostic> all) {
        var actions = actions(error);
        boolean isLong = error.remedies().stream().anyMatch(fix -> fix.lines().size() > 2);
        // Manual actions are all equal, whatever work they stand for.
        if (!isLong || actions.stream().allMatch(it -> it.kind().equals(Fix.Action.MANUAL))) {
            return error;
        }
        return all.stream()
                .takeWhile(it -> !it.code().equals(error.code()))
                .filter(it -> Collections.indexOfSubList(actions(it), actions) >= 0)
                .findFirst()
                .map(first -> "see " + ProblemLayout.label(first) + " above")
                .map(see -> error.withRemedies(see, List.of(Fix.of(see, List.of()))))
                .orElse(error);
    }

    private static List<Fix.Action> actions(Diagnostic problem) {
        return problem.remedies().stream()
                .flatMap(fix -> fix.actions().stream())
                .toList();
    }

    /** The root causes, with the number of steps that cannot be decided because of them. */
    static String causes(Plan plan) {
        long open = plan.steps().stream().filter(PlannedStep::open).count();
        var causes = plan.diagnostics().stream()
                .filter(ProblemsText::isCause)
                .map(cause -> ProblemLayout.block("cause", "", ProblemLayout.what(List.of(cause)), cause.remedies()))
                .collect(Collectors.joining());
        return causes.isEmpty() || open == 0 || !plan.errors().isEmpty()
                ? causes
                : causes + "  " + Shown.counted(open, "step") + " cannot be decided until this is fixed\n";
    }

    /** The highlights with the remedy of each outage, and without the steps that {@link #causes} has counted. */
    static List<Highlight> highlights(Plan plan) {
        boolean caused = plan.problems().stream().anyMatch(ProblemsText::isCause);
        var counted = plan.steps().stream()
                .filter(step -> caused && step.open())
                .map(PlannedStep::id)
                .toList();
        var shown = new ArrayList<Highlight>();
        for (var it : plan.parts.highlights) {
            if (!(it.kind().equals(Highlight.DUE) && counted.contains(it.subject()))) {
                shown.add(it);
            }
            plan.problems().stream()
                    .filter(problem -> repeats(problem, it))
                    .map(problem -> Highlight.of(it.kind(), "", "", "", List.of(), "  help: " + problem.remedy()))
                    .forEach(shown::add);
        }
        return shown;
    }

    /** Whether a warning is shown among the effects. A plan keeps an outage in both lists, because programs read either. */
    static boolean isEffect(Diagnostic problem, Plan plan) {
        return plan.parts.highlights.stream().anyMatch(it -> repeats(problem, it));
    }

    /** A warning is not shown again if an effect has the same text. */
    private static boolean repeats(Diagnostic problem, Highlight it) {
        return it.kind().equals(Highlight.EFFECT) && it.toString().equals(problem.what());
    }

    /** The other warnings, by harm. */
    static String warnings(Plan plan) {
        var warnings = plan.diagnostics().stream()
                .filter(it -> !it.isError() && !isCause(it) && !isEffect(it, plan) && !repeatsDisk(it, plan))
                .distinct()
                .sorted(Comparator.comparingInt(
                        it -> BY_HARM.indexOf(BY_HARM.contains(it.code()) ? it.code() : ErrorCode.UNKNOWN)))
                .toList();
        var hosts = plan.cluster().hosts();
        var names = hosts.stream().map(Host::name).collect(Collectors.toSet());
        return Lists.grouped(
                        warnings,
                        it -> names.contains(it.where())
                                ? List.<Object>of(it.code())
                                : List.<Object>of(it.code(), it.remedy()))
                .values()
                .stream()
                .map(alike ->
                        names.contains(alike.getFirst().where()) ? ProblemLayout.all(alike, hosts) : together(alike))
                .collect(Collectors.joining());
    }

    /** A bad disk is shown once: as an error, else with the work that waits for it, else as a warning. */
    private static boolean repeatsDisk(Diagnostic warning, Plan plan) {
        return actions(warning).stream().anyMatch(Remedy.REPAIR_DISK::is)
                && plan.diagnostics().stream()
                        .filter(it ->
                                !it.code().equals(warning.code()) && actions(it).equals(actions(warning)))
                        .anyMatch(it -> it.isError() || it.code().equals(ErrorCode.POSTPONED));
    }

    /** Warnings with one remedy, as for each workload of a drain, share a block if they share their place. */
    private static String together(List<Diagnostic> alike) {
        var first = alike.getFirst();
        if (alike.stream().anyMatch(it -> !it.where().equals(first.where()))) {
            return ProblemLayout.all(alike, List.of());
        }
        var where = first.code().equals(ErrorCode.POSTPONED) ? "" : ProblemLayout.place(first); // the code says it
        return ProblemLayout.block(ProblemLayout.label(first), where, ProblemLayout.what(alike), first.remedies());
    }

    private static boolean isCause(Diagnostic problem) {
        return problem.where().equals(RootCauses.IN_PLAN);
    }
}
