package io.kha;

import io.kha.internal.model.RootCauses;
import io.kha.internal.util.Lists;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A plan's problems for people: root causes, then errors, then warnings. */
final class ProblemsText {
    private ProblemsText() {}

    /** The root causes, with the number of steps that cannot be decided because of them. */
    static String causes(Plan plan) {
        long open = plan.steps().stream().filter(PlannedStep::open).count();
        var causes = plan.problems().stream()
                .filter(ProblemsText::isCause)
                .map(cause -> "! cause: " + cause.what() + "\n  next: " + cause.remedy() + "\n")
                .collect(Collectors.joining());
        return causes.isEmpty() || open == 0 || !plan.errors().isEmpty()
                ? causes
                : causes + "  " + Plan.counted(open, "step") + " cannot be decided until then\n";
    }

    /** The highlights without the steps that {@link #causes} has counted. */
    static List<Highlight> highlights(Plan plan) {
        if (plan.problems().stream().noneMatch(ProblemsText::isCause)) {
            return plan.highlights();
        }
        var open = plan.steps().stream()
                .filter(PlannedStep::open)
                .map(PlannedStep::id)
                .toList();
        return plan.highlights().stream()
                .filter(it -> !(it.kind().equals(Highlight.DUE) && open.contains(it.subject())))
                .toList();
    }

    /** The other problems. Of those that differ only in their host's name and address, the first stands for all. */
    static String others(Plan plan) {
        var addresses = plan.cluster().hosts().stream().collect(Collectors.toMap(Host::name, Host::address));
        var problems = Problem.merged(plan.problems()).stream()
                .filter(problem -> !isCause(problem))
                .sorted(Comparator.comparing(Problem::severity))
                .toList();
        return Lists.grouped(problems, it -> RootCauses.general(line(it), it.where(), addresses)).values().stream()
                .map(alike -> line(alike.get(0)) + likewise(alike.subList(1, alike.size())) + "\n")
                .collect(Collectors.joining());
    }

    private static String likewise(List<Problem> more) {
        return more.isEmpty()
                ? ""
                : more.stream().map(Problem::where).collect(Collectors.joining(", ", " (likewise ", ")"));
    }

    private static String line(Problem it) {
        return (it.severity() == Problem.Severity.ERROR ? "! error: " : Plan.postpones(it) ? "! " : "! warning: ") + it;
    }

    private static boolean isCause(Problem problem) {
        return problem.where().equals(RootCauses.IN_PLAN);
    }
}
