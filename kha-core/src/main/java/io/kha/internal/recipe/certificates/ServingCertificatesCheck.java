package io.kha.internal.recipe.certificates;

import io.kha.Diagnostic;
import io.kha.internal.model.KubeletServing;
import io.kha.internal.recipe.base.NamedCheck;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.step.ClassifyingCheck;
import io.kha.internal.step.Finding;
import io.kha.internal.step.Fleet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Checks that each kubelet of kubeadm has the right serving certificate and is set to use it, and that the apiservers check it. */
public final class ServingCertificatesCheck extends NamedCheck implements ClassifyingCheck {
    private static final Remedies REMEDY = Remedy.APPLY.as("apply a plan");

    public ServingCertificatesCheck() {
        super("pki/kubelets", ServingCertificate::nodes, ServingCertificate::reads);
    }

    @Override
    public List<Finding> classified(Fleet fleet) {
        var findings = new ArrayList<Diagnostic>();
        var faults = new HashSet<Diagnostic>();
        for (var node : fleet.answering(ServingCertificate.nodes(fleet.cluster()))) {
            var seen = fleet.seen(node);
            if (!Roles.isNode(seen)) {
                continue;
            }
            if (ServingCertificate.isUnused(node, fleet)) {
                findings.add(error(
                        fleet,
                        node.name(),
                        "the kubelet is not set to serve with the certificate in " + KubeletServing.FILE,
                        REMEDY));
            } else {
                ServingCertificate.reasonToRenew(seen, fleet, Duration.ZERO)
                        .map(reason -> error(
                                fleet,
                                node.name(),
                                "the kubelet cannot serve with " + KubeletServing.FILE + ": " + reason,
                                REMEDY))
                        .ifPresent(fault -> {
                            faults.add(fault);
                            findings.add(fault);
                        });
            }
            if (seen.get(ServingCertificate.UNREAD.read()).exists()) {
                findings.add(warning(
                        fleet,
                        node.name(),
                        "the kubelet has not restarted since its serving certificate was renewed",
                        REMEDY));
            }
            if (ServingCertificate.isUnchecked(node, fleet)) {
                findings.add(error(
                        fleet,
                        node.name(),
                        "the apiserver lacks --" + KubeletServing.FLAG
                                + ", so it does not check the kubelets' certificates",
                        REMEDY));
            }
        }
        return Finding.differences(findings, it -> !faults.contains(it));
    }
}
