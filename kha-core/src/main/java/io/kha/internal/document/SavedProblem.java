package io.kha.internal.document;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Fix;
import io.kha.internal.util.Diagnostics;
import io.kha.internal.util.Lists;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** A {@link Diagnostic} in a saved plan. Format 4 has only the first six fields, and earlier ones the first four. */
public record SavedProblem(
        Diagnostic.Severity severity,
        String where,
        String what,
        String remedy,
        String code,
        boolean retryable,
        String headline,
        List<String> details,
        List<String> hosts,
        List<Fix> remedies) {
    public static SavedProblem of(Diagnostic it) {
        return new SavedProblem(
                it.severity(),
                it.where(),
                it.what(),
                it.remedy(),
                it.code().id(),
                it.code().retryable(),
                it.headline(),
                it.details(),
                it.hosts(),
                it.remedies());
    }

    /** The fields that came after a format, whose readers reject them. */
    static List<String> lacking(int format) {
        var later = List.of("headline", "details", "hosts", "remedies");
        return format >= 5 ? List.of() : format == 4 ? later : Lists.concat(later, List.of("code", "retryable"));
    }

    /** Adds the fields that an earlier version did not write. */
    static void complete(ObjectNode fields) {
        if (!fields.has("code")) {
            fields.put("code", ErrorCode.UNKNOWN.id()).put("retryable", false);
        }
        if (!fields.has("headline")) {
            fields.put("headline", "");
            List.of("details", "hosts", "remedies").forEach(fields::putArray);
        }
    }

    /** Positions are not saved, so a warning of the definition gets its own from these. */
    public Diagnostic read(List<Diagnostic> ofDefinition) {
        var read = read();
        var at = ofDefinition.stream()
                .filter(it -> it.where().equals(where)
                        && (it.code().equals(read.code()) || read.code().equals(ErrorCode.INVALID_DEFINITION)))
                .findFirst()
                .orElse(read);
        return read.at(at.source().orElse(""), at.line().orElse(0), at.column().orElse(0));
    }

    /** Before format 4, only the place told a postponement and a closed window from other warnings. */
    private ErrorCode knownCode() {
        boolean uncoded = severity == Diagnostic.Severity.WARNING && code.equals(ErrorCode.UNKNOWN.id());
        return switch (uncoded ? where : "") {
            case Diagnostics.POSTPONED_PLACE -> ErrorCode.POSTPONED;
            case Diagnostics.WINDOW_PLACE -> ErrorCode.WINDOW_CLOSED;
            default -> ErrorCode.of(code);
        };
    }

    private Diagnostic read() {
        var plain = Diagnostic.of(severity, where, what, remedy)
                .withCode(knownCode())
                .withHosts(hosts);
        var it = details.isEmpty() ? plain : plain.withText(what, headline, details);
        return remedies.isEmpty() ? it : it.withRemedies(remedy, remedies);
    }
}
