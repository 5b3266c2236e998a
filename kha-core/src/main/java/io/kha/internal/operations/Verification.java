package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Report;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.step.Check;
import io.kha.step.Inventory;
import io.kha.step.StatusPart;
import java.util.List;

/** Runs checks, and explains the findings that expired certificates cause. */
public final class Verification {
    private Verification() {}

    /** Verifies a cluster. The report names the leaders that the parts find. */
    public static Report of(
            Engine engine, Cluster cluster, Inventory inventory, List<Check> checks, List<StatusPart> parts)
            throws InterruptedException {
        return explained(engine.verify(cluster, inventory, checks, parts), cluster);
    }

    static Report explained(Report report, Cluster cluster) {
        return new Report(report.checks(), ExpiredCertificates.explain(report.findings(), cluster));
    }
}
