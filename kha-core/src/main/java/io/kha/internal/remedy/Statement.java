package io.kha.internal.remedy;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.KhaException;
import io.kha.Problem;
import io.kha.internal.util.Lists;
import java.util.List;

/**
 * What is wrong: a short headline, and details that get a line each.
 *
 * @param text all of it in one line, for the released records
 */
public record Statement(String text, String headline, List<String> details) {
    public static Statement of(String headline) {
        return new Statement(headline, headline, List.of());
    }

    public static Statement of(Diagnostic it) {
        return new Statement(it.what(), it.headline(), it.details());
    }

    /** Adds a detail, unless it is empty. Only the text has the separator. */
    public Statement detail(String separator, String detail) {
        return with(separator + detail, detail);
    }

    /** The same for a detail that the text has in parentheses. */
    public Statement aside(String detail) {
        return with(" (" + detail + ")", detail);
    }

    public Statement prefixed(String words) {
        return new Statement(words + text, words + headline, details);
    }

    /** The problem with this statement in place of its own. */
    public Diagnostic to(Diagnostic problem) {
        return problem.withText(text, headline, details);
    }

    /** An error without a code or a remedy. */
    public Diagnostic error(String where) {
        return error(where, "");
    }

    public Diagnostic error(String where, String remedy) {
        return to(Diagnostic.of(ErrorCode.UNKNOWN, Problem.error(where, "", remedy)));
    }

    public Diagnostic warning(String where, String remedy) {
        return error(where, remedy).as(Problem.Severity.WARNING, where);
    }

    public KhaException exception(ErrorCode code) {
        return KhaException.about(error("").withCode(code));
    }

    private Statement with(String more, String detail) {
        return detail.isEmpty() ? this : new Statement(text + more, headline, Lists.with(details, detail));
    }
}
