package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Finding;
import io.kha.Report;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.internal.recipe.etcd.EtcdCheck;
import io.kha.step.Check;
import io.kha.step.Inventory;
import io.kha.step.StatusPart;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs checks, explains the findings that a lost quorum or expired certificates cause, and leaves out those that only say that nothing was built yet. */
public final class Verification {
    private Verification() {}

    /** Verifies a cluster. The report names the leaders that the parts find. */
    public static Report of(
            Engine engine, Cluster cluster, Inventory inventory, List<Check> checks, List<StatusPart> parts)
            throws InterruptedException {
        return explained(engine.verify(cluster, inventory, checks, parts), cluster);
    }

    static Report explained(Report report, Cluster cluster) {
        Predicate<Finding> unbuilt = finding -> finding.remedy().equals(EtcdCheck.UNBUILT);
        var findings = new ArrayList<>(report.findings());
        if (findings.stream().anyMatch(unbuilt)) {
            findings.removeIf(unbuilt.negate().and(ExpiredCertificates::isDependent));
        }
        return new Report(report.checks(), LostQuorum.explain(ExpiredCertificates.explain(findings, cluster)));
    }
}
