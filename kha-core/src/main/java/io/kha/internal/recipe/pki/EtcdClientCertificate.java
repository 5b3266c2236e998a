package io.kha.internal.recipe.pki;

import io.kha.internal.pki.LeafRequest;
import io.kha.internal.render.PkiFiles;
import io.kha.internal.step.FixedReadsStep;
import io.kha.internal.step.Fleet;
import io.kha.internal.step.StepId;
import io.kha.internal.util.Lists;
import io.kha.step.Decision;
import io.kha.step.Seen;
import io.kha.step.UnknownRead;
import io.kha.transport.Read;
import java.util.List;

/** Gives every master the client certificate that its apiserver uses for etcd. */
public final class EtcdClientCertificate extends FixedReadsStep {
    public static final LeafFiles LEAF = new LeafFiles(
            PkiFiles.ETCD_CLIENT, CaFiles.ETCD, LeafRequest.client("kube-apiserver-etcd-client", "system:masters"));

    public EtcdClientCertificate() {
        super(
                StepId.PKI_ETCD_CLIENT,
                "the apiserver has its certificate for etcd",
                Lists.with(LEAF.reads(), Read.text(CaFiles.ETCD.certificate())));
    }

    @Override
    public Decision decide(Seen seen, Fleet fleet) {
        return LEAF.reason(seen, fleet, LeafFiles.renewBefore(seen, fleet))
                .map(reason -> Decision.change(reason, LEAF.ops(seen, fleet)))
                .orElse(Decision.satisfied());
    }

    /** If the CA's certificate is restored first, the most that can follow is a renewal. */
    @Override
    public Decision bound(Seen seen, Fleet fleet, UnknownRead unknown) {
        return LEAF.unsettled(unknown)
                ? LeafFiles.mayRenew(List.of(LEAF), seen, fleet)
                : super.bound(seen, fleet, unknown);
    }
}
