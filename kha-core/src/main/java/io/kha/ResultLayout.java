package io.kha;

import io.kha.internal.document.ProblemLayout;
import io.kha.internal.document.Unhealthy;
import io.kha.internal.model.CheckIds;
import io.kha.internal.remedy.Statement;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.step.Symptom;
import io.kha.internal.util.Diagnostics;
import io.kha.transport.CommandAnswer;
import io.kha.transport.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lays out exceptions, outcomes and reports with {@link ProblemLayout}, without the ids of steps and checks. */
final class ResultLayout {

    /** How many rows of 100 columns a failure gives to a command's output, so that it fits a screen of 30 rows. */
    private static final int OUTPUT_ROWS = 14;

    private static final int NAMED_HOSTS = 10;

    /** How many rows of a report fit such a screen, together with a notice above and the prompt below. */
    private static final int REPORT_ROWS = 28;

    private ResultLayout() {}

    /** An exception that was made of its problems gets a block for each, and its summary as the last line. */
    static String of(KhaException error) {
        if (error.getCause() instanceof Unhealthy cause && cause.report().isPresent()) {
            return of(cause.report().get()) + "\n" + cause.getMessage();
        }
        var message = String.valueOf(error.getMessage()).strip();
        var whole = ProblemLayout.label(Problem.Severity.ERROR, error.code()) + ": " + message;
        if (error instanceof TransportException
                && !error.diagnostics().getFirst().details().isEmpty()) {
            return ProblemLayout.all(error.diagnostics(), List.of());
        }
        if (error instanceof RunFailedException run) {
            return run.outcome()
                    .map(ResultLayout::of)
                    .or(() -> run.report().map(ResultLayout::of))
                    .orElse(whole);
        }
        return error.summary()
                .map(summary -> ProblemLayout.all(Diagnostics.errors(error.diagnostics()), List.of()) + summary)
                .orElse(whole);
    }

