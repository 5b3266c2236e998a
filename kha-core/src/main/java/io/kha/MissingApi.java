package io.kha;

import io.kha.internal.document.Reports;
import io.kha.internal.step.Finding;
import java.util.List;

/** What a {@link Kha} says that has found no client for the Kubernetes API. */
final class MissingApi {
    private static final String WHAT = "no Kubernetes API client found, so API steps and checks cannot run";
    private static final String REMEDY =
            "add the module kha-k8s to your program, or set your own recipe (Kha.Builder.recipe)";

    private MissingApi() {}

    static Plan addTo(Plan plan) {
        var error = ErrorCode.MISSING_DEPENDENCY.error(plan.cluster().name(), WHAT, REMEDY);
        return plan.plus(List.of(error));
    }

    static Report addTo(Report report, Cluster cluster) {
        var error = Diagnostic.finding(Diagnostic.Severity.ERROR, "api/module", "", WHAT, REMEDY);
        return Reports.plus(report, List.of(), List.of(new Finding(error)), cluster);
    }

    static KhaException exception() {
        return ErrorCode.MISSING_DEPENDENCY.exception(WHAT + ": " + REMEDY);
    }
}
