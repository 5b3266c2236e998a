package io.kha.internal.operations;

import io.kha.Finding;
import io.kha.internal.recipe.certificates.ExpiredCertificates;
import io.kha.internal.recipe.etcd.EtcdCheck;
import io.kha.step.Fleet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes a report tell what follows from an etcd without a quorum, or from expired certificates, in the finding of that cause. No other remedy would help with it. */
final class LostQuorum {
    /** An apiserver outlives its etcd, and then answers with errors. */
    private static final Pattern FAILED_REQUEST = Pattern.compile("GET \\S+ answered (429|5\\d\\d)");

    /** How the findings of each check begin that need no other cause. A unit that keeps failing is activating; one that is inactive was stopped. */
    private static final Map<String, Pattern> FOLLOWING = Map.of(
            "api/endpoint", Pattern.compile("the API does not answer|the apiserver is not ready"),
            "binaries/units",
                    Pattern.compile(
                            "(kube-(apiserver|controller-manager|scheduler)|flanneld) is (not healthy|activating)"),
            "etcd/snapshots", Pattern.compile(".* has no quorum"),
            "flanneld/subnets", Pattern.compile("no member of etcd lists"));

    private LostQuorum() {}

    /** Expired certificates stop the API by themselves, and are then the cause of the lost quorum too. */
    static List<Finding> explain(List<Finding> findings) {
        var rest = joined(
                findings,
                ExpiredCertificates::isCause,
                finding -> ExpiredCertificates.explains(finding)
                        && (follows(finding) || EtcdCheck.isWithoutQuorum(finding)));
        return joined(rest, EtcdCheck::isWithoutQuorum, LostQuorum::follows);
    }

    private static List<Finding> joined(
            List<Finding> findings, Predicate<Finding> isCause, Predicate<Finding> follows) {
        var following = findings.stream()
                .filter(follows)
                .map(finding -> finding.check() + " (" + (finding.host().isEmpty() ? "" : finding.host() + ": ")
                        + finding.what() + ")")
                .collect(Collectors.joining(", "));
        if (following.isEmpty() || findings.stream().noneMatch(isCause)) {
            return findings;
        }
        return findings.stream()
                .filter(follows.negate())
                .map(finding -> isCause.test(finding)
                        ? new Finding(
                                finding.severity(),
                                finding.check(),
                                finding.host(),
                                finding.what() + "; this may also explain what these checks found: " + following,
                                finding.remedy())
                        : finding)
                .toList();
    }

    private static boolean follows(Finding finding) {
        return finding.host().equals(Fleet.API.name())
                || FOLLOWING
                        .getOrDefault(finding.check(), FAILED_REQUEST)
                        .matcher(finding.what())
                        .lookingAt();
    }
}