    static String of(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Applied applied -> applied.toString();
            case Outcome.Failed failed -> failed(failed);
            case Outcome.Cancelled cancelled -> stopped(cancelled);
        };
    }

    private static String stopped(Outcome.Cancelled outcome) {
        var why = outcome.cause().map(it -> it.as(Problem.Severity.WARNING, ""));
        return outcome.counts() + "\n" + ProblemLayout.all(why.stream().toList(), List.of());
    }

    /** The start of a long output comes before the block, where it may scroll away without taking the headline along. */
    private static String failed(Outcome.Failed outcome) {
        var it = outcome.failure();
        // Failure has one text for kha's message and for a command's output.
        var output = it.said().strip().lines().toList();
        var what = new ArrayList<String>();
        if (it.operation().isEmpty() && !output.isEmpty()) {
            what.add(output.getFirst());
            output = output.subList(1, output.size());
        } else if (outcome.code().equals(ErrorCode.WAIT_TIMED_OUT)
                && !it.operation().isEmpty()) {
            what.add("timed out: " + it.operation());
        } else {
            what.add("an operation " + (it.exit() == CommandAnswer.NO_TIME ? "timed out or was killed" : "failed")
                    + (it.exit() < 0 ? "" : " (exit status " + it.exit() + ")"));
            what.addAll(it.operation().isEmpty() ? List.of() : List.of("  operation: " + it.operation()));
        }
        int early = output.size();
        for (int rows = 0; early > 0 && rows < OUTPUT_ROWS; ) {
            rows += 1 + output.get(--early).length() / 96;
        }
        output.stream().skip(early).forEach(line -> what.add(ProblemLayout.OUTPUT + line));
        var step = outcome.remaining().steps().stream()
                .filter(planned -> planned.id().equals(it.step()))
                .findFirst()
                .map(planned -> ", in the step \"" + planned.title() + '"')
                .orElse("");
        var label = ProblemLayout.label(Problem.Severity.ERROR, outcome.code());
        // A refused plan may have several diagnostics, of which the failure repeats one.
        var help = outcome.diagnostics().size() == 1
                ? outcome.diagnostics().getFirst().remedies()
                : List.of(Fix.of(it.remedy(), List.of()));
        return (early == 0 ? "" : "Earlier output of the failure below:\n" + quoted(output.subList(0, early)) + "\n")
                + ProblemLayout.block(label, it.host() + step, what, help)
                + (outcome.isRefusal() ? "" : "the apply failed: ")
                + outcome.counts();
    }

    private static String quoted(List<String> output) {
        return output.stream().map(line -> ProblemLayout.OUTPUT + line + "\n").collect(Collectors.joining());
    }

    /** An outage or a risk comes first. Otherwise the verdict does, which scripts may read. */
    static String of(Report report) {
        var verdict = report.verdict();
        var text = new StringBuilder(report.health()
                .filter(it -> !report.healthy() && it.state() != Health.State.HEALTHY)
                .map(it -> it + "\n" + report.counts())
                .orElse(verdict));
        var causes = CheckIds.causes(report.checks());
        var groups = causes.groups(report.findings());
        var diagnostics = report.diagnostics();
        var summary = causes.summary(report.findings());
        text.append('\n');
        List<Fix> next = List.of();
        if (summary.isPresent() && hasSummary(groups.getFirst().getFirst())) {
            next = next(groups.getFirst(), summary.get().next());
            text.append("  cause: " + summary.get().cause() + "\n");
            text.append(ProblemLayout.items("  next: ", next));
        }
        text.append(groups.isEmpty() ? "  " : "\n");
        for (var group : groups) {
            var said = group.equals(groups.getFirst()) ? next : List.<Fix>of();
            text.append(ProblemLayout.alike(
                    group.stream()
                            .map(it -> brief(diagnostics.get(report.findings().indexOf(it.finding())), it, said))
                            .toList(),
                    NAMED_HOSTS,
                    Optional.empty()));
            int more = group.stream().mapToInt(it -> it.brief().consequences()).sum();
            if (more > 0) {
                text.append(
                        "  note: this also explains " + more + (more == 1 ? " other finding\n" : " other findings\n"));
            }
        }
        var all = (text + CheckIds.leaders(report.checks())).stripTrailing();
        boolean scrolls = ProblemLayout.wrapped(all, 100).lines().count() > REPORT_ROWS;
        return scrolls ? all + "\n\n" + verdict : all;
    }

    /** The first thing to do about the root cause, and the alternatives whose calls its block does not show. */
    private static List<Fix> next(List<Symptom> root, String advice) {
        var first = root.getFirst();
        var below = first.diagnostic().remedies();
        var next = new ArrayList<>(first.brief().fixes());
        if (isUnreachable(first) && !next.isEmpty()) {
            var alike = root.stream()
                    .map(it -> it.diagnostic().withRemedies("", it.brief().fixes()))
                    .toList();
            ProblemLayout.merged(alike, 0, Optional.empty()).ifPresent(fix -> next.set(0, fix));
        } else if (advice.equals(first.finding().remedy())) {
            return below;
        } else if (next.isEmpty() || !advice.equals(first.brief().next())) {
            return List.of(Fix.of(advice, List.of()));
        } else {
            var calls = below.stream()
                    .flatMap(it -> it.actions().stream())
                    .filter(it -> it.kind().equals(Fix.Action.CALL))
                    .toList();
            next.subList(1, next.size()).removeIf(it -> calls.containsAll(it.actions()));
        }
        return List.copyOf(next);
    }

    /** The summary for an unreachable host has all the advice of its finding. */
    private static boolean isUnreachable(Symptom symptom) {
        return symptom.brief().rank() == Rank.SILENT && symptom.code().equals(ErrorCode.HOST_UNREACHABLE);
    }

    /** Whether the summary would say more than the first block does. */
    private static boolean hasSummary(Symptom first) {
        return first.brief().hasOwnCause()
                || !first.brief().next().equals(first.finding().remedy());
    }

    /** A finding without the advice that the summary has given. */
    private static Diagnostic brief(Diagnostic it, Symptom symptom, List<Fix> said) {
        var own = symptom.diagnostic().remedies();
        boolean repeats = !said.isEmpty() && (isUnreachable(symptom) || said.containsAll(own));
        var shorter = Statement.of(symptom.brief().found()).to(it);
        return repeats ? shorter.withRemedies("", List.of()) : shorter;
    }
}
