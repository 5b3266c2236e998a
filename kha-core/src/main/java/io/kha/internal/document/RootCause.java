package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.internal.model.HostPlaceholders;
import io.kha.internal.step.Finding;
import io.kha.internal.util.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the root cause of a report: the most urgent error in one line, and what to do first.
 *
 * @param alike the most urgent finding, followed by those of other hosts that have the same cause
 */
public record RootCause(List<Finding> alike, HostPlaceholders placeholders) {
    /** The length up to which a remedy is short enough for the top of a report. */
    public static final int SHORT_REMEDY = 240;

    private static final int SHORT_CAUSE = 150;
    private static final int SHORT_LOG_LINE = 95;

    /** Has remedies as data only if it says more than the finding does. */
    Diagnostic diagnostic() {
        var first = alike.getFirst();
        var remedy = first.summary().remedy();
        var next = remedy.length() > SHORT_REMEDY ? "follow the remedy of the first error below" : remedy;
        var likewise = likewise(next);
        boolean saysMore =
                first.hasOwnCause() || !remedy.equals(first.diagnostic().remedy());
        return Diagnostic.error("", (hosts().isEmpty() ? "" : Lists.few(hosts()) + ": ") + oneLine(first), "")
                .withCode(first.code())
                .withRemedies(next + likewise.map(" "::concat).orElse(""), saysMore ? remedies(likewise) : List.of());
    }

    private List<String> hosts() {
        return alike.stream()
                .flatMap(it -> it.summary().hosts().stream())
                .distinct()
                .toList();
    }

    /** Names the other hosts if the words of a remedy name only one. */
    private Optional<String> likewise(String remedy) {
        var others = hosts().stream()
                .filter(host -> placeholders.in(remedy, host).equals(remedy))
                .toList();
        boolean isForOne = alike.getFirst().summary().hosts().size() == 1 && others.size() == hosts().size() - 1;
        return isForOne && !others.isEmpty() ? Optional.of("(likewise " + Lists.few(others) + ")") : Optional.empty();
    }

    /** The first thing to do, and the alternatives whose calls the finding does not show. */
    private List<Fix> remedies(Optional<String> likewise) {
        var first = alike.getFirst();
        var ofFinding = first.diagnostic().remedies();
        var all = new ArrayList<>(first.summary().remedies());
        if (!all.isEmpty()
                && first.rank() == Finding.Rank.SILENT
                && first.code().equals(ErrorCode.HOST_UNREACHABLE)) {
            ProblemLayout.merged(alike.stream().map(Finding::summary).toList(), 0, Optional.empty())
                    .ifPresent(fix -> all.set(0, fix));
            return all;
        }
        if (first.summary().remedy().equals(first.diagnostic().remedy())) {
            all.clear();
            all.addAll(ofFinding);
        } else if (all.isEmpty()) {
            all.add(Fix.of(first.summary().remedy(), List.of()));
        } else {
            var calls = ofFinding.stream()
                    .flatMap(it -> it.actions().stream())
                    .filter(it -> it.kind().equals(Fix.Action.CALL))
                    .toList();
            all.subList(1, all.size()).removeIf(it -> calls.containsAll(it.actions()));
        }
        likewise.filter(_ -> !all.isEmpty()).ifPresent(words -> {
            var last = all.removeLast();
            all.add(Fix.of(last.text() + " " + words, last.actions()).withLines(Lists.with(last.lines(), words)));
        });
        return all;
    }

    /** A long cause goes without its details, or with only the end of the program's error, which says why. */
    private static String oneLine(Finding root) {
        var cause = root.summary();
        if (cause.what().length() <= SHORT_CAUSE) {
            return cause.what();
        }
        var logged = String.join(" ", cause.details());
        int excess = logged.length() - SHORT_LOG_LINE;
        if (excess > 0) {
            return cause.headline() + ": ... " + logged.substring(excess).replaceFirst("^\\S* ", "");
        }
        return root.hasOwnCause() ? cause.what() : root.diagnostic().headline();
    }
}
