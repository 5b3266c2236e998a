package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Health;
import io.kha.KhaException;
import io.kha.Outcome;
import io.kha.Problem;
import io.kha.Report;
import io.kha.RunFailedException;
import io.kha.internal.model.CheckIds;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.step.Symptom;
import io.kha.internal.util.Diagnostics;
import io.kha.transport.CommandAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lays out exceptions, outcomes and reports with {@link ProblemLayout}, without the ids of steps and checks. */
public final class ResultLayout {

    /** How many rows of 100 columns a failure gives to a command's output, so that it fits a screen of 30 rows. */
    private static final int OUTPUT_ROWS = 14;

    private static final int NAMED_HOSTS = 10;

    /** How many rows of a report fit such a screen, together with a notice above and the prompt below. */
    private static final int REPORT_ROWS = 28;

    private ResultLayout() {}

    /** The cause of a refusal that is shown as the report behind it, so that the root cause comes first. */
    public static final class Unhealthy extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient @Nullable Report report;

        public Unhealthy(String verdict, Report report) {
            super(verdict);
            this.report = report;
        }
    }

    /** A message that lists its problems gets a block for each, and its introduction as the last line. */
    public static String of(KhaException error) {
        if (error.getCause() instanceof Unhealthy cause && cause.report != null) {
            return of(cause.report) + "\n" + cause.getMessage();
        }
        var message = String.valueOf(error.getMessage()).strip();
        var whole = ProblemLayout.block(ProblemLayout.label(Problem.Severity.ERROR, error.code()), "", message, "");
        if (error instanceof RunFailedException run) {
            return run.outcome()
                    .map(ResultLayout::of)
                    .or(() -> run.report().map(ResultLayout::of))
                    .orElse(whole);
        }
        var errors = Diagnostics.errors(error.diagnostics());
        if (errors.stream().noneMatch(it -> message.endsWith(it.what() + ": " + it.remedy()))) {
            return whole;
        }
        int list = message.contains(":\n  - ")
                ? message.indexOf(":\n  - ")
                : message.indexOf(": " + errors.get(0).problem());
        return list < 0 ? whole : ProblemLayout.all(errors, List.of()) + message.substring(0, list);
    }

    public static String of(Outcome outcome) {
        return outcome.match(Object::toString, ResultLayout::failed, ResultLayout::stopped);
    }

    private static String stopped(Outcome.Cancelled outcome) {
        var counts = outcome.toString().split(": ", 2)[0];
        var label = ProblemLayout.label(Problem.Severity.WARNING, Diagnostics.code(outcome.diagnostics()));
        return outcome.reason()
                .map(why -> counts + "\n" + ProblemLayout.block(label, "", why.what(), why.remedy()))
                .orElse(counts);
    }

    /** The start of a long output comes before the block, where it may scroll away without taking the headline along. */
    private static String failed(Outcome.Failed outcome) {
        var it = outcome.failure();
        var output = it.said().strip().lines().toList();
        var what = new StringBuilder();
        if (it.operation().isEmpty() && !output.isEmpty()) {
            what.append(output.get(0)).append('\n');
            output = output.subList(1, output.size());
        } else if (outcome.code().equals(ErrorCode.WAIT_TIMED_OUT)
                && it.operation().startsWith("wait until ")) {
            what.append(it.operation().replaceFirst("wait", "timed out waiting"))
                    .append('\n');
        } else {
            what.append("an operation ")
                    .append(it.exit() == CommandAnswer.NO_TIME ? "timed out or was killed" : "failed")
                    .append(it.exit() < 0 ? "\n" : " (exit status " + it.exit() + ")\n")
                    .append(it.operation().isEmpty() ? "" : "  operation: " + it.operation() + "\n");
        }
        int early = output.size();
        for (int rows = 0; early > 0 && rows < OUTPUT_ROWS; ) {
            rows += 1 + output.get(--early).length() / 96;
        }
        what.append(quoted(output.subList(early, output.size())));
        var step = outcome.remaining().steps().stream()
                .filter(planned -> planned.id().equals(it.step()))
                .findFirst()
                .map(planned -> ", in the step \"" + planned.title() + '"')
                .orElse("");
        var label = ProblemLayout.label(Problem.Severity.ERROR, outcome.code());
        var ending = outcome.toString().substring(it.message().length()).strip();
        return (early == 0 ? "" : "Earlier output of the failure below:\n" + quoted(output.subList(0, early)) + "\n")
                + ProblemLayout.block(label, it.host() + step, what.toString(), it.remedy())
                + (ending.contains("refused") ? ending : "the apply failed: " + ending);
    }

    private static String quoted(List<String> output) {
        return output.stream().map(line -> ProblemLayout.OUTPUT + line + "\n").collect(Collectors.joining());
    }

    /** An outage or a risk comes first. Otherwise the verdict does, which scripts may read. */
    public static String of(Report report) {
        var verdict = report.toString().split("\n", 2)[0];
        var text = new StringBuilder(report.health()
                .filter(it -> !report.healthy() && it.state() != Health.State.HEALTHY)
                .map(it -> it + "\n" + verdict.replace("; " + it, ""))
                .orElse(verdict));
        var causes = CheckIds.causes(report.checks());
        var groups = causes.groups(report.findings());
        var summary = causes.summary(report.findings());
        text.append('\n');
        List<String> next = List.of();
        if (!summary.isEmpty() && hasSummary(groups.get(0).get(0))) {
            next = next(groups.get(0), summary.get(1).substring("next: ".length()));
            text.append("  " + summary.get(0) + "\n").append(ProblemLayout.items("  next: ", String.join("; ", next)));
        }
        text.append(groups.isEmpty() ? "  " : "\n");
        for (var group : groups) {
            var said = group.equals(groups.get(0)) ? next : List.<String>of();
            text.append(ProblemLayout.alike(
                    group.stream().map(it -> brief(it, said)).toList(), NAMED_HOSTS));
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

    /** The first thing to do about the root cause, and the alternatives whose commands its block does not show. */
    private static List<String> next(List<Symptom> root, String advice) {
        var first = root.get(0);
        if (isUnreachable(first)) {
            var hosts = root.stream().map(it -> it.finding().host()).toList();
            return Clauses.sentences(ProblemLayout.forAll(first.brief().next(), hosts.get(0), hosts));
        }
        var next = new ArrayList<String>();
        for (var sentence : Clauses.sentences(advice)) {
            if (next.isEmpty()
                    || Clauses.snippets(sentence).stream()
                            .noneMatch(first.finding().remedy()::contains)) {
                next.add(sentence);
            }
        }
        return next;
    }

    /** The summary for an unreachable host has all the advice of its finding. */
    private static boolean isUnreachable(Symptom symptom) {
        return symptom.brief().rank() == Rank.SILENT && symptom.code().equals(ErrorCode.HOST_UNREACHABLE);
    }

    /** Whether the summary would say more than the first block does. */
    private static boolean hasSummary(Symptom first) {
        return !first.brief().cause().equals(first.brief().detail())
                || !first.brief().next().equals(first.finding().remedy());
    }

    /** A finding without the advice that the summary has given. */
    private static Diagnostic brief(Symptom symptom, List<String> said) {
        var it = symptom.finding();
        boolean repeats =
                !said.isEmpty() && (isUnreachable(symptom) || said.containsAll(Clauses.sentences(it.remedy())));
        var severity = Problem.Severity.valueOf(it.severity().name());
        return Diagnostic.of(
                symptom.code(), new Problem(severity, it.host(), symptom.brief().detail(), repeats ? "" : it.remedy()));
    }
}
