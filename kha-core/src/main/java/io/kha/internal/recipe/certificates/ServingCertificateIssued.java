package io.kha.internal.recipe.certificates;

import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.pki.CaFiles;
import io.kha.internal.recipe.pki.LeafFiles;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.MaintenanceStep;
import io.kha.internal.step.StepId;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Op;
import java.util.ArrayList;

/** Gives a kubelet of kubeadm its serving certificate, before the host joins, and renews it. A later step restarts the kubelet. */
public final class ServingCertificateIssued extends FixedReadsStep implements MaintenanceStep {
    public ServingCertificateIssued() {
        super(StepId.KUBELET_CERTIFICATE, "the kubelet has its serving certificate", ServingCertificate::reads);
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return ServingCertificate.reasonToRenew(seen, fleet, LeafFiles.renewBefore(seen, fleet))
                .map(reason -> issue(reason, seen, fleet))
                .orElseGet(Decision::satisfied);
    }

    /** If the CA's certificate is restored first, the most that can follow is a renewal. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return unknown.why() == UnknownRead.Why.UNSETTLED
                ? issue("only if another CA signed the certificate", seen, fleet)
                : MaintenanceStep.super.bound(seen, fleet, unknown);
    }

    private static Decision issue(String reason, Seen seen, Fleet fleet) {
        return CaFiles.CLUSTER.silentOwner(fleet).orElseGet(() -> {
            var ops = new ArrayList<Op>();
            if (Roles.isNode(seen) && ServingCertificate.isConfigured(seen)) {
                ops.add(ServingCertificate.UNREAD.begin());
            }
            ops.add(ServingCertificate.issue(seen, fleet));
            return Decision.change(reason, ops);
        });
    }
}
