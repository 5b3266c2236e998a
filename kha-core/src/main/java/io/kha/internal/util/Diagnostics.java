package io.kha.internal.util;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Problem;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Makes diagnostics, and finds the one code for several. */
public final class Diagnostics {
    private Diagnostics() {}

    /** An error whose text may have several lines. */
    public static Diagnostic error(ErrorCode code, String where, String what, String remedy) {
        var line = what.strip().lines().map(String::strip).collect(Collectors.joining(" "));
        return Diagnostic.of(code, Problem.error(where, line, remedy));
    }

    public static List<Diagnostic> all(ErrorCode code, Collection<Problem> problems) {
        return problems.stream().map(it -> Diagnostic.of(code, it)).toList();
    }

    public static List<Problem> problems(Collection<Diagnostic> all) {
        return all.stream().map(Diagnostic::problem).toList();
    }

    public static List<Diagnostic> errors(Collection<Diagnostic> all) {
        return all.stream()
                .filter(it -> it.severity() == Problem.Severity.ERROR)
                .toList();
    }

    /** The code of the first error that a retry does not cure, or else of the first. */
    public static ErrorCode code(List<Diagnostic> all) {
        return all.stream()
                .min(Comparator.comparing(Diagnostic::severity)
                        .thenComparing(it -> it.code().retryable()))
                .map(Diagnostic::code)
                .orElse(ErrorCode.UNKNOWN);
    }
}
