package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Failure;
import io.kha.Wording;
import io.kha.internal.remedy.Help;
import io.kha.internal.util.Diagnostics;
import java.util.List;

/** Why an apply does not go on: in words for people, and with codes for programs. */
public record Refusal(Failure failure, List<Diagnostic> diagnostics) {
    /** For an apply that stops without any operation having failed. */
    public static Refusal of(ErrorCode code, String host, String step, String said, String remedy) {
        return of(code, new Failure(host, step, "", -1, said, remedy));
    }

    public static Refusal of(ErrorCode code, Failure it) {
        var what = it.operation().isEmpty() ? it.said() : it.operation() + ": " + it.said();
        var error = Diagnostics.error(code, it.host(), what, it.remedy());
        // Without an exit status the operation is not the cause, and it may well name a healthy host.
        if (it.exit() < 0 && !it.operation().isEmpty() && it.said().lines().count() == 1) {
            error = error.withText(it.said().strip(), List.of("the apply stopped at: " + it.operation()));
        } else if (!it.operation().isEmpty()) {
            var output = it.said().lines().map(String::strip).filter(line -> !line.isEmpty());
            error = error.withText(error.what(), it.operation(), output.toList());
        }
        return new Refusal(it, List.of(error));
    }

    /** The refusal with this help in place of its remedy. */
    public Refusal helped(Help help, Wording wording) {
        return with(help.to(diagnostics.getFirst(), wording));
    }

    /** The refusal with the remedies of a diagnostic. */
    public Refusal with(Diagnostic help) {
        var worded = worded(code(), failure.said(), help.remedy());
        return new Refusal(
                worded.failure, List.of(worded.diagnostics.getFirst().withRemedies(help.remedy(), help.remedies())));
    }

    public ErrorCode code() {
        return Diagnostics.code(diagnostics);
    }

    public Refusal worded(ErrorCode code, String said, String remedy) {
        return of(code, new Failure(failure.host(), failure.step(), failure.operation(), failure.exit(), said, remedy));
    }
}
