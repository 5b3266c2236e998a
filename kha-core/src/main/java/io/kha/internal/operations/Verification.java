package io.kha.internal.operations;

import io.kha.Cluster;
import io.kha.Diagnostic;
import io.kha.Report;
import io.kha.internal.engine.Engine;
import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.step.Brief.Rank;
import io.kha.internal.step.Inventory;
import io.kha.internal.step.NeedsControlPlane;
import io.kha.internal.step.StatusPart;
import io.kha.internal.step.StepId;
import io.kha.internal.step.Symptom;
import io.kha.internal.step.Symptom.Sign;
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

    static List<Symptom> explained(List<Symptom> found, Cluster cluster, List<Check> checks) {
        var ids = checks.stream().filter(NeedsControlPlane::is).map(Check::id).toList();
        Predicate<Diagnostic> dependent =
                finding -> finding.host().equals(Fleet.API.name()) || ids.contains(finding.check());
        var symptoms = new ArrayList<>(found);
        if (found.stream().anyMatch(symptom -> symptom.is(Sign.UNBUILT))) {
            symptoms.removeIf(symptom -> !symptom.is(Sign.UNBUILT)
                    && (dependent.test(symptom.finding())
                            || symptom.finding().check().equals(StepId.SETTINGS_FILES.id())));
        }
        var expired = new ExpiredCertificates(symptoms, cluster, dependent);
        var all = LostQuorum.explain(expired.explain(symptoms), expired);
        return all.stream().map(it -> afterBlocker(it, all, cluster)).toList();
    }

    /** Advice to apply names the error for which that apply would be refused. */
    private static Symptom afterBlocker(Symptom symptom, List<Symptom> all, Cluster cluster) {
        if (!advisesApply(symptom)) {
            return symptom;
        }
        return all.stream()
                .filter(it -> it.finding().severity() == Diagnostic.Severity.ERROR && !advisesApply(it))
                .filter(it -> blocks(it, symptom))
                .min(Comparator.comparing(it -> it.brief().rank()))
                .map(it -> Remedies.of(
                        "first fix the error " + Shown.quoted(it.diagnostic().headline()) + ", then ",
                        symptom.diagnostic()))
                .map(remedy -> symptom.helped(remedy, cluster.wording()))
                .orElse(symptom);
    }

    /** A repair may be possible during an outage, or even end it. An edit of the definition has to wait. */
    private static boolean blocks(Symptom error, Symptom other) {
        boolean outage = error.is(Sign.NO_QUORUM)
                || List.of(Rank.SILENT, Rank.DISK).contains(error.brief().rank());
        return error.is(Sign.OLD_DEFINITION) || error.is(Sign.REMOVED_MEMBER) || (outage && other.is(Sign.DIFFERS));
    }

    private static boolean advisesApply(Symptom symptom) {
        var fixes = symptom.remedies();
        return !fixes.isEmpty() && fixes.getFirst().actions().getFirst().id().equals("apply");
    }
}
