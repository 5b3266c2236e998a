package io.kha.internal.operations;

import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Finding.Kind;
import io.kha.step.Fleet;
import java.util.List;
import java.util.function.Predicate;

/** Makes a report tell what follows from an etcd without a quorum, or from expired certificates, in the finding of that cause. No other remedy would help with it. */
final class LostQuorum {
    private LostQuorum() {}

    /** Expired certificates stop the API by themselves, and are then the cause of the lost quorum too. */
    static List<Finding> explain(List<Finding> findings, ExpiredCertificates expired) {
        var rest = joined(
                findings,
                Kind.EXPIRED,
                finding -> expired.mayCause(finding) && (follows(finding) || finding.is(Kind.NO_QUORUM)));
        return joined(rest, Kind.NO_QUORUM, LostQuorum::follows);
    }

    private static List<Finding> joined(List<Finding> findings, Kind cause, Predicate<Finding> follows) {
        var following = findings.stream().filter(follows).toList();
        if (findings.stream().noneMatch(finding -> finding.is(cause))) {
            return findings;
        }
        return findings.stream()
                .filter(follows.negate())
                .map(finding -> finding.is(cause) ? finding.explaining(following) : finding)
                .toList();
    }

    private static boolean follows(Finding finding) {
        return finding.diagnostic().host().equals(Fleet.API.name()) || finding.is(Kind.NEEDS_QUORUM);
    }
}
