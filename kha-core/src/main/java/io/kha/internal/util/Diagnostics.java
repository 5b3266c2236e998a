package io.kha.internal.util;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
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
    /** The place of the warning that a maintenance window is closed. */
    public static final String WINDOW_PLACE = "maintenance window";

    /** The place of a warning that postpones work. */
    public static final String POSTPONED_PLACE = "postponed";

    private Diagnostics() {}

    /** Begins a diagnostic that gets its place, severity and remedies later. */
    public static Diagnostic of(String headline) {
        return Diagnostic.error("", headline, "");
    }

    /** Puts words in front of a diagnostic's headline. */
    public static Diagnostic prefixed(String words, Diagnostic it) {
        return it.withText(words + it.what(), words + it.headline(), it.details());
    }

    /** An error whose text may have several lines. */
    public static Diagnostic error(ErrorCode code, String where, String what, String remedy) {
        var line = what.strip().lines().map(String::strip).collect(Collectors.joining(" "));
        return Diagnostic.error(where, line, remedy).withCode(code);
    }

    /** Gives a diagnostic this code, unless it has one. */
    public static Diagnostic coded(ErrorCode code, Diagnostic it) {
        return it.code().equals(ErrorCode.UNKNOWN) ? it.withCode(code) : it;
    }

    public static List<Diagnostic> all(ErrorCode code, Collection<Diagnostic> problems) {
        return problems.stream().map(it -> coded(code, it)).toList();
    }

    /** The warning that work has to wait for this reason. */
    public static Diagnostic postponed(Diagnostic why) {
        return why.as(Diagnostic.Severity.WARNING, POSTPONED_PLACE).withCode(ErrorCode.POSTPONED);
    }

    /** Merges problems that several hosts have alike into one that names them all, for a person to read. */
    public static List<Diagnostic> merged(List<Diagnostic> problems) {
        return Lists.grouped(problems, it -> List.of(it.severity(), it.what(), it.remedy())).values().stream()
                .map(alike -> {
                    var places = alike.stream().map(Diagnostic::where).distinct();
                    return alike.getFirst().as(alike.getFirst().severity(), places.collect(Collectors.joining(", ")));
                })
                .toList();
    }

    /** A diagnostic whose place is one of these hosts is about that host, unless it names others. */
    public static List<Diagnostic> withHosts(List<Diagnostic> all, Collection<Host> hosts) {
        var names = hosts.stream().map(Host::name).collect(Collectors.toSet());
        return all.stream()
                .map(it -> it.hosts().isEmpty() && names.contains(it.where()) ? it.withHosts(List.of(it.where())) : it)
                .toList();
    }

    public static List<Diagnostic> errors(Collection<Diagnostic> all) {
        return all.stream().filter(Diagnostic::isError).toList();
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
