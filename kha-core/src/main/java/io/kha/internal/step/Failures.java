package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Wording;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Shown;
import java.util.List;

/** Makes the diagnostics with which an apply fails. */
public final class Failures {
    /** In place of a step's id, if the plan is refused as a whole. */
    public static final String PLAN = "plan";

    private Failures() {}

    /** For an apply that stops without any operation having failed. */
    public static Diagnostic of(ErrorCode code, String host, String step, String message, String remedy) {
        return code.error(host, message, remedy).withFailure(step, "", -1, message);
    }

    public static Diagnostic of(
            ErrorCode code, String host, String step, String message, Remedies remedies, Wording wording) {
        return remedies.to(of(code, host, step, message, ""), wording);
    }

    /** The failure of an operation, without a remedy. */
    public static Diagnostic of(ErrorCode code, String host, String step, String operation, int exit, String text) {
        var output = Shown.lines(text);
        var error = code.error(host, operation.isEmpty() ? output : Shown.visible(operation) + ": " + output, "")
                .withFailure(step, operation, exit, output);
        if (operation.isEmpty()) {
            return error;
        }
        // Without an exit status the operation is not the cause, and it may well name a healthy host.
        if (exit < 0 && output.lines().count() == 1) {
            return error.withText(output.strip(), List.of("the apply stopped at: " + operation));
        }
        var lines = output.lines().map(String::strip).filter(line -> !line.isEmpty());
        return error.withText(error.what(), operation, lines.toList());
    }

    /** A plan's error as the failure of its apply. */
    public static Diagnostic ofPlan(Diagnostic error) {
        return error.withFailure(PLAN, "", -1, error.what());
    }

    /** The failure with another output, and the same remedies. */
    public static Diagnostic withOutput(Diagnostic it, String output) {
        return of(it.code(), it.where(), it.step(), it.operation(), it.exit(), output)
                .withRemedies(it.remedy(), it.remedies());
    }
}
