package io.kha;

import com.fasterxml.jackson.annotation.JsonAlias;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A {@link Diagnostic} in the JSON of any version of kha, or an entry of a result's {@code findings} or {@code problems}. */
record StoredDiagnostic(
        Optional<ErrorCode> code,
        Diagnostic.Severity severity,
        @JsonAlias("host") String where,
        String what,
        String remedy,
        Optional<String> source,
        OptionalInt line,
        OptionalInt column,
        Optional<String> headline,
        @OptionalKey List<String> details,
        @OptionalKey List<String> hosts,
        Optional<List<Fix>> remedies,
        @OptionalKey String check,
        @OptionalKey String step,
        @OptionalKey String operation,
        OptionalInt exit,
        @OptionalKey String output) {

    /** The key {@code failure} of an outcome. */
    record Failure(String host, String step, String operation, int exit, String said, String remedy) {}

    static Diagnostic read(StoredJson json) {
        if (!json.tree().has("said")) {
            return json.as(Diagnostic.class);
        }
        var it = json.as(Failure.class);
        return Diagnostic.error(it.host, it.said, it.remedy).withFailure(it.step, it.operation, it.exit, it.said);
    }

    Diagnostic diagnostic() {
        return new Diagnostic(
                code.orElse(ErrorCode.UNKNOWN),
                severity,
                where,
                what,
                remedy,
                source,
                line,
                column,
                headline.orElse(what),
                details,
                hosts,
                remedies.orElse(Diagnostic.error(where, what, remedy).remedies()),
                check,
                step,
                operation,
                exit.orElse(-1),
                output);
    }
}
