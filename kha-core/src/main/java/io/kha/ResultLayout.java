package io.kha;

import io.kha.internal.document.ProblemLayout;
import io.kha.internal.document.RootCause;
import io.kha.internal.document.Unhealthy;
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
        var whole = ProblemLayout.label(Diagnostic.Severity.ERROR, error.code()) + ": " + message;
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
            case Outcome.Cancelled cancelled -> OutcomeText.counts(cancelled) + "\n";
            case Outcome.Postponed it ->
                OutcomeText.counts(it) + "\n"
                        + ProblemLayout.all(List.of(it.reason().as(Diagnostic.Severity.WARNING, "")), List.of());
        };
    }

    /** The start of a long output comes before the block, where it may scroll away without taking the headline along. */
    private static String failed(Outcome.Failed outcome) {
        var it = outcome.failure();
        var output = it.output().strip().lines().toList();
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
        var label = ProblemLayout.label(Diagnostic.Severity.ERROR, outcome.code());
        return (early == 0 ? "" : "Earlier output of the failure below:\n" + quoted(output.subList(0, early)) + "\n")
                + ProblemLayout.block(label, it.host() + step, what, it.remedies())
                + (OutcomeText.isRefusal(outcome) ? "" : "the apply failed: ")
                + OutcomeText.counts(outcome);
    }

    private static String quoted(List<String> output) {
        return output.stream().map(line -> ProblemLayout.OUTPUT + line + "\n").collect(Collectors.joining());
    }

    /** A state that is not healthy comes first. Otherwise the verdict does, which scripts may read. */
    static String of(Report report) {
        var verdict = report.verdict();
        var text = new StringBuilder(report.health()
                .filter(it -> it.state() != Health.State.HEALTHY)
                .map(it -> it + "\n" + report.counts())
                .orElse(verdict));
        var groups = report.groups();
        var next = report.rootCause().map(ResultLayout::next).orElse(List.of());
        text.append('\n');
        if (!next.isEmpty()) {
            report.untoldCause().ifPresent(it -> text.append("  cause: " + it + "\n"));
            text.append(ProblemLayout.items("  next: ", next));
        }
        text.append(groups.isEmpty() ? "  " : "\n");
        for (var group : groups) {
            var said = group.equals(groups.getFirst()) ? next : List.<Fix>of();
            text.append(ProblemLayout.alike(
                    group.findings().stream().map(it -> without(said, it)).toList(), NAMED_HOSTS, Optional.empty()));
            int more = group.consequences();
            if (more > 0) {
                text.append(
                        "  note: this also explains " + more + (more == 1 ? " other finding\n" : " other findings\n"));
            }
        }
        var all = (text + report.leaders()).stripTrailing();
        boolean scrolls = ProblemLayout.wrapped(all, 100).lines().count() > REPORT_ROWS;
        return scrolls ? all + "\n\n" + verdict : all;
    }

    /** The remedies of a root cause, or its short text in place of long ones. An unreachable host's finding is shown without its own. */
    private static List<Fix> next(Diagnostic cause) {
        boolean isLong =
                cause.remedies().stream().mapToInt(it -> it.text().length()).sum() > RootCause.SHORT_REMEDY;
        return isLong && !cause.code().equals(ErrorCode.HOST_UNREACHABLE)
                ? List.of(Fix.of(cause.remedy(), List.of()))
                : cause.remedies();
    }

    /** A finding without the advice that the root cause has given. That for an unreachable host has all of it. */
    private static Diagnostic without(List<Fix> said, Diagnostic it) {
        var shown = said.stream().map(Fix::text).toList();
        boolean repeats = !said.isEmpty()
                && (it.code().equals(ErrorCode.HOST_UNREACHABLE)
                        || it.remedies().stream().map(Fix::text).allMatch(shown::contains));
        return repeats ? it.withRemedies("", List.of()) : it;
    }
}
