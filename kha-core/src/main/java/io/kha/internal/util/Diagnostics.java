package io.kha.internal.util;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Host;
import io.kha.KhaException;
import io.kha.step.UnknownRead;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Gives diagnostics their codes and hosts. */
public final class Diagnostics {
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

    /** The code of an exception or of a missing answer; the given one if it has none. */
    public static ErrorCode code(Throwable cause, ErrorCode otherwise) {
        var code = cause instanceof KhaException e
                ? e.code()
                : cause instanceof UnknownRead u ? u.code() : ErrorCode.UNKNOWN;
        return code.equals(ErrorCode.UNKNOWN) ? otherwise : code;
    }
}
