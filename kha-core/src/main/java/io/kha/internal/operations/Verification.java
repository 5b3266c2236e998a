package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Report;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.internal.step.Finding.Rank;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Shown;
import io.kha.step.Check;
import io.kha.step.Fleet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Runs checks, explains the findings that a lost quorum or expired certificates cause, and leaves out those that only say that nothing was built yet. */
public final class Verification {
    private Verification() {}

    /** Verifies a cluster. The report names the leaders that the parts find. */
    public static Report of(
            Engine engine, Cluster cluster, Inventory inventory, List<Check> checks, List<StatusPart> parts)
            throws InterruptedException {
        return engine.verify(cluster, inventory, checks, parts, found -> explained(found, cluster, checks));
    }

    static List<Finding> explained(List<Finding> found, Cluster cluster, List<Check> checks) {
        var ids = checks.stream().filter(NeedsControlPlane::is).map(Check::id).toList();
        Predicate<Diagnostic> dependent = it -> it.host().equals(Fleet.API.name()) || ids.contains(it.check());
        var findings = new ArrayList<>(found);
        if (found.stream().anyMatch(finding -> finding.is(Kind.UNBUILT))) {
            findings.removeIf(finding -> !finding.is(Kind.UNBUILT)
                    && (dependent.test(finding.diagnostic())
                            || finding.diagnostic().check().equals(StepId.SETTINGS_FILES.id())));
        }
        var expired = new ExpiredCertificates(findings, cluster, dependent);
        var all = LostQuorum.explain(expired.explain(findings), expired);
        return all.stream().map(it -> afterBlocker(it, all, cluster)).toList();
    }

    /** Advice to apply names the error for which that apply would be refused. */
    private static Finding afterBlocker(Finding finding, List<Finding> all, Cluster cluster) {
        if (!advisesApply(finding)) {
            return finding;
        }
        return all.stream()
                .filter(it -> it.diagnostic().isError() && !advisesApply(it))
                .filter(it -> blocks(it, finding))
                .min(Comparator.comparing(Finding::rank))
                .map(it -> Remedies.of(
                        "first fix the error " + Shown.quoted(it.diagnostic().headline()) + ", then ",
                        finding.diagnostic()))
                .map(remedy -> finding.map(own -> remedy.to(own, cluster.wording())))
                .orElse(finding);
    }

    /** A repair may be possible during an outage, or even end it. An edit of the definition has to wait. */
    private static boolean blocks(Finding error, Finding other) {
        boolean outage =
                error.is(Kind.NO_QUORUM) || List.of(Rank.SILENT, Rank.DISK).contains(error.rank());
        return error.is(Kind.OLD_DEFINITION) || error.is(Kind.REMOVED_MEMBER) || (outage && other.is(Kind.DIFFERS));
    }

    private static boolean advisesApply(Finding finding) {
        var fixes = finding.diagnostic().remedies();
        return !fixes.isEmpty() && fixes.getFirst().actions().getFirst().id().equals("apply");
    }
}
