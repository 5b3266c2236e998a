package io.kha.internal.step;

import io.kha.Diagnostic;
import io.kha.ErrorCode;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.util.Diagnostics;
import io.kha.step.Decision;
import io.kha.step.Fleet;

/** Makes the diagnostics and decisions of steps, reviews and checks, with their remedies in the cluster's wording. They have no code yet. */
public final class Reported {
    private Reported() {}

    public static Decision.Refused refused(Fleet fleet, String where, String what, Remedies remedy) {
        return new Decision.Refused(error(fleet, where, what, remedy));
    }

    public static Decision.Refused refused(Fleet fleet, String where, String headline, String detail, Remedies remedy) {
        return new Decision.Refused(
                remedy.error(ErrorCode.UNKNOWN, fleet.cluster().wording(), where, headline, detail));
    }

    public static Decision.Refused refused(Fleet fleet, String where, Diagnostic what, Remedies remedy) {
        return new Decision.Refused(error(fleet, where, what, remedy));
    }

    public static Decision postponed(Fleet fleet, Diagnostic what, Remedies remedy) {
        return new Decision.Postponed(warning(fleet, "", what, remedy));
    }

    public static Decision postponed(Fleet fleet, String what, Remedies remedy) {
        return postponed(fleet, Diagnostics.of(what), remedy);
    }

    public static Diagnostic error(Fleet fleet, String where, String what, Remedies remedy) {
        return error(fleet, where, Diagnostics.of(what), remedy);
    }

    public static Diagnostic error(Fleet fleet, String where, Diagnostic what, Remedies remedy) {
        return remedy.to(
                what.as(Diagnostic.Severity.ERROR, where), fleet.cluster().wording());
    }

    public static Diagnostic warning(Fleet fleet, String where, String what, Remedies remedy) {
        return warning(fleet, where, Diagnostics.of(what), remedy);
    }

    public static Diagnostic warning(Fleet fleet, String where, Diagnostic what, Remedies remedy) {
        return remedy.to(
                what.as(Diagnostic.Severity.WARNING, where), fleet.cluster().wording());
    }

    public static Diagnostic finding(
            Fleet fleet, Diagnostic.Severity severity, String check, String host, String what, Remedies remedy) {
        return remedy.to(
                Diagnostic.finding(severity, check, host, what, ""),
                fleet.cluster().wording());
    }
}
