package io.kha;

import io.kha.internal.util.Lists;

/** What a {@link Kha} says that has found no client for the Kubernetes API. */
final class MissingApi {
    private static final String WHAT = "no Kubernetes API client found, so API steps and checks cannot run";
    private static final String REMEDY =
            "add the module kha-k8s to your program, or set your own recipe (Kha.Builder.recipe)";

    private MissingApi() {}

    static Plan addTo(Plan plan) {
        var problems = Lists.with(plan.problems(), Problem.error(plan.cluster().name(), WHAT, REMEDY));
        return plan.with(plan.steps(), problems, plan.executions());
    }

    static Report addTo(Report report) {
        var findings =
                Lists.with(report.findings(), new Finding(Finding.Severity.ERROR, "api/module", "", WHAT, REMEDY));
        return new Report(report.checks(), findings);
    }

    static KhaException exception() {
        return new KhaException(WHAT + ": " + REMEDY);
    }
}
