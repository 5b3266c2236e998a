package io.kha.internal.recipe.certificates;

import io.kha.internal.recipe.base.ApiLists;
import io.kha.internal.recipe.base.BatchedStep;
import io.kha.internal.recipe.base.HostScript;
import io.kha.internal.recipe.components.ServingCertificate;
import io.kha.internal.recipe.state.Roles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.transport.Op;
import java.time.Duration;

/** Restarts a kubelet whose serving certificate was renewed. Only from 1.32 on, and with a feature gate, would it notice the new file. */
public final class ServingCertificateRead extends FixedReadsStep implements BatchedStep {
    public ServingCertificateRead() {
        super(
                StepId.KUBELET_CERTIFICATE_READ,
                "the kubelet serves with its renewed certificate",
                Lists.with(Roles.reads(), ServingCertificate.UNREAD.read()));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        var marker = ServingCertificate.UNREAD.read();
        return !seen.get(marker).exists() || !Roles.isNode(seen)
                ? Decision.satisfied()
                : Decision.change(
                        "the kubelet has started with an earlier certificate",
                        HostScript.of("set-kubelet", "keep", "")
                                .restarting(seen.host(), fleet.cluster())
                                .detached(Duration.ofMinutes(15), ApiLists.LEASES),
                        new Op.Remove(marker.path()));
    }
}
