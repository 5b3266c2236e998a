package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.Finding;
import io.kha.Problem;
import io.kha.internal.remedy.Help;
import io.kha.internal.remedy.Statement;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Fleet;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes the records that steps, reviews and checks return. They have room only for words, so the whole {@link Diagnostic}
 * is left with the call's fleet, where the engine takes it from.
 */
public final class Reported {
    private Reported() {}

    public static Decision.Refused refused(Fleet fleet, String where, String what, Help help) {
        return refused(fleet, diagnostic(fleet, where, what, help));
    }

    public static Decision.Refused refused(Fleet fleet, String where, String headline, String detail, Help help) {
        return refused(fleet, help.error(ErrorCode.UNKNOWN, fleet.cluster().wording(), where, headline, detail));
    }

    /** With {@link ErrorCode#UNKNOWN}, the refusal gets the usual code of its step. */
    public static Decision.Refused refused(Fleet fleet, Diagnostic why) {
        var it = problem(fleet, why);
        return new Decision.Refused(it.where(), it.what(), it.remedy());
    }

    public static Decision.Refused refused(Fleet fleet, String where, Statement what, Help help) {
        return refused(fleet, what.to(diagnostic(fleet, where, "", help)));
    }

    public static Decision postponed(Fleet fleet, Statement what, Help help) {
        return refused(fleet, Diagnostics.POSTPONED_PLACE, what, help);
    }

    public static Decision postponed(Fleet fleet, String what, Help help) {
        return refused(fleet, Diagnostics.POSTPONED_PLACE, what, help);
    }

    /** {@link Decision#postponed} can mark its record only by the place. All later code asks for the error code. */
    public static boolean isPostponed(Decision decision) {
        return decision instanceof Decision.Refused it && it.where().equals(Diagnostics.POSTPONED_PLACE);
    }

    public static Problem error(Fleet fleet, String where, String what, Help help) {
        return error(fleet, where, Statement.of(what), help);
    }

    public static Problem error(Fleet fleet, String where, Statement what, Help help) {
        return problem(fleet, what.to(diagnostic(fleet, where, "", help)));
    }

    public static Problem warning(Fleet fleet, String where, String what, Help help) {
        return warning(fleet, where, Statement.of(what), help);
    }

    public static Problem warning(Fleet fleet, String where, Statement what, Help help) {
        return problem(fleet, what.to(diagnostic(fleet, where, "", help)).as(Problem.Severity.WARNING, where));
    }

    public static Problem problem(Fleet fleet, Diagnostic it) {
        return fleet instanceof PlannedFleet planned ? planned.reports().add(it) : it.problem();
    }

    public static Finding finding(
            Fleet fleet, Finding.Severity severity, String check, String host, String what, Help help) {
        return new Finding(
                severity, check, host, what, error(fleet, host, what, help).remedy());
    }

    /** The help of a refusal, to pass it on with other words or for another place. */
    public static Help help(Fleet fleet, Decision.Refused it) {
        return help(fleet, Problem.error(it.where(), it.what(), it.remedy()));
    }

    public static Help help(Fleet fleet, Finding it) {
        return help(fleet, Problem.error(it.host(), it.what(), it.remedy()));
    }

    public static Help help(Fleet fleet, Problem it) {
        return Help.of(diagnostic(fleet, it, ErrorCode.UNKNOWN));
    }

    public static Diagnostic diagnostic(Fleet fleet, Problem it, ErrorCode otherwise) {
        return fleet instanceof PlannedFleet planned
                ? planned.reports().of(it, otherwise)
                : Diagnostic.of(otherwise, it);
    }

    private static Diagnostic diagnostic(Fleet fleet, String where, String what, Help help) {
        return help.error(ErrorCode.UNKNOWN, fleet.cluster().wording(), where, what);
    }

    /** The diagnostics behind the records of one call. A refusal, a problem and a finding with the same components share one. */
    public static final class Table {
        // Steps and checks return Decision.Refused and Finding, which hold only text.
        private final Map<Problem, Diagnostic> all = new HashMap<>();

        /** The first code counts. */
        public Problem add(Diagnostic it) {
            all.put(key(it.problem()), it.withCode(of(it.problem(), it.code()).code()));
            return it.problem();
        }

        public Diagnostic of(Problem problem, ErrorCode otherwise) {
            var it = all.get(key(problem));
            var bare = Diagnostics.of(problem, otherwise);
            return it == null
                    ? bare
                    : it.as(problem.severity(), problem.where())
                            .withCode(it.code().equals(ErrorCode.UNKNOWN) ? bare.code() : it.code());
        }

        public Diagnostic of(Decision.Refused it, ErrorCode otherwise) {
            return of(
                    Problem.error(it.where(), it.what(), it.remedy()),
                    isPostponed(it) ? ErrorCode.POSTPONED : otherwise);
        }

        private static Problem key(Problem it) {
            return Problem.error(it.where(), it.what(), it.remedy());
        }
    }
}
