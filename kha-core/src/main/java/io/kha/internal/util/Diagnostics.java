package io.kha.internal.util;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.Problem;
import io.kha.step.UnknownRead;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes diagnostics, and finds the one code for several. */
public final class Diagnostics {
    /** These are never the consequence of a host that does not answer, and no retry cures them. */
    private static final Set<ErrorCode> LASTING = Set.of(
            ErrorCode.HOST_KEY,
            ErrorCode.AUTHENTICATION_FAILED,
            ErrorCode.HOST_REFUSED,
            ErrorCode.PROTOCOL_ERROR,
            ErrorCode.HOST_UNFIT,
            ErrorCode.INVALID_DEFINITION,
            ErrorCode.NOT_ALLOWED,
            ErrorCode.MISSING_DEPENDENCY,
            ErrorCode.OTHER_CLUSTER);
    /** The {@link Problem#where()} of the warning that a maintenance window is closed. Saved plans have this text. */
    public static final String WINDOW_PLACE = "maintenance window";

    /** The {@link Problem#where()} of a warning or a refusal that postpones work. Saved plans have this text. */
    public static final String POSTPONED_PLACE = "postponed";

    private Diagnostics() {}

    /** An error whose text may have several lines. */
    public static Diagnostic error(ErrorCode code, String where, String what, String remedy) {
        var line = what.strip().lines().map(String::strip).collect(Collectors.joining(" "));
        return Diagnostic.of(code, Problem.error(where, line, remedy));
    }

    /** For a bare record, as programs and old saved plans give it. Two places of warnings stand for their codes. */
    public static Diagnostic of(Problem it, ErrorCode otherwise) {
        var code = switch (it.severity() == Problem.Severity.WARNING ? it.where() : "") {
            case POSTPONED_PLACE -> ErrorCode.POSTPONED;
            case WINDOW_PLACE -> ErrorCode.WINDOW_CLOSED;
            default -> otherwise;
        };
        return Diagnostic.of(code, it);
    }

    public static List<Diagnostic> all(ErrorCode code, Collection<Problem> problems) {
        return problems.stream().map(it -> Diagnostic.of(code, it)).toList();
    }

    /** A diagnostic whose place is one of these hosts is about that host, unless it names others. */
    public static List<Diagnostic> withHosts(List<Diagnostic> all, Collection<Host> hosts) {
        var names = hosts.stream().map(Host::name).collect(Collectors.toSet());
        return all.stream()
                .map(it -> it.hosts().isEmpty() && names.contains(it.where()) ? it.withHosts(List.of(it.where())) : it)
                .toList();
    }

    public static List<Problem> problems(Collection<Diagnostic> all) {
        return all.stream().map(Diagnostic::problem).toList();
    }

    public static List<Diagnostic> errors(Collection<Diagnostic> all) {
        return all.stream()
                .filter(it -> it.severity() == Problem.Severity.ERROR)
                .toList();
    }

    public static ErrorCode code(Throwable cause, ErrorCode otherwise) {
        var code = cause instanceof KhaException e
                ? e.code()
                : cause instanceof UnknownRead u ? u.code() : ErrorCode.UNKNOWN;
        return code.equals(ErrorCode.UNKNOWN) ? otherwise : code;
    }

    /** The code of the likely cause. Silent hosts come first in all lists, and a silent API has its cause elsewhere. */
    public static ErrorCode code(List<Diagnostic> all) {
        return all.stream()
                .min(Comparator.comparing(Diagnostic::severity)
                        .thenComparing(it -> !LASTING.contains(it.code()))
                        .thenComparing(it -> it.code().equals(ErrorCode.API_UNAVAILABLE)))
                .map(Diagnostic::code)
                .orElse(ErrorCode.UNKNOWN);
    }
}
